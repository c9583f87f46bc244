package running

import (
	"path/filepath"

	"gossip/internal/cluster"
	"gossip/internal/cluster/statedir"
)

// FindStateDir returns the directory with the state of all networks.
func (c *Command) FindStateDir() (dir cluster.StateDir, err error) {
	dir.Warn = c.printOnce
	dir.Slices = c.SlicePool
	if !c.WantsJSON() && !c.Quiet {
		dir.Progress = c.transferProgress()
	}

	if c.StateDir != "" {
		dir.Path, err = filepath.Abs(c.StateDir)
	} else {
		dir.Path, err = statedir.DefaultRoot(c.Getenv)
	}
	return dir, err
}

// Open returns the network of --network. It fails if the network lacks one of the given nodes.
func (c *Command) Open(ids ...int) (*cluster.Network, error) {
	stateDir, err := c.FindStateDir()
	if err != nil {
		return nil, err
	}
	network, err := stateDir.Open(c.Network)
	if err != nil {
		return nil, err
	}
	c.HasOpened.Store(true)

	for _, id := range ids {
		if err := network.CheckNode(id); err != nil {
			return nil, err
		}
	}
	return network, nil
}
