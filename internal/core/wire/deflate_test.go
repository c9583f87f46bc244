package wire

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// frameOf returns a frame without its newline, whose declared size may be false.
func frameOf(c *Compressor, size int, lines string) string {
	return fmt.Sprintf("%s%d|%s", framePrefix, size, appendData(nil, c.Deflate([]byte(lines))))
}

func TestAFrameIsOneLineAndNeverLonger(t *testing.T) {
	var c Compressor
	random := rand.New(rand.NewPCG(1, 2))
	frames := 0
	for _, size := range []int{1, MinBatch - 1, MinBatch, 200, 5000, MaxBatch} {
		for _, symbols := range []int{1, 16, 256} {
			lines := make([]byte, size)
			for i := range lines {
				lines[i] = byte(random.IntN(symbols))
			}
			lines[size-1] = '\n'
			sent := c.Shorten(lines)
			if !IsFrame(sent) {
				assert.Equal(t, lines, sent)
				continue
			}
			frames++
			require.Less(t, len(sent), size)
			require.Equal(t, len(sent)-1, bytes.IndexByte(sent, '\n'))
			unpacked, err := Unpack(sent[:len(sent)-1], size-1)
			require.NoError(t, err)
			assert.Equal(t, lines, unpacked)
			_, err = Unpack(sent[:len(sent)-1], size-2)
			assert.ErrorContains(t, err, "exceeds the limit")
		}
	}
	assert.Equal(t, 7, frames)
}

func TestInvalidFrames(t *testing.T) {
	const limit = 1 << 20
	c := new(Compressor)
	whole := func(lines string) string { return frameOf(c, len(lines), lines) }
	valid := whole("/POKE:\n")
	for frame, want := range map[string]string{
		"/DEFLATE:":                        "expected <unpacked size>|<data>",
		"/DEFLATE:|x":                      "expected",
		"/DEFLATE:0|x":                     "expected",
		"/DEFLATE:-1|x":                    "expected",
		"/DEFLATE:99999999999999999999|x":  "expected",
		"/DEFLATE:9999999999|x":            "exceeds the limit",
		"/DEFLATE:1000000|x":               "cannot unpack to",
		"/DEFLATE:7|\xff\xff":              "damaged",
		`/DEFLATE:7|\x`:                    "backslash",
		`/DEFLATE:7|\`:                     "backslash",
		valid + "x":                        "bytes follow",
		frameOf(c, 8, "/POKE:\n"):          "ends before the declared 8 bytes",
		frameOf(c, 6, "/POKE:\n"):          "more than the declared 6 bytes",
		whole("/POKE:"):                    "no newline",
		whole(valid + "\n"):                "nested",
		whole("/POKE:\n" + valid + "\n"):   "nested",
		whole(strings.Repeat("\n", 65537)): "several lines",
	} {
		lines, err := Unpack([]byte(frame), limit)
		assert.ErrorContains(t, err, want, "%.40q", frame)
		assert.Nil(t, lines)
	}
	for end := range len(valid) {
		_, err := Unpack([]byte(valid[:end]), limit)
		assert.Error(t, err, "cut at %d", end)
	}
}

func FuzzUnpack(f *testing.F) {
	f.Add([]byte(frameOf(new(Compressor), 14, "/POKE:\n/POKE:\n")))
	f.Fuzz(func(t *testing.T, frame []byte) {
		const limit = 1000
		if lines, err := Unpack(frame, limit); err == nil {
			assert.LessOrEqual(t, cap(lines), limit+1)
			assert.True(t, bytes.HasSuffix(lines, []byte("\n")))
		}
	})
}
