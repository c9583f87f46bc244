package nodecmd

import (
	"fmt"
	"io"
	"math"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/core/gossip"
	"gossip/internal/core/tag"
)

// ParseInput parses the input of a node, which is the number that it contributes to an aggregation.
func ParseInput(text string) (float64, error) {
	x, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	inRange := math.Abs(x) <= gossip.MaxValue // false for NaN
	if err != nil || !inRange {
		return 0, fmt.Errorf("it must be a number from %g to %g", -gossip.MaxValue, gossip.MaxValue)
	}
	return x, nil
}

// AddTagFlag declares --tag, which may be repeated.
func AddTagFlag(fs *pflag.FlagSet, tags *[]string, usage string) {
	fs.Func("tag", usage, func(text string) (err error) {
		*tags, err = tag.Add(*tags, text)
		return err
	})
}

// ReadInput reads a whole file or pipe. It fails if there are more than maxSize bytes.
func ReadInput(path string, maxSize int64) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	content, err := io.ReadAll(io.LimitReader(file, maxSize+1))
	if int64(len(content)) > maxSize {
		return nil, fmt.Errorf("%s: the file is larger than %d bytes", path, maxSize)
	}
	return content, err
}
