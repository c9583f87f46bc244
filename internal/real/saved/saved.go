package saved

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/journal"
)

// format is the version of the file's format.
const format = 1

// File is the content of the file. Its JSON is a stored format, and slices also send it to commands.
type File struct {
	Format int `json:"format"` // Write sets it

	// StartID and PID identify the process that wrote the file. The file says nothing about any other process, such as
	// a later one of a release that does not write it.
	StartID string `json:"run"`
	PID     int    `json:"pid"`

	Given   Lists `json:"given"`   // what the process was given at its start
	Current Lists `json:"current"` // what the process has now
}

// IsOf reports whether the given process wrote the file.
func (f File) IsOf(startID string, pid int) bool { return f.StartID == startID && f.PID == pid }

// Lists has the peers and the subscriptions of a node.
type Lists struct {
	Peers  []wire.Peer `json:"peers,omitempty"`  // ascending by ID, and without conditions; none with a membership
	Topics []string    `json:"topics,omitempty"` // ascending
}

// NewLists returns sorted copies of peers and topics. It omits the conditions of the links, which belong to faults.
func NewLists(peers []wire.Peer, topics []string) Lists {
	var lists Lists
	for _, p := range peers {
		lists.Peers = append(lists.Peers, wire.Peer{ID: p.ID, Addr: p.Addr, Weight: p.Weight, Direction: p.Direction})
	}
	slices.SortFunc(lists.Peers, func(a, b wire.Peer) int { return cmp.Compare(a.ID, b.ID) })

	lists.Topics = slices.Clone(topics)
	slices.Sort(lists.Topics)
	lists.Topics = slices.Compact(lists.Topics)
	return lists
}

// Equal reports whether both have the same peers and the same topics.
func (l Lists) Equal(other Lists) bool {
	return slices.Equal(l.Peers, other.Peers) && slices.Equal(l.Topics, other.Topics)
}

// check refuses lists that the node with the given ID cannot have written.
func (l Lists) check(node int) error {
	lastID := 0
	for _, p := range l.Peers {
		isWeightValid := p.Weight == 0 || (p.Weight >= wire.MinWeight && p.Weight <= wire.MaxWeight)
		if p.ID <= lastID || p.ID == node || !isWeightValid || !p.Direction.Valid() {
			return fmt.Errorf("the entry of peer %d is invalid", p.ID)
		}
		lastID = p.ID
	}

	for _, topic := range l.Topics {
		if err := gossip.CheckTopic(topic); err != nil {
			return err
		}
	}
	if len(l.Topics) > gossip.MaxTopics || !l.Equal(NewLists(l.Peers, l.Topics)) {
		return errors.New("its lists are malformed")
	}
	return nil
}

// Path returns the path of a node's file in the directory of the journals.
func Path(dir string, node int) string { return filepath.Join(dir, fmt.Sprintf("node-%d.json", node)) }

// Read reads the file of a node. Without a file, the error is fs.ErrNotExist.
func Read(dir string, node int) (File, error) {
	data, err := os.ReadFile(Path(dir, node))
	if err != nil {
		return File{}, err
	}

	var file File
	if err := json.Unmarshal(data, &file); err != nil {
		return File{}, fmt.Errorf("it is damaged: %w", err)
	}
	if file.Format != format {
		return File{}, fmt.Errorf("it has format %d, but this gossip reads only %d", file.Format, format)
	}
	if err := file.Current.check(node); err != nil {
		return File{}, fmt.Errorf("it is damaged: %w", err)
	}
	return file, nil
}

// Write replaces the file of a node, and returns when it is on the disk. A crash leaves the old or the new file.
func Write(dir string, node int, file File) error {
	file.Format = format
	path := Path(dir, node)
	temporary := path + ".new"

	err := os.WriteFile(temporary, wire.AppendReply(nil, file), 0o600)
	if err == nil {
		err = journal.SyncPath(temporary)
	}
	if err == nil {
		err = os.Rename(temporary, path)
	}
	if err != nil {
		_ = os.Remove(temporary)
		return err
	}
	return journal.SyncPath(dir)
}
