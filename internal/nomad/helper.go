package nomad

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"gossip/internal/cluster"
	"gossip/internal/problem"
)

// RunHelper is the process that gossip starts with the argument cluster.NomadHelper, and one more: print,
// place or remove. It returns the exit code.
//
// It reads a cluster.Job from its standard input, and prints a cluster.JobReply. After place it reads on: if
// its input ends before another value, gossip has failed or was killed, and the job is removed again.
func RunHelper(args []string) int {
	signal.Ignore(syscall.SIGPIPE) // there is still work to do if nobody reads the reply
	in := json.NewDecoder(os.Stdin)
	var job cluster.Job
	if len(args) != 1 || !slices.Contains([]string{"print", "place", "remove"}, args[0]) ||
		in.Decode(&job) != nil {
		fmt.Fprintf(os.Stderr, "error: %s is a helper for gossip start-network --on nomad; do "+
			"not run it directly\n", cluster.NomadHelper)
		return problem.Invalid.ExitCode()
	}
	client, err := NewClient()
	switch {
	case args[0] == "print":
		reply(printJob(job))
	case err != nil:
		reply(cluster.JobReply{}, err)
	case args[0] == "place":
		place(client, job, in)
	default:
		reply(cluster.JobReply{}, remove(client, job))
	}
	return 0
}

func reply(r cluster.JobReply, err error) {
	r.Error = problem.Flatten(err)
	_ = json.NewEncoder(os.Stdout).Encode(r) // gossip may have ended
}

func printJob(job cluster.Job) (r cluster.JobReply, _ error) {
	described, err := Describe(job)
	if err == nil {
		r.Job, err = json.Marshal(map[string]any{"Job": described})
	}
	return r, err
}

func place(client *Client, job cluster.Job, in *json.Decoder) {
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

func remove(client *Client, job cluster.Job) error {
	ctx, cancel := context.WithTimeout(context.Background(), RequestTimeout)
	defer cancel()
	return client.Remove(ctx, job)
}
