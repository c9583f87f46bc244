package text

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTable(t *testing.T) {
	var b strings.Builder
	var tab Table
	tab.Row("NODE", "STATE")
	tab.Row("\x1b[38;5;12mé1\x1b[0m", "ok")
	require.NoError(t, tab.Write(&b))
	assert.Equal(t, "NODE  STATE\n\x1b[38;5;12mé1\x1b[0m    ok\n", b.String())
}

func TestTableFoldsTheLastCell(t *testing.T) {
	var b strings.Builder
	var tab Table
	tab.Row("fixed", strings.Repeat("word"+NoBreak+"1, ", 12)+"end")
	tab.Row("model", "short")
	require.NoError(t, tab.Write(&b))
	assert.Equal(t, `fixed  word 1, word 1, word 1, word 1, word 1, word 1, word 1, word 1, word 1,
       word 1, word 1, word 1, end
model  short
`, b.String())
}

func TestTableWithKeysGoesOnBelow(t *testing.T) {
	var b strings.Builder
	tab := Table{Keys: 1}
	wide := strings.Repeat("x", 30)
	tab.Row("K", "A", "B", "C")
	tab.Row("1", wide, wide, wide)
	tab.Row("2", "a", "b", "c")
	require.NoError(t, tab.Write(&b))
	gap := strings.Repeat(" ", 31)
	assert.Equal(t, "K  A"+gap+"B\n1  "+wide+"  "+wide+"\n2  a"+gap+"b\n\nK  C\n1  "+wide+"\n2  c\n", b.String())
}
