// Package sample draws from the members that a node knows: at random, or the youngest or the oldest first. The command
// sample-peers uses it, and so does the membership "sampling" when it chooses partners.
package sample
