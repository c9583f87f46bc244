package study

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
)

// TestReplayOnATerminal: there it is the page, unless text is asked for, or nothing to be seen on the page.
func TestReplayOnATerminal(t *testing.T) {
	t.Parallel()
	record := func(protocol string) (file string) {
		file = filepath.Join(t.TempDir(), "run.jsonl")
		code, _, stderr := clitest.Execute(t, "simulate", "-n", "8", "--protocol", protocol, "--seed", "1",
			"--trace", file)
		require.Equal(t, exit.Done, code, stderr)
		return file
	}
	messages, mean := record("flood"), record("averaging")
	for name, tt := range map[string]struct {
		err  error
		args []string
	}{
		"the page":       {errPageOpens, []string{messages}},
		"plain":          {nil, []string{messages, "--plain"}},
		"a part":         {nil, []string{messages, "--until", "1s"}},
		"JSON":           {nil, []string{messages, "-o", "json"}},
		"without spread": {nil, []string{mean}},
	} {
		t.Run(name, func(t *testing.T) {
			s := clitest.NewStreams(nil)
			s.OutTerminal, s.Out = true, bufio.NewWriter(refuseAddress{s.Stdout})
			args := append([]string{"replay", "--no-color", "--state-dir", t.TempDir()}, tt.args...)
			err := clitest.Run(t.Context(), s, NewReplay, args...)
			assert.ErrorIs(t, err, tt.err)
			assert.Equal(t, tt.err == nil, s.Stdout.Len() > 0)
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
