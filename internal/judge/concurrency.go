package judge

import (
	"fmt"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// Concurrency is the number of clients of a workload. The zero value means one client per node.
type Concurrency struct {
	Count     int // the total number of clients, or the number per node if IsPerNode is set
	IsPerNode bool
}

// ParseConcurrency parses Maelstrom's form: a total such as "10", or a number per node such as "2n".
func ParseConcurrency(word string) (Concurrency, error) {
	digits, isPerNode := strings.CutSuffix(word, "n")
	count, err := strconv.Atoi(digits)
	if err != nil || count < 1 || count > MaxClients {
		return Concurrency{}, fmt.Errorf("it must be a number of clients from 1 to %s, such as 10, or a number for "+
			"each node, such as 2n", text.Thousands(MaxClients))
	}
	return Concurrency{count, isPerNode}, nil
}

// String returns the form that ParseConcurrency parses.
func (c Concurrency) String() string {
	switch {
	case c.Count == 0:
		return "1n"
	case c.IsPerNode:
		return strconv.Itoa(c.Clients(1)) + "n"
	}
	return strconv.Itoa(c.Count)
}

// Clients returns the number of clients in a network with the given number of nodes.
func (c Concurrency) Clients(nodes int) int {
	if c.IsPerNode || c.Count == 0 {
		return max(c.Count, 1) * nodes
	}
	return c.Count
}
