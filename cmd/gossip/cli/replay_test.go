package cli

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestReplayOnATerminal: there it is the page, unless text is asked for, or nothing to be seen on the page.
func TestReplayOnATerminal(t *testing.T) {
	t.Parallel()
	record := func(protocol string) (file string) {
		file = filepath.Join(t.TempDir(), "run.jsonl")
		code, _, stderr := execute(t, "simulate", "-n", "8", "--protocol", protocol, "--seed", "1", "--trace", file)
		require.Equal(t, exitDone, code, stderr)
		return file
	}
	messages, mean := record("flood"), record("averaging")
	for name, tt := range map[string]struct {
		code int
		args []string
	}{
		"the page":       {exitFailed, []string{messages}},
		"plain":          {exitDone, []string{messages, "--plain"}},
		"a part":         {exitDone, []string{messages, "--until", "1s"}},
		"JSON":           {exitDone, []string{messages, "-o", "json"}},
		"without spread": {exitDone, []string{mean}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStreams(nil)
			s.outTerminal, s.out = true, bufio.NewWriter(refuseAddress{s.stdout})
			args := append([]string{"replay", "--no-color", "--state-dir", t.TempDir()}, tt.args...)
			assert.Equal(t, tt.code, runProgram(args, s.streams), s.stderr)
			assert.Equal(t, tt.code == exitDone, s.stdout.Len() > 0)
			assert.Equal(t, tt.code != exitDone, strings.Contains(s.stderr.String(), errPageOpens.Error()))
		})
	}
}

var errPageOpens = errors.New("the page opens")

// refuseAddress fails when the address of the page is printed, so that the command ends instead of serving.
type refuseAddress struct{ io.Writer }

func (w refuseAddress) Write(b []byte) (int, error) {
	if bytes.HasPrefix(b, []byte("The web UI is at")) {
		return 0, errPageOpens
	}
	return w.Writer.Write(b)
}
