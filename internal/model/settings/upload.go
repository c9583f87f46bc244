package settings

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
)

// UploadClasses is the value of --upload. The zero value limits no node.
type UploadClasses struct {
	text    string // the value as it was given
	classes []uploadClass
	rest    int64 // the rate of the nodes in no class; 0 means unlimited
}

// uploadClass is a set of nodes and their rate. The nodes are listed, drawn at random, or hubs.
type uploadClass struct {
	nodes string      // the nodes, in the syntax of a fault
	drawn fault.Nodes // the percentage or the count; the zero value if the nodes are listed
	rate  int64       // bytes per second; 0 means unlimited
}

func (c uploadClass) isListed() bool { return c.drawn.Which == fault.Named }

// HasClasses reports whether a value of --upload names classes. If so, its commas separate the classes, and not the
// values of a sweep.
func HasClasses(value string) bool {
	return strings.Contains(value, "=") || strings.Contains(value, "%")
}

// ParseUpload reads one rate, or classes such as 20%=1Gbit,80%=50Mbit or 1,7..9=1Gbit,rest=50Mbit.
func ParseUpload(value string) (u UploadClasses, err error) {
	u.text = value
	if HasClasses(value) {
		err = u.parseClasses(value)
	} else {
		u.rest, err = parseUploadRate(value)
	}
	return u, err
}

// parseClasses reads a list of classes into u.
func (u *UploadClasses) parseClasses(value string) error {
	value = strings.ReplaceAll(value, "%:", "%=") // 20%:1Gbit is accepted too

	// A comma may separate two classes, or two nodes of one class, as in 1,7=1Gbit. So a part without a rate is the
	// beginning of a list of nodes, which is collected here until the part with its rate comes.
	nodes := ""
	totalPercent := 0.0
	hasRest := false
	for part := range strings.SplitSeq(value, ",") {
		moreNodes, rateText, hasRate := strings.Cut(part, "=")
		nodes += moreNodes
		if !hasRate {
			nodes += ","
			continue
		}

		class, err := parseClass(strings.TrimSpace(nodes), rateText)
		if err != nil {
			return err
		}
		totalPercent += class.drawn.Percent
		nodes = ""

		isRest := class.nodes == "rest" || class.nodes == "all"
		switch {
		case isRest && hasRest:
			return errors.New("only one class can have the rest of the nodes")
		case isRest:
			u.rest = class.rate
			hasRest = true
		default:
			u.classes = append(u.classes, class)
		}
	}

	if nodes != "" {
		return fmt.Errorf("%q is not a class; write NODES=RATE, such as 20%%=1Gbit or rest=50Mbit",
			strings.TrimSuffix(nodes, ","))
	}
	if totalPercent > 100+PercentRounding {
		return fmt.Errorf("the classes add up to %.6g%%, which is more than all nodes", totalPercent)
	}

	// If the percentages cover all nodes, then nodes that are added later get the rate of the last class.
	if !hasRest && totalPercent >= 100-PercentRounding {
		u.rest = u.classes[len(u.classes)-1].rate
	}
	return nil
}

// PercentRounding is how far a sum of percentages may be from 100. For example, it allows 33.3 + 33.3 + 33.3.
const PercentRounding = 0.15

func parseClass(nodes, rate string) (class uploadClass, err error) {
	if class.rate, err = parseUploadRate(strings.TrimSpace(rate)); err != nil {
		return class, fmt.Errorf("the rate %q of %s is invalid: %w", rate, nodes, err)
	}

	class.nodes = nodes
	switch {
	case nodes == "":
		return class, errors.New("a class has no nodes; write NODES=RATE, such as 20%=1Gbit")
	case strings.HasSuffix(nodes, "%"):
		class.drawn.Which = fault.Percentage
		class.drawn.Percent, err = ParsePercent(nodes)
	default:
		class.drawn, _ = fault.ParseDraw(nodes, nodename.Table{}) // ResolveNames may find that the text is a name
	}
	return class, err
}

// ParsePercent reads a percentage such as 20%, and returns 20.
func ParsePercent(word string) (float64, error) {
	number := strings.TrimSpace(strings.TrimSuffix(word, "%"))
	percent, err := strconv.ParseFloat(number, 64)
	if err != nil || !(percent >= 0 && percent <= 100) {
		return 0, fmt.Errorf("%q is not a percentage from 0%% to 100%%", word)
	}
	return percent, nil
}

// IsUnlimited reports whether a rate means no limit.
func IsUnlimited(rate string) bool { return rate == "unlimited" || rate == "0" }

func parseUploadRate(word string) (int64, error) {
	if IsUnlimited(word) {
		return 0, nil
	}
	return text.ParseRate(word)
}

// String returns the value as it was given.
func (u UploadClasses) String() string { return u.text }

// Slowest returns the lowest rate of a class in bytes per second, or 0 if no node has a limit.
func (u UploadClasses) Slowest() int64 {
	slowest := u.rest
	for _, class := range u.classes {
		isSlower := class.rate > 0 && (slowest == 0 || class.rate < slowest) // a rate of 0 means unlimited
		if isSlower {
			slowest = class.rate
		}
	}
	return slowest
}

// HasHubs reports whether a class consists of hubs.
func (u UploadClasses) HasHubs() bool {
	return slices.ContainsFunc(u.classes, func(class uploadClass) bool { return class.drawn.AreHubs() })
}

// ResolveNames returns a copy of the classes in which the names of nodes are replaced by their IDs.
func (u UploadClasses) ResolveNames(names nodename.Table) (_ UploadClasses, err error) {
	u.classes = slices.Clone(u.classes)
	for i, class := range u.classes {
		_, isDrawn := fault.ParseDraw(class.nodes, names)
		if isDrawn || strings.HasSuffix(class.nodes, "%") {
			continue
		}

		u.classes[i].drawn = fault.Nodes{}
		if u.classes[i].nodes, err = names.ReplaceNames(class.nodes); err != nil {
			return u, problem.Wrap(problem.AsUsage(err), "--upload %s", u.text)
		}
	}
	return u, nil
}

// uploadDraws selects a separate random stream for drawing the nodes of the classes, so that these draws do not affect
// the other draws of a run.
const uploadDraws = 0x75706c6f6164

// Assign gives each of n nodes its rate. It first assigns the listed nodes, and then the hubs. The seed then draws the
// nodes of the other classes from the remaining nodes. The result is nil if no node has a limit.
func (u UploadClasses) Assign(n int, degrees fault.Degrees, seed uint64) (*link.Uploads, error) {
	if len(u.classes) == 0 && u.rest == 0 {
		return nil, nil
	}
	assigned := &link.Uploads{Text: u.text, Rest: u.rest}
	if len(u.classes) == 0 {
		return assigned, nil
	}

	assigned.Rates = make([]int64, n)
	unassigned, err := u.assignListed(assigned.Rates)
	if err == nil {
		unassigned, err = u.assignHubs(assigned.Rates, unassigned, degrees, seed)
	}
	if err == nil {
		err = u.assignRandom(assigned.Rates, unassigned, seed)
	}
	if err != nil {
		return nil, problem.Usagef("--upload %s: %v", u.text, err).WithHint(problem.HintOf(err))
	}
	return assigned, nil
}

// assignRandom sets the rates of the classes of random nodes, which it draws among the indexes in unassigned.
func (u UploadClasses) assignRandom(rates []int64, unassigned []int, seed uint64) error {
	random := rand.New(rand.NewPCG(seed, uploadDraws))
	random.Shuffle(len(unassigned), func(i, j int) { unassigned[i], unassigned[j] = unassigned[j], unassigned[i] })

	// Each class takes the next nodes in the shuffled order. Rounding the cumulative percentage keeps the total exact.
	n := len(rates)
	var cumulativePercent float64
	var cumulativeCount, taken int
	for _, class := range u.classes {
		if class.isListed() || class.drawn.AreHubs() {
			continue
		}
		if left := len(unassigned) - taken; class.drawn.Number > left {
			return class.tooLargeError(left)
		}

		cumulativePercent += class.drawn.Percent
		cumulativeCount += class.drawn.Number
		cumulativeNodes := cumulativeCount + int(math.Round(cumulativePercent*float64(n)/100))
		end := min(cumulativeNodes, len(unassigned))
		if class.drawn.Percent > 0 && end == taken {
			return class.emptyError(n)
		}
		for ; taken < end; taken++ {
			rates[unassigned[taken]] = class.rate
		}
	}
	return nil
}

func (c uploadClass) emptyError(n int) error {
	return problem.Usagef("no node is left for the class of %s in a network of %s", c.drawn, text.Amount(n, "node")).
		WithHint("use more nodes, or other percentages")
}

func (c uploadClass) tooLargeError(left int) error {
	return problem.Usagef("the class of %s is larger than the %s left for it", c.drawn, text.Amount(left, "node")).
		WithHint("use more nodes, or smaller classes")
}

// assignHubs sets the rates of the classes of hubs, which it finds among the nodes with the indexes in unassigned. It
// returns the indexes that are left.
func (u UploadClasses) assignHubs(rates []int64, unassigned []int, degrees fault.Degrees, seed uint64) ([]int, error) {
	for _, class := range u.classes {
		if !class.drawn.AreHubs() {
			continue
		}
		count := class.drawn.Count(len(rates))
		if count > len(unassigned) {
			return nil, class.tooLargeError(len(unassigned))
		}
		if count == 0 && class.drawn.Percent > 0 {
			return nil, class.emptyError(len(rates))
		}

		ids := make([]int, len(unassigned))
		for i, index := range unassigned {
			ids[i] = index + 1
		}
		hubs := degrees.Hubs(ids, count, seed)
		for _, id := range hubs {
			rates[id-1] = class.rate
		}
		unassigned = slices.DeleteFunc(unassigned, func(index int) bool {
			_, isHub := slices.BinarySearch(hubs, index+1)
			return isHub
		})
	}
	return unassigned, nil
}

// assignListed sets the rates of the nodes that a class lists. It gives all other nodes the rate u.rest, and returns
// their indexes.
func (u UploadClasses) assignListed(rates []int64) (unlisted []int, err error) {
	isListed := make([]bool, len(rates))
	for _, class := range u.classes {
		if !class.isListed() {
			continue
		}
		ids, err := fault.ParseIDs(class.nodes, len(rates))
		if err != nil {
			return nil, err
		}

		for _, id := range ids {
			if isListed[id-1] {
				return nil, fmt.Errorf("node %d is in two classes", id)
			}
			rates[id-1] = class.rate
			isListed[id-1] = true
		}
	}

	for i := range rates {
		if !isListed[i] {
			rates[i] = u.rest
			unlisted = append(unlisted, i)
		}
	}
	return unlisted, nil
}
