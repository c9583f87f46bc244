package graphfile

import (
	"html"
	"strings"
	"sync"

	"gossip/internal/base/lazyre"
)

// ownID stands for \N, the ID of a node within its label.
const ownID = "\x00"

// A string has only the escapes of stringEscapes. The others count in labels, but not when IDs are compared.
var (
	stringEscapes = sync.OnceValue(func() *strings.Replacer {
		return strings.NewReplacer(`\"`, `"`, `\\`, `\\`, "\\\n", "")
	})
	labelEscapes = sync.OnceValue(func() *strings.Replacer {
		return strings.NewReplacer(`\\`, `\`, `\n`, " ", `\l`, " ", `\r`, " ", `\N`, ownID)
	})
	htmlTag = lazyre.New(`<[^>]*>`)
)

// accept moves past the next token if it is the given sign.
func (p *dotParser) accept(sign byte) bool {
	if p.ahead.kind != sign {
		return false
	}
	p.next()
	return true
}

// next returns the token ahead, and scans the one after it. Both edge operators have the kind '-'.
func (p *dotParser) next() (current token) {
	current = p.ahead
	p.skipBlanks()
	switch c := p.peek(0); {
	case c == endOfText:
		p.ahead = token{}
	case p.atEdgeOperator():
		p.take()
		p.ahead = token{'-', "-" + string(rune(p.take()))}
	case c == '"':
		p.ahead = token{stringToken, p.quoted()}
	case c == '<':
		p.ahead = token{markupToken, p.markup()}
	case isDOTLetter(c):
		word := p.takeWhile(func(c int) bool { return isDOTLetter(c) && !p.atEdgeOperator() })
		p.ahead = token{wordToken, word}
	default:
		p.ahead = token{byte(p.take()), string(rune(c))}
	}
	return current
}

func (p *dotParser) atEdgeOperator() bool {
	return p.peek(0) == '-' && (p.peek(1) == '-' || p.peek(1) == '>')
}

func isDOTLetter(c int) bool {
	return c >= 0x80 || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' ||
		c == '_' || c == '.' || c == '-'
}

// quoted reads strings in double quotes that plus signs join.
func (p *dotParser) quoted() string {
	var text strings.Builder
	for p.peek(0) == '"' {
		escaped := false
		raw := p.takeEnclosed(func(c int) bool {
			belongs := escaped || c != '"'
			escaped = !escaped && c == '\\'
			return belongs
		})
		text.WriteString(stringEscapes().Replace(raw))
		if p.skipBlanks(); p.peek(0) != '+' {
			break
		}
		p.take()
		p.skipBlanks()
	}
	return text.String()
}

// markup reads a string in angle brackets.
func (p *dotParser) markup() string {
	open := 1
	return p.takeEnclosed(func(c int) bool {
		switch c {
		case '<':
			open++
		case '>':
			open--
		}
		return open > 0
	})
}

// shown returns a string as Graphviz displays it in a label. The ID of the node is left as ownID.
func shown(t token) string {
	if t.kind == markupToken {
		return strings.Join(strings.Fields(html.UnescapeString(htmlTag().ReplaceAllString(t.text, " "))), " ")
	}
	return labelEscapes().Replace(t.text)
}
