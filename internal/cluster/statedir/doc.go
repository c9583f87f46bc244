// Package statedir stores the records, locks, keys, logs and journals of networks, and tells whether the
// recorded processes of a network can be seen from the current process.
//
// The state directory is $GOSSIP_STATE_DIR, else $XDG_STATE_HOME/gossip, else ~/.local/state/gossip. In it
// each network has a NetworkDir, with mode 0700:
//
//	network.json         the state file, a record.Network; replaced atomically by a rename
//	network.json.backup  a copy of the state file, if the network is durable; read if the state file is damaged
//	lock                 locked by flock while a command changes the network; has the command's process ID
//	presence             locked by flock while a node on this machine runs
//	key                  the key for signing datagrams or for TLS, unless the slices have their own key
//	signing-secret       the secret from which commands derive the keys of the nodes, if the network is signed
//	hosts.json           what has to be released on other hosts
//	node-<id>.log        the node's standard output and error; older lines are in node-<id>.log.1
//	journals-<time>/     if the network is durable, a node-<id>.journal with the messages of each node, and a
//	                     node-<id>.json with its peers and subscriptions
//
// Beside the networks are two more directories: .keys has the keys for slices and for nodes that are run by hand,
// and .slices has a state directory for each slice.
//
// Reading needs no lock, but every change does:
//
//	dir := statedir.NetworkDir{Root: root, Network: "default"}
//	lock, err := dir.Lock(ctx, statedir.LockWait)
//	defer lock.Close()
//	loaded, err := dir.Read()
//	err = dir.Write(&loaded.Record)
//
// Process IDs mean nothing on another machine or in another container. If a network was started on another machine or
// in another container, Read returns an ElsewhereError, so that commands leave the network alone.
//
// When a network ends, its directory stays, so that the logs can be read. The directory is kept until a network of the
// same name starts, or until the network is no longer among the 16 that ended last. The limit of 16 does not apply to
// durable networks, and a start moves a durable network with data to another name; see NetworkDir.SetAside.
package statedir
