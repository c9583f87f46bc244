package host

import (
	"errors"
	"os"

	"gossip/internal/cluster/statedir"
)

// SigningKeys are what a host needs to start some nodes of a signed network, in the encodings of package signing.
type SigningKeys struct {
	Public  []byte         // of all IDs that the network can have
	Private map[int][]byte // only of the nodes that this host starts
}

// prepareKeys writes the file with the public keys, which all new nodes share. keys may be nil.
func (l *localLaunch) prepareKeys(keys *SigningKeys) (err error) {
	if l.keys = keys; keys != nil {
		l.publicKeys, err = l.unnamedFile(keys.Public)
	}
	return statedir.WrapError(err, "write the public keys of the nodes")
}

// privateKeyPipe returns a pipe with the private key of a node. So the key is in no file, argument or variable.
func (l *localLaunch) privateKeyPipe(id int) (*os.File, error) {
	read, write, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	_, err = write.Write(l.keys.Private[id]) // it is far smaller than the buffer of a pipe
	if err = errors.Join(err, write.Close()); err != nil {
		read.Close()
	}
	return read, err
}
