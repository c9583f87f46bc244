// Package rumor is rumor mongering: nodes contact random peers in cycles, and spread a message until they lose
// interest. It is fast, and may miss nodes.
package rumor
