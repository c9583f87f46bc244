// Package text writes results for people, and reads what they type: numbers, sizes, lists and nodes.
//
// Results are written to a Page, which may be a terminal. Text from users or other programs must pass through
// Printable first.
package text
