package form

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestACommandStartsTheRunningProgram(t *testing.T) {
	assert.Equal(t, "gossip", programCommand([]string{"/opt/bin/gossip", "ui"}, ""))
	assert.Equal(t, "./lab", programCommand([]string{"./lab", "ui"}, "example.org/lab"))
	assert.Equal(t, "'my labs/lab'", programCommand([]string{"my labs/lab"}, "example.org/lab"))
	assert.Equal(t, "go run .", programCommand([]string{"/tmp/go-build123/b001/exe/lab"}, "example.org/lab"))
}
