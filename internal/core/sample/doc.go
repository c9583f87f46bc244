// Package sample draws members of a view: at random, or the youngest or the oldest first. The command sample-peers
// uses it, and so does the membership named sampling when it chooses partners.
package sample
