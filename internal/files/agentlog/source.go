package agentlog

import (
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"gossip/internal/files/textfile"
)

// A source says where the lines of a stream come from, which may tell their writer.
type source struct {
	file      string // the path, or stdinName
	hasPrefix bool   // the lines have a prefix or a host

	// words may be the name of the writer, the most likely first: hosts, pods, the file, and its folders.
	words []string

	// software is the product that a word names, as in consul.log, or noSoftware.
	software software

	// family is the same for the rotated files of a log.
	family string
}

// stdinName is the name of standard input in notes, and of the agent whose lines it has.
const stdinName = "stdin"

// commonWords are in the names of files, folders and programs, and are not the name of a host.
var commonWords = []string{
	"consul", "nomad", "serf", "loki", "mimir", "alertmanager", "memberlist", "agent", "docker", "dockerd",
	"log", "logs", "syslog", "messages", "journal", "daemon", "current", "previous", "stdout", "stderr", "output",
	"var", "tmp", "opt", "pod", "pods", "containers", "localhost",
}

var softwareByName = map[string]software{"consul": consul, "nomad": nomad, "serf": serfAgent, "dockerd": swarm}

// newSource returns the source of the lines of a file that have an origin, whose words are given.
func newSource(file string, origin []string) source {
	var all []string
	for _, word := range origin {
		all = append(all, wordsOfPath(word)...)
	}

	direct := len(all) + 1 // the words of the origin, and the name of the file

	hasName := file != stdinName && !strings.HasPrefix(file, "/dev/") && !strings.HasPrefix(file, "/proc/")
	if hasName {
		all = append(all, wordsOfPath(filepath.ToSlash(file))...)
	}

	s := source{file: file, hasPrefix: len(origin) > 0, family: strings.Join(all, "/")}
	if !hasName {
		s.family += "/" + file
	}
	for _, word := range all[:min(direct, len(all))] {
		s.software = max(s.software, softwareByName[word])
	}
	s.words = slices.DeleteFunc(all, isCommon)
	return s
}

func isCommon(word string) bool { return slices.Contains(commonWords, strings.ToLower(word)) }

// wordsOfOrigin splits an origin, and drops what may differ between the lines of an agent: line numbers, times,
// weekdays and levels.
func wordsOfOrigin(origin string) []string {
	isDelimiter := func(r rune) bool { return r <= ' ' || strings.ContainsRune(`:|[]{}()<>"',@`, r) }

	var words []string
	for word := range strings.FieldsFuncSeq(origin, isDelimiter) {
		word = word[strings.IndexByte(word, '=')+1:] // of a label, only the value counts
		isName := strings.ContainsFunc(word, unicode.IsLetter) || strings.Count(word, ".") == 3
		isWeekday := len(word) == 3 && strings.Contains("Mon Tue Wed Thu Fri Sat Sun", word)
		if isName && !isWeekday && levelOf(word) == noLevel {
			words = append(words, strings.TrimSuffix(word, "-"))
		}
	}
	return words
}

// wordsOfPath returns the elements of a path from the last to the first, without the endings of a log file.
func wordsOfPath(path string) []string {
	elements := strings.Split(strings.ReplaceAll(path, `\`, "/"), "/")
	if len(elements) == 3 && elements[0] == "pod" { // kubectl's pod/NAME/CONTAINER
		return elements[1:2]
	}
	for _, element := range elements {
		if pod, ok := podOf(element); ok {
			return []string{pod}
		}
	}

	slices.Reverse(elements)
	elements[0] = withoutEndings(elements[0])
	return slices.DeleteFunc(elements, func(e string) bool { return strings.Trim(e, ".") == "" })
}

// podOf returns the pod in the names of a kubelet: NAMESPACE_POD_UID and POD_NAMESPACE_CONTAINER-ID.log.
func podOf(name string) (pod string, ok bool) {
	const uidLength, idLength = 36, 64
	parts := strings.Split(name, "_")
	switch {
	case len(parts) != 3:
		return "", false
	case len(parts[2]) == uidLength && strings.Count(parts[2], "-") == 4:
		return parts[1], true
	}
	return parts[0], len(parts[2]) > idLength
}

// withoutEndings removes the extensions of a file name, and the marks of rotation: consul.log.2.gz,
// consul.log-20240305, consul-1600000000.log, consul-2024-03-05T16-10-29.193.log and syslog.1.
func withoutEndings(name string) string {
	name = strings.TrimSuffix(name, textfile.GzipSuffix)
	for _, extension := range []string{".log", ".txt", ".jsonl", ".ndjson", ".json", ".out", ".err"} {
		start := strings.LastIndex(name, extension)
		if start <= 0 {
			continue
		}

		rest := name[start+len(extension):]
		if rest == "" || isPunctuation(rune(rest[0])) {
			name = name[:start]
		}
	}

	for i := 1; i < len(name)-1; i++ {
		isCounted := name[i] == '.' && isCommon(name[:i]) && number(name[i+1:]) >= 0
		isDated := isPunctuation(rune(name[i])) && isTimeOfRotation(name[i+1:])
		if isCounted || isDated {
			return name[:i]
		}
	}
	return name
}

// isPunctuation reports whether a character separates the parts of a name.
func isPunctuation(r rune) bool { return r == '-' || r == '_' || r == '.' }

// isTimeOfRotation reports whether text is a date, or a time since the Unix epoch.
func isTimeOfRotation(text string) bool {
	if len(text) < len("20240305") || strings.Trim(text, "0123456789-_.TZ") != "" {
		return false
	}

	isUnixTime := len(text) >= 10 && text[0] == '1' && number(text[:10]) >= 0
	hasDashes := text[4] == '-' && text[7] == '-'
	isDate := strings.HasPrefix(text, "20") && (hasDashes || number(text[:8]) >= 0)
	return isUnixTime || isDate
}
