package scenario

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/files/textfile"
	"gossip/topology"
)

// Values describes the inputs of an aggregation, one number per node. The zero value means the IDs of the nodes.
type Values struct {
	Uniform   bool // the inputs are drawn at random from [Low, High)
	Low, High float64
	Listed    []float64 // the inputs that a file lists, by node index
}

// ForNodes returns the values of n nodes; nil means their IDs.
func (v Values) ForNodes(n int, seed uint64) []float64 {
	if !v.Uniform {
		return v.Listed
	}

	draws := rand.New(rand.NewPCG(seed, valueDraws))
	values := make([]float64, n)
	for i := range values {
		// The conversion prevents a fused multiply-add, so that the value is the same on every machine.
		values[i] = v.Low + float64((v.High-v.Low)*draws.Float64())
	}
	return values
}

// readValues reads the argument of --values: ids, uniform, uniform:LOW..HIGH, a number, or the name of a file. If a
// file has a number as its name, the file is read.
func readValues(name string) (Values, error) {
	const hint = "--values takes ids, uniform, uniform:0..100, a number, or a file with one number per line"
	switch name {
	case "ids":
		return Values{}, nil
	case "uniform":
		return Values{Uniform: true, High: 1}, nil
	}

	if span, isUniform := strings.CutPrefix(name, "uniform:"); isUniform {
		onePerLine := strings.Replace(span, "..", "\n", 1) // LOW and HIGH are read like a file of two lines
		ends, err := readNumbers(strings.NewReader(onePerLine))
		if err != nil || len(ends) != 2 || ends[0] > ends[1] {
			return Values{}, problem.Usagef("--values: %q is not a numeric range LOW..HIGH", span).
				WithHint(hint)
		}
		return Values{Uniform: true, Low: ends[0], High: ends[1]}, nil
	}

	_, numberErr := strconv.ParseFloat(name, 64)
	info, fileErr := os.Stat(name)
	isFile := fileErr == nil && !info.IsDir()
	if numberErr == nil && !isFile {
		return sameValues(name)
	}

	file, err := os.Open(name)
	if err != nil {
		return Values{}, problem.Usagef("--values: %v", err).WithHint(hint)
	}
	defer file.Close()

	listed, err := readNumbers(textfile.NewReader(file))
	if err != nil {
		return Values{}, problem.Usagef("--values %s: %v", name, err).WithHint(hint)
	}
	return Values{Listed: listed}, nil
}

// sameValues returns the values that give every node the same number.
func sameValues(number string) (Values, error) {
	numbers, err := readNumbers(strings.NewReader(number))
	if err != nil {
		return Values{}, problem.Usagef("--values %s: it must be a number from %g to %g",
			number, -largestValue, largestValue)
	}
	return Values{Uniform: true, Low: numbers[0], High: numbers[0]}, nil
}

// largestValue limits the absolute values of an aggregation, because the sum of their squares must be finite.
const largestValue = 1e100

// readNumbers reads a number from each line. It skips blank lines.
func readNumbers(in io.Reader) ([]float64, error) {
	lines := bufio.NewScanner(in)
	var numbers []float64
	line := 0 // the number of the last line that was read
	for lines.Scan() {
		line++

		// Each of several concatenated files may begin with a byte order mark.
		text := strings.TrimSpace(strings.TrimPrefix(lines.Text(), "\ufeff"))
		if text == "" {
			continue
		}

		x, err := strconv.ParseFloat(text, 64)
		isInRange := math.Abs(x) <= largestValue // false for NaN
		if err != nil || !isInRange {
			return nil, fmt.Errorf("line %d: %.40q is not a number from %g to %g",
				line, text, -largestValue, largestValue)
		}
		numbers = append(numbers, x)
		if len(numbers) > topology.MaxNodes {
			return nil, fmt.Errorf("the file has more than %d numbers", topology.MaxNodes)
		}
	}

	switch err := lines.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		return nil, fmt.Errorf("line %d is too long to be a number", line+1)
	case err == nil && len(numbers) == 0:
		return nil, errors.New("the file contains no numbers")
	default:
		return numbers, err
	}
}
