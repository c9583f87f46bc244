package reproduce

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRowsAreCompressedOneByOne(t *testing.T) {
	// DEFLATE makes 17 bytes of these 11. Compressed together, the rows would shrink.
	assert.InDelta(t, 17.0/11, deflateRows([]byte(strings.Repeat("Hello World\r\n", 100))), 1e-9)
}
