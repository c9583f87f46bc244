package handover

import (
	"errors"
	"io"
	"os"
)

// Data returns the encoded training data.
func (in *Handover) Data() ([]byte, error) {
	if !in.info.HasData {
		return nil, errors.New("the starter has passed none, because it is an older version of gossip")
	}

	file := os.NewFile(dataFD, "data")
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}

	// All nodes share the offset of the file, so read it without moving that offset.
	encoded := make([]byte, info.Size())
	_, err = io.ReadFull(io.NewSectionReader(file, 0, info.Size()), encoded)
	return encoded, err
}
