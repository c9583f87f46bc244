// Package sample draws members of a view by their age: at random, the youngest or the oldest. It serves the
// command sample-peers, and the membership sampling when it chooses partners.
package sample
