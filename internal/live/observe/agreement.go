package observe

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/real/client"
)

// Agreement says whether the nodes that answered a question gave the same answer.
type Agreement struct {
	Agree    bool  `json:"agree"`
	Answered int   `json:"answered"`      // the number of nodes that answered
	Dead     []int `json:"dead"`          // nodes whose process has exited
	Silent   []int `json:"not_answering"` // live nodes that did not answer

	// Only Await sets WaitedMS and Changes.
	WaitedMS *float64 `json:"waited_ms,omitempty"`
	Changes  []Change `json:"changes,omitempty"`

	answers map[int]string // each node's answer, as a text that is equal for equal answers
}

// Change is a round of questions in which some nodes gave a new answer.
type Change struct {
	AfterMS float64 `json:"after_ms"`    // the time since Await began
	Nodes   []int   `json:"nodes"`       // the nodes that gave a new answer
	Groups  []int   `json:"group_sizes"` // the number of nodes per answer, in the order that the answers appeared
}

// agreement implements Answers for the types that embed an Agreement.
func (a *Agreement) agreement() *Agreement { return a }

// askSome sends a request to the nodes with the given IDs, or to all nodes if ids is nil. It returns the replies,
// and an Agreement that lists the nodes that did not reply. It fails if no node replies.
func askSome[T any](ctx context.Context, network *cluster.Network, ids []int,
	request func(*client.Client, context.Context) (T, error)) (replies []reply[T], a Agreement, err error) {
	nodes := slices.DeleteFunc(slices.Clone(network.Record().Nodes),
		func(node record.Node) bool { return ids != nil && !slices.Contains(ids, node.ID) })
	live, dead := askEach(network, nodes, func(id int) (T, error) { return Ask(ctx, network, id, request) })

	a = Agreement{Dead: text.OrEmpty(dead), Silent: []int{}}
	var firstErr error
	for _, r := range live {
		if r.err != nil {
			a.Silent = append(a.Silent, r.node)
			firstErr = cmp.Or(firstErr, r.err)
		} else {
			replies = append(replies, r)
		}
	}

	if len(replies) < len(nodes) { // during a stop, the last nodes would seem to agree
		if err := network.CheckRunning(); err != nil {
			return nil, a, err
		}
	}

	switch {
	case ctx.Err() != nil:
		return nil, a, context.Cause(ctx)
	case len(replies) > 0:
		return replies, a, nil
	case firstErr != nil:
		return nil, a, firstErr
	}

	// There was no live node to ask.
	if len(nodes) == 0 { // the nodes were removed during Await
		err = network.CheckNode(ids[0])
	} else { // all nodes are dead; asking one yields an error that says how to restart it
		_, err = Ask(ctx, network, dead[0], request)
	}
	if err == nil {
		err = problem.Newf(problem.Failed, "no node answers").WithCommand(text.ListNodes())
	}
	return nil, a, err
}

// setAnswers records the answer of each node.
func (a *Agreement) setAnswers(answers map[int]string) {
	a.answers = answers
	a.Answered = len(answers)
	a.Agree = len(groupByAnswer(answers)) == 1
}

// groupByAnswer groups the nodes by their answer. The largest group comes first, and each group is ascending.
func groupByAnswer(answers map[int]string) [][]int {
	groups := make(map[string][]int)
	for _, node := range slices.Sorted(maps.Keys(answers)) {
		answer := answers[node]
		groups[answer] = append(groups[answer], node)
	}

	largestFirst := func(a, b []int) int { return cmp.Or(len(b)-len(a), a[0]-b[0]) }
	return slices.SortedFunc(maps.Values(groups), largestFirst)
}

// writeMissing names the nodes that did not answer.
func (a *Agreement) writeMissing(p text.Page) {
	if len(a.Dead) > 0 {
		writeSentence(p, "No answer from %s (crashed)", nodesWithLabels(p, a.Dead))
	}
	if len(a.Silent) > 0 {
		writeSentence(p, "No answer from %s (not responding)", nodesWithLabels(p, a.Silent))
	}
}

func nodesWithLabels(p text.Page, nodes []int) string {
	if len(nodes) == 1 {
		return "node " + p.NodeList(nodes)
	}
	return "nodes " + p.NodeList(nodes)
}

// writeSentence writes a line of text, wrapped to the width of the page.
func writeSentence(p text.Page, format string, args ...any) {
	lines := text.Wrap(fmt.Sprintf(format, args...), text.Width)
	p.Printf("%s\n", strings.Join(lines, "\n"))
}

// WriteText writes a change as one row of a timeline.
func (c Change) WriteText(p text.Page) error {
	const timeWidth = 9
	line := c.groupsText()
	if len(c.Nodes) > 0 {
		line += "; new answer from " + nodesWithLabels(p, c.Nodes)
	}
	elapsed := fmt.Sprintf("%5.1f s", c.AfterMS/1000)
	p.Printf("%s", text.Columns{timeWidth, 0}.Line(elapsed, line))
	return nil
}

// groupsText says how the nodes are divided: "all agree", "split 5:3", or "12 answers".
func (c Change) groupsText() string {
	const maxListed = 5
	switch {
	case len(c.Groups) <= 1:
		return "all agree"
	case len(c.Groups) > maxListed:
		return text.Amount(len(c.Groups), "answer")
	}

	sizes := make([]string, len(c.Groups))
	for i, size := range c.Groups {
		sizes[i] = strconv.Itoa(size)
	}
	return "split " + strings.Join(sizes, ":")
}

// Answers holds the answers of the nodes to one question. It is a *Locations or a *Rings.
type Answers interface {
	// WriteGroups writes which nodes give which answer.
	WriteGroups(text.Page) error
	// WriteText writes the same as WriteGroups, and any further details.
	WriteText(text.Page) error
	agreement() *Agreement
}

// Question asks the nodes of a network once.
type Question func(context.Context, *cluster.Network) (Answers, error)

// AwaitOptions are the options of Await.
type AwaitOptions struct {
	Timeout  time.Duration
	Disagree func(Answers) // called with the first answers if they differ
	Changed  func(Change)  // called for each later round in which the answers changed
}

// Await repeats a question until all nodes that answer agree. It also asks nodes that are added meanwhile. After
// the timeout it returns the last answers, and an error of the kind Missed.
func Await(ctx context.Context, network *cluster.Network, ask Question, o AwaitOptions) (Answers, error) {
	began := time.Now()
	waiting, cancel := context.WithTimeout(ctx, o.Timeout)
	defer cancel()

	last, err := ask(ctx, network)
	if err != nil {
		return nil, err
	}
	if !last.agreement().Agree {
		o.Disagree(last)
	}

	var changes []Change
	order := withNewAnswers(nil, last.agreement()) // all answers so far, in the order of their first appearance
	for !last.agreement().Agree && wait.Sleep(waiting, retryAfter) {
		if network, err = network.Reload(); err != nil {
			return nil, err
		}
		next, err := ask(waiting, network)
		if waiting.Err() != nil {
			break // the timeout may have cut this round short, so its answers do not count
		}
		if err != nil {
			return nil, err
		}

		order = withNewAnswers(order, next.agreement())
		if change, differs := changeBetween(last.agreement(), next.agreement(), order); differs {
			change.AfterMS = text.Milliseconds(time.Since(began))
			changes = append(changes, change)
			o.Changed(change)
		}
		last = next
	}

	a := last.agreement()
	a.WaitedMS = new(text.Milliseconds(time.Since(began)))
	a.Changes = changes
	switch {
	case a.Agree:
		return last, nil
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	}
	return last, errDisagreement(a, o.Timeout, network.Record().Faults)
}

func errDisagreement(a *Agreement, timeout time.Duration, faults []record.Fault) error {
	advice := faultsAdvice(faults, record.Fault.Blocks)
	if advice.IsEmpty() {
		advice.Hint = "the change may still be spreading; try a longer --timeout"
	}
	return problem.Newf(problem.Missed, "the nodes still give %d different answers after %v",
		len(groupByAnswer(a.answers)), timeout).WithAdvice(advice)
}

// withNewAnswers returns order with the new answers of a appended, the most common new answer first.
func withNewAnswers(order []string, a *Agreement) []string {
	for _, group := range groupByAnswer(a.answers) {
		if answer := a.answers[group[0]]; !slices.Contains(order, answer) {
			order = append(order, answer)
		}
	}
	return order
}

// changeBetween compares the answers of two rounds. order lists all answers in the order of their first appearance.
func changeBetween(before, now *Agreement, order []string) (c Change, differs bool) {
	c.Nodes = []int{}
	for _, node := range slices.Sorted(maps.Keys(now.answers)) {
		if now.answers[node] != before.answers[node] {
			c.Nodes = append(c.Nodes, node)
		}
	}

	groups := groupByAnswer(now.answers)
	rank := func(group []int) int { return slices.Index(order, now.answers[group[0]]) }
	slices.SortFunc(groups, func(a, b []int) int { return rank(a) - rank(b) })
	for _, group := range groups {
		c.Groups = append(c.Groups, len(group))
	}
	return c, !maps.Equal(before.answers, now.answers)
}
