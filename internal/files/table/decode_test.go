package table

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"golang.org/x/text/encoding/charmap"
)

func TestWindows1252(t *testing.T) {
	for b := range 256 {
		assert.Equal(t, charmap.Windows1252.DecodeByte(byte(b)), fromWindows1252(byte(b)), b)
	}
}
