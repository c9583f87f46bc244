package text

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestShellWord(t *testing.T) {
	for word, want := range map[string]string{
		"./node.py": "./node.py", "": "''", "a b": "'a b'", "`id`": "'`id`'", "it's": `'it'\''s'`,
	} {
		assert.Equal(t, want, ShellWord(word))
	}
}
