package load

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

func pairsIn(input string) (pairs []string, _ error) {
	err := readPairs(iotest.HalfReader(strings.NewReader(input)), func(_ int, w crdt.Write) error {
		pairs = append(pairs, w.Key+"="+w.Value)
		return nil
	})
	return pairs, err
}

func TestPairsAsEditorsSaveThem(t *testing.T) {
	t.Parallel()
	for name, input := range map[string]string{
		"plain":        "a 1\nb é 2\n",
		"no last end":  "a 1\nb é 2",
		"CR LF":        "a 1\r\nb é 2\r\n",
		"CR":           "a 1\rb é 2\r",
		"tabs":         "a\t1\nb\té 2\n",
		"blank lines":  "\na 1\n \t \nb é 2\n\n",
		"marks":        "\ufeffa 1\n\ufeffb é 2\n",
		"UTF-16":       "\xff\xfea\x00 \x001\x00\r\x00\n\x00b\x00 \x00\xe9\x00 \x002\x00",
		"UTF-16, also": "\xfe\xff\x00a\x00 \x001\x00\n\x00b\x00 \x00\xe9\x00 \x002",
	} {
		pairs, err := pairsIn(input)
		require.NoError(t, err, name)
		assert.Equal(t, []string{"a=1", "b=é 2"}, pairs, name)
	}
	pairs, err := pairsIn("a  1\t\r2 \nb \n")
	require.NoError(t, err)
	assert.Equal(t, []string{"a= 1\t\r2 ", "b="}, pairs, "a value is kept exactly")
	pairs, err = pairsIn(strings.Repeat("key "+strings.Repeat("x", 1000)+"\r", 200))
	require.NoError(t, err)
	assert.Len(t, pairs, 200)
}

func TestBadPairs(t *testing.T) {
	t.Parallel()
	for input, want := range map[string]string{
		"a 1\n\nk " + strings.Repeat("x", 2<<20): "line 3 is too long: it has more than 128 KiB",
		"k " + strings.Repeat("x", 2<<20):        "line 1 is too long: it has more than 128 KiB",
		"k " + strings.Repeat("x", 70_000):       "line 1: the value has 70000 bytes, the limit is 65536 (64 KiB)",
		"a\u00a01":                               "line 1 has no space after its key, only a no-break space (U+00A0)",
		"a 1\nb \xe9\n":                          "line 2: keys and values must be UTF-8",
	} {
		_, err := pairsIn(input)
		assert.EqualError(t, err, want)
		assert.ErrorIs(t, err, problem.Invalid)
		assert.Equal(t, pairHint, problem.HintOf(err))
	}
}

// writeTo writes 30 values of 60 kB, on every other line, to a node that fails at its second batch.
func writeTo(t *testing.T, failure error) error {
	batches := 0
	send := func(writes []crdt.Write) (wire.WriteReply, error) {
		if batches++; batches > 1 {
			return wire.WriteReply{}, failure
		}
		assert.Len(t, writes, 21)
		return wire.WriteReply{Writes: len(writes)}, nil
	}
	input := strings.NewReader(strings.Repeat("k "+strings.Repeat("x", 60_000)+"\n\n", 30))
	w := batchWriter{send: send, progress: func(applied int) { assert.Equal(t, 21, applied) }}
	return w.writeAll(input)
}

func TestAFailedSetSaysWhereToContinue(t *testing.T) {
	t.Parallel()
	err := writeTo(t, &client.RemoteError{Write: &wire.RefusedWrite{Reason: errors.New("full"), Applied: 4}})
	assert.Equal(t, &problem.Error{Kind: problem.Failed, Text: "line 51: full; 25 writes were applied",
		Hint: "to continue at line 51, pipe tail -n +51 FILE into the same command"}, err)

	const unknown = "; 21 writes were applied, and up to 9 more may have been"
	err = writeTo(t, context.DeadlineExceeded)
	assert.Equal(t, &problem.Error{Kind: problem.TimedOut, Text: "context deadline exceeded" + unknown,
		Hint: "to continue at line 43, pipe tail -n +43 FILE into the same command"}, err)
	assert.EqualError(t, writeTo(t, context.Canceled), "interrupted"+unknown)
}

func TestBatchesGrowOnSlowLinksOnly(t *testing.T) {
	t.Parallel()
	assert.Equal(t, minBatch, nextBatchSize(minBatch, 50*time.Millisecond))
	assert.Equal(t, 2*minBatch, nextBatchSize(minBatch, 1750*time.Millisecond))
	assert.Equal(t, maxBatch, nextBatchSize(maxBatch, time.Second))
	assert.Equal(t, maxBatch/2, nextBatchSize(maxBatch, 7*time.Second))
	assert.Equal(t, minBatch, nextBatchSize(minBatch, 5*time.Second))
}
