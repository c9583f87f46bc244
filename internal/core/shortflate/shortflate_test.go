package shortflate

import (
	"bytes"
	"compress/flate"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// line returns a relay whose text has some length, and characters from an alphabet of some size.
func line(random *rand.Rand, length, characters int) []byte {
	b := []byte(`/RELAY:1|["`)
	for range length {
		b = append(b, byte('0'+random.IntN(characters)))
	}
	b = fmt.Appendf(b, `_%d", [1`, 1_798_000_000_000_000_000+random.Int64N(1e12))
	for range random.IntN(20) {
		b = fmt.Appendf(b, ", %d", random.IntN(1000))
	}
	return append(b, "]]\n"...)
}

// check compresses data, and reports whether the encoder has taken it.
func check(t *testing.T, e *Encoder, library *flate.Writer, data []byte) bool {
	size, ok := e.Plan(data)
	if !ok {
		return false
	}
	got := e.Append([]byte("kept"))
	require.Equal(t, "kept", string(got[:4]))
	require.Len(t, got, 4+size)
	unpacked, err := io.ReadAll(flate.NewReader(bytes.NewReader(got[4:])))
	require.NoError(t, err)
	require.Equal(t, data, unpacked)
	if strings.HasPrefix(runtime.Version(), "go1.26") { // other versions may make other choices
		var want bytes.Buffer
		library.Reset(&want)
		_, _ = library.Write(data)
		require.NoError(t, library.Close())
		require.Equal(t, want.Bytes(), got[4:], "%q", data)
	}
	return true
}

func newLibrary(t testing.TB) *flate.Writer {
	w, err := flate.NewWriter(io.Discard, 5)
	require.NoError(t, err)
	return w
}

func TestLinesHaveTheBytesOfTheLibrary(t *testing.T) {
	const batches = 3000
	e, library, random, taken := new(Encoder), newLibrary(t), rand.New(rand.NewPCG(1, 2)), 0
	for range batches {
		var data []byte
		for lines := 1 + random.IntN(3); lines > 0; lines-- {
			data = append(data, line(random, random.IntN(1<<random.IntN(11)), 1<<random.IntN(7))...)
		}
		if check(t, e, library, data) {
			taken++
		}
	}
	assert.Greater(t, taken, batches*98/100)
}

func TestWhatTheEncoderRefuses(t *testing.T) {
	e, library := new(Encoder), newLibrary(t)
	assert.False(t, check(t, e, library, nil))
	assert.False(t, check(t, e, library, []byte("Grüße")))
	assert.False(t, check(t, e, library, make([]byte, MaxSize+1)))
	assert.True(t, check(t, e, library, make([]byte, MaxSize)))
	assert.True(t, check(t, e, library, []byte("a")))
}

func FuzzAppend(f *testing.F) {
	f.Add([]byte("abcabcabcabd abcabd"))
	f.Add(line(rand.New(rand.NewPCG(1, 2)), 300, 4))
	e, library := new(Encoder), newLibrary(f)
	f.Fuzz(func(t *testing.T, data []byte) { check(t, e, library, data) })
}

func BenchmarkAppend(b *testing.B) {
	for _, length := range []int{10, 200, 900} {
		var lines [256][]byte
		random := rand.New(rand.NewPCG(1, 2))
		for i := range lines {
			lines[i] = line(random, length, 64)
		}
		b.Run(fmt.Sprint(length), func(b *testing.B) {
			e, out := new(Encoder), []byte(nil)
			for i := 0; b.Loop(); i++ {
				if _, ok := e.Plan(lines[i%len(lines)]); ok {
					out = e.Append(out[:0])
				}
			}
		})
	}
}
