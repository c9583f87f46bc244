package fault

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// LossHint gives the form of a fault that loses packets.
const LossHint = "to lose packets between some nodes, write 'cut 1..4 -> rest by 20% from 1s to 4s'"

// formHint returns a hint for a word such as "flapping", which is not a kind of fault, but describes a particular use
// of one. The hint shows such faults in full. For any other word, formHint returns "".
func formHint(word string) string {
	switch word {
	case "loss", "lose", "lossy", "lost", "packet", "packetloss", "packet-loss":
		return LossHint
	case "delay", "latency", "jitter":
		return "the flag --latency delays all packets; for some nodes, write 'lag 7 by 2s' or 'slow 7 by 10'"
	case "udp", "firewall":
		return "to block UDP, write 'cut 7 <-> rest on udp'"
	case "stall", "stalls", "gc":
		return "for nodes that stop, write 'pause 3 nodes for 12s every 40s'; for a slow one, 'lag 7 by 2s'"
	case "flap", "flaps", "flapping", "flaky":
		return "repeat a fault: 'pause 7 for 12s every 40s' for a node, " +
			"'cut 7 <-> rest for 12s every 40s' for its links"
	}
	return ""
}

// meantKind returns the kind that a word stands for: as its name, as a synonym, as the beginning of its name, or with
// a typo. A shorter name allows fewer typos, because any two short words are a few edits apart.
func meantKind(word string) (Kind, bool) {
	const shortestGuess = 4 // letters
	kinds := sharedKinds()
	for _, k := range kinds {
		if k.Name == word || slices.Contains(k.aliases, word) {
			return k, true
		}
	}
	if len(word) < shortestGuess || formHint(word) != "" {
		return Kind{}, false
	}

	for _, k := range kinds {
		allowedTypos := (len(k.Name) - 1) / shortestGuess
		hasTypo := text.EditDistance(word, k.Name) <= allowedTypos || sortedLetters(word) == sortedLetters(k.Name)
		if hasTypo || strings.HasPrefix(k.Name, word) || strings.HasPrefix(word, k.Name) {
			return k, true
		}
	}
	return Kind{}, false
}

func sortedLetters(word string) string { return string(slices.Sorted(slices.Values([]rune(word)))) }

// unknownKindHint returns the hint for a word that is not a kind of fault.
func unknownKindHint(word string) string {
	if hint := formHint(word); hint != "" {
		return hint
	}
	if kind, ok := meantKind(word); ok {
		return fmt.Sprintf("did you mean %q? write %s", kind.Name, kind.Synopsis)
	}

	var names []string
	for _, k := range sharedKinds() {
		names = append(names, k.Name)
	}
	return "the kinds of fault are " + strings.Join(names, ", ")
}

// explain returns the error of the parser with the text of the fault. If Suggest has a correction that suits the clock,
// the hint ends with it.
func explain(err error, typed string, clock Clock) error {
	explained := problem.Wrap(problem.AsUsage(err), "fault %q", typed)

	corrected, ok := Suggest(typed)
	if !ok || corrected == typed {
		return explained
	}
	if _, err := parse(corrected, Fault{clock: clock}); err != nil {
		return explained
	}
	return explained.WithHint(strings.TrimSpace(explained.Hint + "\ntry '" + corrected + "'"))
}
