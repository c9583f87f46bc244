package graphfile

import (
	"html"
	"strings"
	"sync"

	"gossip/internal/base/lazyre"
)

// ownID marks the place of the escape \N in a label, until setNodeAttributes inserts the ID of the node.
const ownID = "\x00"

// stringEscapes resolves the escapes that apply to every string, including IDs. labelEscapes resolves the escapes that
// apply only when a string is displayed as a label.
var (
	stringEscapes = sync.OnceValue(func() *strings.Replacer {
		// A doubled backslash is replaced by itself, so that its second half does not begin another escape.
		return strings.NewReplacer(`\"`, `"`, `\\`, `\\`, "\\\n", "")
	})
	labelEscapes = sync.OnceValue(func() *strings.Replacer {
		return strings.NewReplacer(`\\`, `\`, `\n`, " ", `\l`, " ", `\r`, " ", `\N`, ownID)
	})
	htmlTag = lazyre.New(`<[^>]*>`)
)

// accept moves past the next token if that token is the given punctuation sign, and reports whether it did.
func (p *dotParser) accept(sign byte) bool {
	if p.ahead.kind != sign {
		return false
	}
	p.next()
	return true
}

// next returns the token in p.ahead, and scans the following token into p.ahead. Both edge operators, -- and ->, have
// the kind '-'.
func (p *dotParser) next() (current token) {
	current = p.ahead
	p.skipBlanks()

	switch c := p.peek(0); {
	case c == endOfText:
		p.ahead = token{}
	case p.atEdgeOperator():
		p.take()
		second := p.take()
		p.ahead = token{'-', "-" + string(rune(second))}
	case c == '"':
		p.ahead = token{stringToken, p.quoted()}
	case c == '<':
		p.ahead = token{markupToken, p.markup()}
	case isDOTLetter(c):
		word := p.takeWhile(func(c int) bool { return isDOTLetter(c) && !p.atEdgeOperator() })
		p.ahead = token{wordToken, word}
	default:
		p.take()
		p.ahead = token{byte(c), string(rune(c))}
	}
	return current
}

func (p *dotParser) atEdgeOperator() bool {
	return p.peek(0) == '-' && (p.peek(1) == '-' || p.peek(1) == '>')
}

// isDOTLetter reports whether a byte can be part of a word without quotes.
func isDOTLetter(c int) bool {
	isLetter := ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || c >= 0x80
	isDigit := '0' <= c && c <= '9'
	return isLetter || isDigit || c == '_' || c == '.' || c == '-'
}

// quoted reads a string in double quotes, or several such strings that are joined by plus signs.
func (p *dotParser) quoted() string {
	var text strings.Builder
	for p.peek(0) == '"' {
		isEscaped := false // a backslash escapes the byte c
		raw := p.takeEnclosed(func(c int) bool {
			if isEscaped {
				isEscaped = false
				return true
			}
			isEscaped = c == '\\'
			return c != '"'
		})
		text.WriteString(stringEscapes().Replace(raw))

		p.skipBlanks()
		if p.peek(0) != '+' {
			break
		}
		p.take()
		p.skipBlanks()
	}
	return text.String()
}

// markup reads a string in angle brackets, which may contain nested pairs of angle brackets.
func (p *dotParser) markup() string {
	depth := 1
	return p.takeEnclosed(func(c int) bool {
		switch c {
		case '<':
			depth++
		case '>':
			depth--
		}
		return depth > 0
	})
}

// asDisplayed returns a string as Graphviz displays it in a label. The escape \N becomes ownID, for the caller to
// replace.
func asDisplayed(t token) string {
	if t.kind == markupToken {
		withoutTags := htmlTag().ReplaceAllString(t.text, " ")
		words := strings.Fields(html.UnescapeString(withoutTags))
		return strings.Join(words, " ")
	}
	return labelEscapes().Replace(t.text)
}
