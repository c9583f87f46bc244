package reproduce

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"os"

	"gossip/internal/base/problem"
	"gossip/internal/core/dataset"
	"gossip/internal/files/datafile"
)

// SpambaseURL is where the Spambase data can be downloaded.
const SpambaseURL = "https://archive.ics.uci.edu/dataset/94/spambase"

const spambaseCredit = "Spambase is by Hopkins, Reeber, Forman and Suermondt (1999), " + SpambaseURL

// spambaseHash is the SHA-256 of Spambase after it has been parsed and encoded as a dataset.Set. So the hash does not
// depend on whether the file has a header, or on the separator in the file.
const spambaseHash = "0dfe2f88d15772841ea19c58f1c618c4044acc984d34615c445fd69fc0eb31c8"

// Spambase holds the file that --data names. The file is read only once, because it may be a pipe.
type Spambase struct {
	path    string
	content []byte
	set     *dataset.Set
}

// TablesWithSpambase names the experiments that use Options.Spambase.
func TablesWithSpambase() []string { return []string{"learning", "compression"} }

// ReadSpambase reads a file, and refuses it unless it has the rows of Spambase in their original order, because the
// targets are valid only for that data.
func ReadSpambase(path string) (*Spambase, error) {
	const hint = "get spambase.data from " + SpambaseURL +
		"\nfor other data, use gossip simulate --protocol learning --data FILE"

	in, err := os.Open(path)
	if err != nil {
		return nil, problem.Usagef("--data: %v", err).WithHint(hint)
	}
	defer in.Close()

	var content bytes.Buffer
	file, err := datafile.Read(io.TeeReader(in, &content), "")
	if err != nil {
		return nil, problem.Usagef("--data %s: %v", path, err).WithHint(hint)
	}

	hash := sha256.Sum256(file.Encode())
	if fmt.Sprintf("%x", hash) != spambaseHash {
		size := file.Size()
		return nil, problem.Usagef("--data %s: the targets are for the 4601 rows of Spambase in their original "+
			"order, and the %d rows of this file differ from those", path, size.TrainingRows+size.TestRows).
			WithHint(hint)
	}
	return &Spambase{path: path, content: content.Bytes(), set: file.Set}, nil
}
