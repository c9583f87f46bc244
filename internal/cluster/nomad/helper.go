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

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
)

// removeTimeout limits the removal of a job with all its retries.
const removeTimeout = 10 * time.Second

// RunHelper is the process that gossip starts with the argument HelperArgument, and one more: print,
// check, place or remove. It returns the exit code.
//
// It reads a record.Job from its standard input, and prints a helperReply. After place it reads on: if
// its input ends before another value, gossip has failed or was killed, and the job is removed again.
func RunHelper(args []string) int {
	signal.Ignore(syscall.SIGPIPE) // there is still work to do if nobody reads the reply
	in := json.NewDecoder(os.Stdin)
	var job record.Job
	if len(args) != 1 || !slices.Contains([]string{verbPrint, verbCheck, verbPlace, verbRemove}, args[0]) ||
		in.Decode(&job) != nil {
		fmt.Fprintf(os.Stderr, "error: %s is a helper for gossip start-network --on nomad; do "+
			"not run it directly\n", HelperArgument)
		return problem.Invalid.ExitCode()
	}
	client, err := NewClient()
	switch {
	case args[0] == verbPrint:
		reply(printJob(job))
	case err != nil:
		reply(helperReply{}, err)
	case args[0] == verbCheck:
		ctx, cancel, _ := untilInputEnds(job, in)
		defer cancel()
		reply(helperReply{}, client.Check(ctx, job))
	case args[0] == verbPlace:
		place(client, job, in)
	default:
		reply(helperReply{}, remove(client, job))
	}
	return 0
}

func reply(r helperReply, err error) {
	r.Error = problem.Flatten(err)
	_ = json.NewEncoder(os.Stdout).Encode(r) // gossip may have ended
}

func printJob(job record.Job) (r helperReply, _ error) {
	described, err := Describe(job)
	if err == nil {
		r.Job, err = json.Marshal(map[string]any{"Job": described})
	}
	return r, err
}

// untilInputEnds returns a context that ends with the timeout of the job, or with the input. The channel
// then says whether the input had another value.
func untilInputEnds(job record.Job, in *json.Decoder) (context.Context, context.CancelFunc, <-chan bool) {
	ctx, cancel := context.WithTimeout(context.Background(), job.Timeout)
	keep := make(chan bool, 1)
	go func() {
		keep <- in.Decode(new(any)) == nil
		cancel()
	}()
	return ctx, cancel, keep
}

func place(client *Client, job record.Job, in *json.Decoder) {
	ctx, cancel, keep := untilInputEnds(job, in)
	defer cancel()
	hosts, mayExist, err := client.Place(ctx, job)
	if err != nil {
		reply(helperReply{MayExist: mayExist && remove(client, job) != nil}, err)
		return
	}
	if reply(helperReply{Hosts: hosts}, nil); !<-keep {
		_ = remove(client, job) // or the next command does
	}
}

func remove(client *Client, job record.Job) error {
	ctx, cancel := context.WithTimeout(context.Background(), removeTimeout)
	defer cancel()
	return client.Remove(ctx, job)
}
