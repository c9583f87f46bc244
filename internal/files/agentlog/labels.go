package agentlog

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
)

// A labeler derives the name of a writer from its source.
type labeler struct {
	names    *nameTable
	members  map[memberKey]nameID // ambiguous if several members have a key
	families map[wordKey]int      // the number of families that have a word
	guesses  map[wordKey]nameID   // the guessed name of each family

	familyCount int
}

// A memberKey is the name of a member in lower case, or the part of it before a dot or a random suffix.
type memberKey struct {
	software software
	name     string
	isShort  bool
}

type wordKey struct {
	software software
	word     string
}

const ambiguous nameID = -1

func (r *reader) newLabeler(stretches []stretch) *labeler {
	l := &labeler{r.names, map[memberKey]nameID{}, map[wordKey]int{}, map[wordKey]nameID{}, 0}

	type member struct {
		software software
		mention
	}
	hasMember, hasFamily := map[member]bool{}, map[wordKey]bool{}
	for _, s := range stretches {
		software := s.software()
		for _, g := range s.segments {
			for _, m := range append([]mention{{name: g.own, isWAN: g.ownIsWAN}}, g.mentions...) {
				key := member{software, mention{name: m.name, isWAN: m.isWAN}}
				if !hasMember[key] {
					hasMember[key] = true
					l.addMember(software, r.nodeOf(g, m.name, m.isWAN))
				}
			}
		}

		if family := s.family(); !hasFamily[family] {
			hasFamily[family] = true
			for _, word := range s.source.words {
				l.families[wordKey{software, word}]++
			}
		}
	}
	l.familyCount = len(hasFamily)
	return l
}

func (l *labeler) addMember(software software, member nameID) {
	add := func(key memberKey) {
		if other := l.members[key]; other == 0 || other == member {
			l.members[key] = member
		} else {
			l.members[key] = ambiguous
		}
	}

	name := strings.ToLower(l.names.texts[member])
	add(memberKey{software, name, false})
	add(memberKey{software, withoutSwarmSuffix(name), true})
	for base, label := cutLastLabel(name); label != ""; base, label = cutLastLabel(base) {
		add(memberKey{software, base, true})
	}
}

// wordsOf returns the words of a source that no other family has. So a folder counts only if it has one log.
func (l *labeler) wordsOf(s stretch) []string {
	var words []string
	for _, word := range s.source.words {
		if l.families[wordKey{s.software(), word}] == 1 {
			words = append(words, word)
		}
	}
	return words
}

// match returns the member that the source of a stretch stands for, or 0.
func (l *labeler) match(s stretch) nameID {
	// The first word counts even if others have it, because each day may have a folder with a file for each agent.
	words := append(l.wordsOf(s), s.source.words[:min(1, len(s.source.words))]...)
	for _, word := range words {
		for _, name := range spellings(strings.ToLower(word), s.source.hasPrefix) {
			if member := l.memberOf(s.software(), name); member > 0 {
				return member
			}
		}
	}
	return 0
}

// spellings returns a word, and what remains of it without what tools add to the name of a host: "consul-web1" and
// "web1-consul", and in a prefix "project_web1_1" and "web1-1" of Compose.
func spellings(word string, isPrefix bool) []string {
	names := []string{word, withoutDskitSuffix(word)}
	if i := strings.LastIndexFunc(word, isPunctuation); i > 0 && isCommon(word[i+1:]) {
		names = append(names, word[:i])
	}
	if i := strings.IndexFunc(word, isPunctuation); i > 0 && isCommon(word[:i]) {
		names = append(names, word[i+1:])
	}
	if !isPrefix {
		return names
	}

	if parts := strings.Split(word, "_"); len(parts) > 1 && parts[len(parts)-1] == "1" {
		names = append(names, parts[len(parts)-2])
	}
	if service, ok := strings.CutSuffix(word, "-1"); ok {
		names = append(names, service)
	}
	return names
}

// memberOf returns the member that has a name, perhaps with or without a domain. It returns 0 or ambiguous otherwise.
func (l *labeler) memberOf(software software, name string) nameID {
	if member := l.members[memberKey{software, name, false}]; member != 0 {
		return member
	}
	if member := l.members[memberKey{software, name, true}]; member != 0 {
		return member
	}

	host, _, _ := strings.Cut(name, ".")
	if software == nomad { // its members have a region in place of a domain
		return l.members[memberKey{software, host, true}]
	}
	return l.members[memberKey{software, host, false}]
}

// namesOf returns the words of a source that may be the name of its writer, the most likely first.
func (l *labeler) namesOf(s stretch) []string {
	words := l.wordsOf(s)
	if l.familyCount > 1 || s.source.hasPrefix {
		return words
	}

	// The folder of a single file may be any folder, such as the user's home.
	base := filepath.Base(s.source.file)
	return slices.DeleteFunc(words, func(word string) bool { return !strings.HasPrefix(base, word) })
}

// guess returns a name for the writer of a stretch that no line confirms. It differs from those of all members.
func (l *labeler) guess(s stretch) nameID {
	if name, ok := l.guesses[s.family()]; ok {
		return name
	}

	candidates := append(l.namesOf(s), filepath.Base(s.source.file), s.source.file, s.source.family)
	isFree := func(name string) bool { return l.members[memberKey{s.software(), strings.ToLower(name), false}] == 0 }
	name := fmt.Sprint("log ", len(l.guesses)+1)
	if i := slices.IndexFunc(candidates, isFree); i >= 0 {
		name = candidates[i]
	}

	id := l.names.id(name)
	l.guesses[s.family()] = id
	l.addMember(s.software(), id)
	return id
}
