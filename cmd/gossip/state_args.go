package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/cluster"
	"gossip/internal/gossip"
)

// addNodeFlag declares --node, for openNodeOrFirst.
func (c *cli) addNodeFlag(cmd *cobra.Command) *string {
	node := cmd.Flags().String("node", "", "the `node` to ask (default the first that answers)")
	registerCompletions(cmd, map[string]completer{"node": c.completeNodes})
	return node
}

// openNodeOrFirst is openNode, but without an argument it returns the first node that answers. It only dials:
// a write that was tried at several nodes might count twice.
func (c *cli) openNodeOrFirst(ctx context.Context, arg string) (int, *cluster.Network, error) {
	if arg != "" {
		return c.openNode(arg)
	}
	network, err := c.open()
	if err != nil {
		return 0, nil, err
	}
	for _, node := range network.State().Nodes {
		connected, failed := network.Dial(ctx, node.ID)
		if err = failed; err == nil {
			return node.ID, network, connected.Close()
		}
	}
	return 0, nil, err
}

// allowNegative lets add and set-input take -3 without a -- before it. It puts a blank before such a number,
// so that it is no flag.
func allowNegative(root *cobra.Command, args []string) []string {
	cmd, _, _ := root.Find(args)
	first := slices.Index(args, cmd.Name()) + 1
	if cmd.Name() == "add" {
		first++ // behind the key
	} else if cmd.Name() != "set-input" {
		return args
	}
	args, negative := slices.Clone(args), regexp.MustCompile(`^-[\d.]`)
	for i := first; i < len(args) && !slices.Contains(args[:i], "--"); i++ {
		if negative.MatchString(args[i]) {
			args[i] = " " + args[i]
		}
	}
	return args
}

// parseInput reads the number that a node brings to an aggregation.
func parseInput(text string) (float64, error) {
	x, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	if err != nil || !(math.Abs(x) <= gossip.MaxValue) { // also refuses NaN
		return 0, fmt.Errorf("it must be a number from %g to %g", -gossip.MaxValue, gossip.MaxValue)
	}
	return x, nil
}

// addTag adds NAME=VALUE to ascending tags, in place of another value of that name.
func addTag(tags []string, tag string) ([]string, error) {
	const maxBytes, maxTags = 256, 64
	name, _, _ := strings.Cut(tag, "=")
	tags = slices.DeleteFunc(tags, func(old string) bool { return strings.HasPrefix(old, name+"=") })
	isTag := regexp.MustCompile(`^[\w.-]+=[^\pZ\pC\x{fffd}]*$`).MatchString(tag)
	if !isTag || len(tag) > maxBytes || len(tags) == maxTags {
		return nil, fmt.Errorf("a tag is like role=cache, without blanks; a node has %d of up to %d bytes",
			maxTags, maxBytes)
	}
	return slices.Sorted(slices.Values(append(tags, tag))), nil
}

func addTagFlag(fs *pflag.FlagSet, tags *[]string, usage string) {
	fs.Func("tag", usage, func(tag string) (err error) {
		*tags, err = addTag(*tags, tag)
		return err
	})
}

func addGraceFlag(fs *pflag.FlagSet, grace *time.Duration) {
	fs.Func("grace", "`time` to keep deletions (default 1h)", func(text string) (err error) {
		if *grace, err = time.ParseDuration(text); err != nil || *grace < time.Second {
			return errors.New("it must be a time of 1s or more, like 10m")
		}
		return nil
	})
}
