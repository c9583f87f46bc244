// Package standalone has the commands for processes that users or their schedulers run without start-network: node and
// slice, and create-keys for signing nodes.
package standalone
