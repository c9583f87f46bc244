package standalone

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/core/gossip"
	"gossip/internal/core/signing"
	"gossip/internal/files/outfile"
	"gossip/internal/model/flags"
)

type createKeysResult struct {
	Directory  string `json:"directory"`
	PublicKeys string `json:"public_keys"` // the path of the file with the public keys
	Created    []int  `json:"created"`     // the nodes that got a key
}

// NewCreateKeys returns the command create-keys.
func NewCreateKeys(c *running.Command) *cobra.Command {
	var nodes int
	cmd := &cobra.Command{
		Use:   "create-keys DIR",
		Short: "Create signing keys for nodes that you run by hand",
		Long: `
Create the Ed25519 keys for gossip node --signed. start-network --signed makes its own keys, and does not need
this command.

The command writes the private key of node N to DIR/node-N.key, and the public keys of all nodes to
DIR/public-keys. Give each node its own private key and the public keys. A node reads them at its start, so
create keys for the nodes that you will add later, too.

Nodes that are already in DIR/public-keys keep their keys, so you can repeat the command with a larger -n.

` + exit.Status(),
		Example: `  gossip create-keys keys -n 4
  gossip node --id 1 --listen 127.0.0.1:9001 --signed \
    --signing-key keys/node-1.key --public-keys keys/public-keys`,
		Args: syntax.Wants("the name of a directory"),
		RunE: func(cmd *cobra.Command, args []string) error {
			result, err := createKeys(cmd.Context(), args[0], nodes)
			if err != nil {
				return problem.Wrap(err, "create keys in %q", args[0]).
					WithHint("choose a directory that is new, or that this command has written")
			}
			return c.Print(result)
		},
		ValidArgsFunction: complete.Files(),
	}

	cmd.Flags().VarP(flags.Int(&nodes, 16, 1, cluster.MaxSignedIDs), "num-nodes", "n",
		"`number` of nodes, which have the IDs from 1")
	return cmd
}

// createKeys creates the keys of those nodes from 1 to nodes that the file of public keys in dir does not list yet.
func createKeys(ctx context.Context, dir string, nodes int) (createKeysResult, error) {
	r := createKeysResult{Directory: dir, PublicKeys: filepath.Join(dir, "public-keys"), Created: []int{}}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return r, err
	}

	public, err := nodecmd.ReadPublicKeys(r.PublicKeys)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return r, err
	}
	listed := make(map[gossip.NodeID]bool)
	for _, key := range public {
		listed[key.Node] = true
	}

	for id := 1; id <= nodes; id++ {
		if err := ctx.Err(); err != nil {
			return r, err
		}
		if listed[gossip.NodeID(id)] {
			continue
		}
		key, err := ensurePrivateKey(filepath.Join(dir, fmt.Sprintf("node-%d.key", id)))
		if err != nil {
			return r, err
		}
		public = append(public, signing.PublicKey{Node: gossip.NodeID(id), Key: key.Public()})
		r.Created = append(r.Created, id)
	}

	slices.SortFunc(public, func(a, b signing.PublicKey) int { return int(a.Node) - int(b.Node) })

	// Save replaces the file at once, so that a full disk cannot truncate the keys that are in use.
	return r, outfile.Save(r.PublicKeys, outfile.Backup{}, func(out io.Writer) error {
		_, err := out.Write(public.Encode())
		return err
	})
}

// ensurePrivateKey reads the private key at path, or creates it if the file does not exist. It never replaces a file,
// because an interrupted command may have left the key there.
func ensurePrivateKey(path string) (signing.PrivateKey, error) {
	key, err := nodecmd.ReadPrivateKey(path)
	if !errors.Is(err, fs.ErrNotExist) {
		return key, err
	}
	key = signing.NewPrivateKey()
	return key, os.WriteFile(path, key.Encode(), 0o600)
}

func (r createKeysResult) WriteText(p text.Page) error {
	if len(r.Created) == 0 {
		p.Printf("All nodes already have keys in %s\n", text.Printable(r.PublicKeys))
	} else {
		p.Printf("Created the keys of %s in %s\n", text.Nodes(r.Created), text.Printable(r.Directory))
	}
	return nil
}
