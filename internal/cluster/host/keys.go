package host

import (
	"errors"
	"os"

	"gossip/internal/cluster/statedir"
)

// SigningKeys are what a host needs to start some nodes of a signed network, in the encodings of package signing.
type SigningKeys struct {
	Public  []byte         // the public keys of all IDs that the network can have
	Private map[int][]byte // the private keys of only the nodes that this host starts, by node ID
}

// prepareKeys writes the file with the public keys, which all new nodes share. keys may be nil.
func (l *localLaunch) prepareKeys(keys *SigningKeys) (err error) {
	l.keys = keys
	if keys == nil {
		return nil
	}
	l.publicKeys, err = l.unnamedFile(keys.Public)
	return statedir.WrapError(err, "write the public keys of the nodes")
}

// privateKeyPipe returns a pipe with the private key of a node. A pipe keeps the key out of files, arguments and
// environment variables.
func (l *localLaunch) privateKeyPipe(id int) (*os.File, error) {
	read, write, err := os.Pipe()
	if err != nil {
		return nil, err
	}

	_, err = write.Write(l.keys.Private[id]) // does not block: a key is far smaller than the buffer of a pipe
	err = errors.Join(err, write.Close())
	if err != nil {
		read.Close()
	}
	return read, err
}
