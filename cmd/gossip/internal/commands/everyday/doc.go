// Package everyday has the commands of the main job: start-network, send-message, get-messages, list-peers, remove-node
// and stop-network. Each is in the file of its name. doc/dev/architecture.md follows them through the code.
package everyday
