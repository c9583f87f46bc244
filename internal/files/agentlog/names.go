package agentlog

import "strings"

// A nameID stands for a name in the logs. 0 is the empty name.
type nameID = int32

// A nameTable gives each distinct name a number.
type nameTable struct {
	ids   map[string]nameID
	texts []string
}

func newNameTable() *nameTable {
	return &nameTable{ids: map[string]nameID{"": 0}, texts: []string{""}}
}

func (t *nameTable) id(name string) nameID {
	id, ok := t.ids[name]
	if !ok {
		name = strings.Clone(name) // without the rest of its line
		id = nameID(len(t.texts))
		t.ids[name] = id
		t.texts = append(t.texts, name)
	}
	return id
}

func (t *nameTable) has(name string) bool { return t.ids[name] != 0 }

// cutLastLabel splits a name such as "web-1.dc1" at its last dot. The label is empty if the name has no dot.
func cutLastLabel(name string) (base, label string) {
	dot := strings.LastIndexByte(name, '.')
	if dot <= 0 {
		return name, ""
	}
	return name[:dot], name[dot+1:]
}

// withoutDskitSuffix removes the eight hex digits that dskit adds to a name at each start.
func withoutDskitSuffix(name string) string { return withoutHexSuffix(name, 8) }

// withoutSwarmSuffix removes the twelve hex digits that older versions of Docker add to the name of a host.
func withoutSwarmSuffix(name string) string { return withoutHexSuffix(name, 12) }

func withoutHexSuffix(name string, digits int) string {
	dash := len(name) - digits - len("-")
	if dash < 1 || name[dash] != '-' || strings.Trim(name[dash+1:], "0123456789abcdef") != "" {
		return name
	}
	return name[:dash]
}

// cutSwarmID splits "HOST(ID" and "HOST will use memberlist nodeID:ID". Newer versions of Docker use the ID alone as
// the name of a member.
func cutSwarmID(text string) (host, id string) {
	end := strings.IndexAny(text, "( ")
	if end < 1 {
		return "", ""
	}
	return text[:end], text[strings.LastIndexAny(text, "(:")+1:]
}
