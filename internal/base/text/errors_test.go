package text

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestErrorsWrapExceptWhatIsCopied(t *testing.T) {
	const hint = "stop the network, or don't use the node's 'crash 1 at 2s'\n" +
		"write 'it'\\''s a, or  b, or c, or even d' instead\n" +
		"  an indented line stays as it is"

	var b strings.Builder
	WriteError(&b, "this network is already running, with 16 nodes\nthe end of a log is quoted as it is", hint, 30)
	assert.Equal(t, `error: this network is already
       running, with 16 nodes
  the end of a log is quoted as it is
hint: stop the network, or
      don't use the node's
      'crash 1 at 2s'
hint: write
      'it'\''s a, or  b, or c, or even d'
      instead
hint:   an indented line stays as it is
`, b.String())

	b.Reset()
	WriteError(&b, "failed", hint, NoWrap)
	assert.Equal(t, 4, strings.Count(b.String(), "\n"))
}

func TestIsTypo(t *testing.T) {
	for word, name := range map[string]string{"rumer": "rumor", "sned": "send", "protcl-x": "protocol-x"} {
		assert.True(t, IsTypo(word, name), word)
	}
	for word, name := range map[string]string{"churn": "chart", "port": "plot", "force": "forget", "up": "ui"} {
		assert.False(t, IsTypo(word, name), word)
	}
}
