package judge

import (
	"fmt"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// Concurrency is the number of clients of a workload. The zero value is one for each node.
type Concurrency struct {
	Count     int
	IsPerNode bool
}

// ParseConcurrency reads Maelstrom's form: a number, or with the suffix n a number for each node.
func ParseConcurrency(word string) (Concurrency, error) {
	digits, isPerNode := strings.CutSuffix(word, "n")
	count, err := strconv.Atoi(digits)
	if err != nil || count < 1 || count > MaxClients {
		return Concurrency{}, fmt.Errorf("it must be a number of clients from 1 to %s, such as 10, or a number for "+
			"each node, such as 2n", text.Thousands(MaxClients))
	}
	return Concurrency{count, isPerNode}, nil
}

// String writes what ParseConcurrency reads.
func (c Concurrency) String() string {
	if c.IsPerNode || c.Count == 0 {
		return strconv.Itoa(c.Clients(1)) + "n"
	}
	return strconv.Itoa(c.Count)
}

// Clients returns the number of clients in a network.
func (c Concurrency) Clients(nodes int) int {
	if c.IsPerNode || c.Count == 0 {
		return max(c.Count, 1) * nodes
	}
	return c.Count
}
