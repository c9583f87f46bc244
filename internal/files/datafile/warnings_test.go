package datafile

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/dataset"
)

func TestAWarningNeedsMoreThanHalfOfTheRows(t *testing.T) {
	kept := dataset.Size{TrainingRows: 45, TestRows: 5}
	assert.Empty(t, Warnings(kept, 50))
	assert.Len(t, Warnings(kept, 51), 1)
}
