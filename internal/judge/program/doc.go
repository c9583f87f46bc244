// Package program runs copies of a user's program, and ends them.
package program
