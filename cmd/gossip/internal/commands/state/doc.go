// Package state has the commands that read and write the shared state of a running network: get, set, delete, add,
// add-element and remove-element. It also has set-input, which changes a node's input to an aggregation.
package state
