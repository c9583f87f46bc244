package statedir

import "gossip/internal/files/nodename"

// ReadNames returns the names of the nodes. Unlike Read, it works for a network that is out of reach, because users
// can still read the logs of such a network. Without a state file the error is fs.ErrNotExist.
func (d NetworkDir) ReadNames() (nodename.Table, error) {
	file, err := d.readSoundCopy()
	if err != nil {
		return nodename.Table{}, err
	}
	return file.record.Names(), nil
}
