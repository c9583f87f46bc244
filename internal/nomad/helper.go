package nomad

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/problem"
)

// removeTimeout limits the removal of a job with all its retries.
const removeTimeout = 10 * time.Second

// RunHelper is the process that gossip starts with the argument cluster.NomadHelper, and one more: print,
// check, place or remove. It returns the exit code.
//
// It reads a cluster.Job from its standard input, and prints a cluster.JobReply. After place it reads on: if
// its input ends before another value, gossip has failed or was killed, and the job is removed again.
func RunHelper(args []string) int {
	signal.Ignore(syscall.SIGPIPE) // there is still work to do if nobody reads the reply
	in := json.NewDecoder(os.Stdin)
	var job cluster.Job
	if len(args) != 1 || !slices.Contains([]string{"print", "check", "place", "remove"}, args[0]) ||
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
	case args[0] == "check":
		ctx, cancel, _ := untilInputEnds(job, in)
		defer cancel()
		reply(cluster.JobReply{}, client.Check(ctx, job))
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

// untilInputEnds returns a context that ends with the timeout of the job, or with the input. The channel
// then says whether the input had another value.
func untilInputEnds(job cluster.Job, in *json.Decoder) (context.Context, context.CancelFunc, <-chan bool) {
	ctx, cancel := context.WithTimeout(context.Background(), job.Timeout)
	keep := make(chan bool, 1)
	go func() {
		keep <- in.Decode(new(any)) == nil
		cancel()
	}()
	return ctx, cancel, keep
}

func place(client *Client, job cluster.Job, in *json.Decoder) {
	ctx, cancel, keep := untilInputEnds(job, in)
	defer cancel()
	hosts, mayExist, err := client.Place(ctx, job)
	if err != nil {
		reply(cluster.JobReply{MayExist: mayExist && remove(client, job) != nil}, err)
		return
	}
	if reply(cluster.JobReply{Hosts: hosts}, nil); !<-keep {
		_ = remove(client, job) // or the next command does
	}
}

func remove(client *Client, job cluster.Job) error {
	ctx, cancel := context.WithTimeout(context.Background(), removeTimeout)
	defer cancel()
	return client.Remove(ctx, job)
}
