package statedir

import (
	"encoding/json"
	"os"
	"path/filepath"

	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
)

// HostsFile exists while a network holds something on other machines: a job, or nodes that outlive this
// process. It is written before the state file, so that the next command can release what a killed command has left.
const HostsFile = "hosts.json"

func (d NetworkDir) hostsPath() string {
	return filepath.Join(d.Path(), HostsFile)
}

// HoldsHosts reports whether the network may have something on other machines that must be released.
func (d NetworkDir) HoldsHosts() bool {
	_, err := os.Stat(d.hostsPath())
	return err == nil
}

// RecordHosts writes the part of a record that is needed to release its hosts.
func (d NetworkDir) RecordHosts(rec *record.Network) error {
	hosts := record.Network{
		Network:      rec.Network,
		SliceNetwork: rec.SliceNetwork,
		StartID:      rec.StartID,
		KeyFile:      rec.KeyFile,
		Hosts:        rec.Hosts,
		Job:          rec.Job,
	}
	err := replaceFile(d.hostsPath(), wire.AppendJSON(nil, hosts))
	return WrapError(err, "record the hosts of network %q", rec.Network)
}

// ReadHosts returns what RecordHosts has written; the error is fs.ErrNotExist if the network holds nothing.
// After another error, the record has the part that could be read.
func (d NetworkDir) ReadHosts() (hosts record.Network, _ error) {
	data, err := os.ReadFile(d.hostsPath())
	if err == nil {
		err = json.Unmarshal(data, &hosts)
	}
	return hosts, err
}

// ForgetHosts records that the network holds nothing on other machines.
func (d NetworkDir) ForgetHosts() error {
	return WrapError(os.Remove(d.hostsPath()), "remove the host list of network %q", d.Network)
}
