// Package inspect has the commands that show a running network and do not change it: trace, plot, watch, logs, metrics,
// locate, sample-peers, and the lists of nodes, members, topics and networks. It also has ui, which opens the web UI.
package inspect
