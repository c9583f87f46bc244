package inspect

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestShortDuration(t *testing.T) {
	t.Parallel()
	for d, want := range map[time.Duration]string{
		0: "0s", 59 * time.Second: "59s", 61 * time.Second: "1m1s", 2*time.Hour + time.Minute: "2h1m",
		50 * time.Hour: "2d2h",
	} {
		assert.Equal(t, want, shortDuration(d))
	}
}
