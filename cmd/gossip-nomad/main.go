// Command gossip-nomad talks to Nomad for gossip, which runs it with one argument: print, place or remove.
//
// It reads a cluster.Job from its standard input, and prints a cluster.JobReply. After place it reads on: if
// its input ends before another value, gossip has failed or was killed, and the job is removed again.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"gossip/internal/cluster"
	"gossip/internal/nomad"
	"gossip/internal/problem"
)

func main() {
	signal.Ignore(syscall.SIGPIPE) // there is still work to do if nobody reads the reply
	in := json.NewDecoder(os.Stdin)
	var job cluster.Job
	if len(os.Args) != 2 || !slices.Contains([]string{"print", "place", "remove"}, os.Args[1]) ||
		in.Decode(&job) != nil {
		fmt.Fprintln(os.Stderr, "gossip-nomad is run by gossip start-network --on nomad")
		os.Exit(2)
	}
	client, err := nomad.NewClient()
	switch {
	case os.Args[1] == "print":
		reply(describe(job))
	case err != nil:
		reply(cluster.JobReply{}, err)
	case os.Args[1] == "place":
		place(client, job, in)
	default:
		reply(cluster.JobReply{}, remove(client, job))
	}
}

func reply(r cluster.JobReply, err error) {
	r.Error = problem.Flatten(err)
	_ = json.NewEncoder(os.Stdout).Encode(r) // gossip may have ended
}

func describe(job cluster.Job) (r cluster.JobReply, _ error) {
	described, err := nomad.Describe(job)
	if err == nil {
		r.Job, err = json.Marshal(map[string]any{"Job": described})
	}
	return r, err
}

func place(client *nomad.Client, job cluster.Job, in *json.Decoder) {
	ctx, cancel := context.WithTimeout(context.Background(), job.Timeout)
	defer cancel()
	keep := make(chan bool, 1)
	go func() {
		keep <- in.Decode(new(any)) == nil
		cancel()
	}()
	if err := client.Check(ctx, job); err != nil {
		reply(cluster.JobReply{}, err)
		return
	}
	hosts, err := client.Place(ctx, job)
	if err != nil {
		reply(cluster.JobReply{MayExist: remove(client, job) != nil}, err)
		return
	}
	if reply(cluster.JobReply{Hosts: hosts}, nil); !<-keep {
		_ = remove(client, job) // or the next command does
	}
}

func remove(client *nomad.Client, job cluster.Job) error {
	ctx, cancel := context.WithTimeout(context.Background(), nomad.RequestTimeout)
	defer cancel()
	return client.Remove(ctx, job)
}
