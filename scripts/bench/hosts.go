package main

import (
	"context"
	"fmt"
	"strconv"
)

// noNamespaces is the exit code of scripts/hosts.sh if it cannot create its hosts.
const noNamespaces = 77

// hosts compares the time to start a network on three hosts with the time to start it on loopback.
func (b *bench) hosts(ctx context.Context) (string, error) {
	const noCut = "0" // the script can also cut a host off for some seconds, which is not measured here
	script := command(ctx, "scripts/hosts.sh", b.program, strconv.Itoa(b.fewRuns()),
		strconv.Itoa(b.sizes.hostedNodes), noCut)
	out, err := output(script)
	if script.ProcessState.ExitCode() == noNamespaces {
		return skipped("network namespaces need root, iproute2 and nsenter"), nil
	}
	if err != nil {
		return "", err
	}

	// The script prints a line for each start, with its flag and its time. Only a start on the hosts has --slices.
	loopback := findNumbers(out, `--ports-origin=\S+ +(\S+) s`)
	hosted := findNumbers(out, `--slices=\S+ +(\S+) s`)
	if len(loopback) != b.fewRuns() || len(hosted) != b.fewRuns() {
		return "", fmt.Errorf("want %d pairs of times from scripts/hosts.sh, got this output:\n%s", b.fewRuns(), out)
	}

	ratio := pairedRatio(hosted, loopback, func(seconds float64) float64 { return seconds })
	return paragraph("Starting %d nodes on the three hosts takes %s, which is %s times as long as on loopback.",
		b.sizes.hostedNodes, amount(median(hosted), 2, "s"), number(ratio, 2)), nil
}
