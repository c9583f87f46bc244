package param

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestBoundsAreReadable(t *testing.T) {
	for want, p := range map[string]Param{
		"1ms to 1h": {Type: Duration, Min: int64(time.Millisecond), Max: int64(time.Hour)},
		"0 or 1ms to 1m": {Type: Duration, Min: int64(time.Millisecond), Max: int64(time.Minute),
			ZeroIsOff: true},
		"1m30s to 2h30m": {Type: Duration, Min: int64(90 * time.Second), Max: int64(150 * time.Minute)},
		"0 to 100":       {Type: Integer, Max: 100},
		"0 or 1 to 9":    {Type: Integer, Min: 1, Max: 9, ZeroIsOff: true},
		"true or false":  {Type: Boolean},
		"push, pull":     {Type: Choice, Choices: []string{"push", "pull"}},
		"10s to 10m":     {Type: Duration, Min: int64(10 * time.Second), Max: int64(10 * time.Minute)},
		"20h to 100h":    {Type: Duration, Min: int64(20 * time.Hour), Max: int64(100 * time.Hour)},
	} {
		assert.Equal(t, want, p.Bounds())
	}
}

func TestPercentSigns(t *testing.T) {
	for unit, isAllowed := range map[string]bool{"percent": true, "peers": false, "": false} {
		v, ok := Param{Type: Integer, Unit: unit, Max: 100}.Parse("10%")
		assert.Equal(t, isAllowed, ok, unit)
		if ok {
			assert.EqualValues(t, 10, v)
		}
	}
}
