// Package change has the commands that change a running network: add-node, restart-node, connect, disconnect,
// restructure-network, and those for subscriptions and tags. Package everyday has remove-node.
package change
