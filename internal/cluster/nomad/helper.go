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

// RunHelper is the main function of the helper process, which gossip starts with the argument HelperArgument. args has
// one verb: print, check, place or remove. RunHelper returns the exit code.
//
// The helper reads a record.Job from its standard input, and prints a helperReply. After place, it waits for a second
// JSON value, which tells it to keep the job. If the input ends instead, gossip has failed or was killed, and the
// helper removes the job again.
func RunHelper(args []string) int {
	signal.Ignore(syscall.SIGPIPE) // there is still work to do if nobody reads the reply

	in := json.NewDecoder(os.Stdin)
	job, ok := readJob(args, in)
	if !ok {
		fmt.Fprintf(os.Stderr, "error: %s is a helper for gossip start-network --on nomad; do "+
			"not run it directly\n", HelperArgument)
		return problem.Invalid.ExitCode()
	}

	verb := args[0]
	if verb == verbPrint { // needs no client
		reply(printJob(job))
		return 0
	}

	client, err := NewClient()
	if err != nil {
		reply(helperReply{}, err)
		return 0
	}

	switch verb {
	case verbCheck:
		ctx, cancel, _ := untilInputEnds(job, in)
		defer cancel()
		reply(helperReply{}, client.Check(ctx, job))
	case verbPlace:
		place(client, job, in)
	case verbRemove:
		reply(helperReply{}, remove(client, job))
	}
	return 0
}

// readJob checks the arguments of the helper process, and reads the job from its input. It reports false if either is
// invalid.
func readJob(args []string, in *json.Decoder) (job record.Job, ok bool) {
	verbs := []string{verbPrint, verbCheck, verbPlace, verbRemove}
	if len(args) != 1 || !slices.Contains(verbs, args[0]) {
		return job, false
	}
	err := in.Decode(&job)
	return job, err == nil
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

// untilInputEnds returns a context that ends after the timeout of the job, or when the input has another value or
// ends. The channel receives true if there was another value, which means that the job is to be kept.
func untilInputEnds(job record.Job, in *json.Decoder) (context.Context, context.CancelFunc, <-chan bool) {
	ctx, cancel := context.WithTimeout(context.Background(), job.Timeout)
	keep := make(chan bool, 1)
	go func() {
		err := in.Decode(new(any))
		keep <- err == nil
		cancel()
	}()
	return ctx, cancel, keep
}

func place(client *Client, job record.Job, in *json.Decoder) {
	ctx, cancel, keep := untilInputEnds(job, in)
	defer cancel()

	hosts, mayExist, err := client.Place(ctx, job)
	if err != nil {
		if mayExist {
			removeErr := remove(client, job)
			mayExist = removeErr != nil
		}
		reply(helperReply{MayExist: mayExist}, err)
		return
	}

	reply(helperReply{Hosts: hosts}, nil)
	if isKept := <-keep; !isKept {
		_ = remove(client, job) // if this fails, the next command tries again
	}
}

func remove(client *Client, job record.Job) error {
	ctx, cancel := context.WithTimeout(context.Background(), removeTimeout)
	defer cancel()
	return client.Remove(ctx, job)
}
