package maelstrom

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/test/testenv"
)

func TestLongLineIsRefusedWithItsNumber(t *testing.T) {
	testenv.Long(t)
	err := readLines(t.Context(), strings.NewReader("{}\n"+strings.Repeat("x", maxLine)), make(chan []byte, 1))
	assert.EqualError(t, err, "line 2 is too long: a message must be one line of at most 64 MiB")
}
