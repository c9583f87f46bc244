package link

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestTCPGivesUpAfterItsTimeout(t *testing.T) {
	// The handshake is repeated after 1, 2, 3, 4, 5, 7, 11, 19 and 35 s.
	for timeout, survivedLosses := range map[time.Duration]int{time.Second: 0, 0: 6, 30 * time.Second: 8} {
		tcp := TCP{Loss: 0.5, Dials: true, Timeout: timeout}
		arrivesAfter := func(losses int) bool {
			_, arrives := tcp.Delay(losing(losses))
			return arrives
		}
		assert.True(t, arrivesAfter(survivedLosses), timeout)
		assert.False(t, arrivesAfter(survivedLosses+1), timeout)
	}
}

func TestTCPBacksOff(t *testing.T) {
	tcp := TCP{Loss: 0.5, RoundTrip: 50 * time.Millisecond, Dials: true}
	for losses, wantMS := range map[string]int64{ // x is a lost attempt: first those of the handshake, then of the data
		"..": 50, "xx..": 2050, ".xx.": 550, "xxx.x.": 3300, "xxxxxxx": 0, ".xxxxxxx": 0,
	} {
		attempt := -1
		delay, arrives := tcp.Delay(func(float64) bool {
			attempt++
			return losses[attempt] == 'x'
		})
		if assert.Equal(t, wantMS > 0, arrives, losses); arrives {
			assert.Equal(t, wantMS, delay.Milliseconds(), losses)
		}
	}
	assert.InDelta(t, 0.5*0.75, tcp.Answered(500*time.Millisecond), 1e-12, "one handshake and two writes fit")
}

// losing returns a function for TCP.Delay that loses the given number of transmissions, and none after them.
func losing(losses int) func(float64) bool {
	return func(float64) bool {
		losses--
		return losses >= 0
	}
}

// Linux sends at these times, apart from the few percent by which its timers fire late.
func TestTCPRetransmitsAtTheTimesOfLinux(t *testing.T) {
	for name, c := range map[string]struct {
		tcp    TCP
		wantMS []int64
	}{
		"SYN":          {TCP{Dials: true}, []int64{0, 1000, 2000, 3000, 4000, 5000, 7000, 11000, 19000, 35000, 67000}},
		"data":         {TCP{}, []int64{0, 200, 400, 800, 1600, 3200, 6400, 12800, 25600, 51200}},
		"distant data": {TCP{RoundTrip: 100 * time.Millisecond}, []int64{0, 300, 600, 1200, 2400, 4800, 9600}},
	} {
		c.tcp.Timeout = 2 * time.Minute
		for losses, want := range c.wantMS {
			delay, _ := c.tcp.Delay(losing(losses))
			assert.Equal(t, want, delay.Milliseconds(), "%s, %d losses", name, losses)
		}
	}
}

func TestAnsweredCountsTheRetransmissionsThatFit(t *testing.T) {
	request := TCP{Loss: 0.5}
	assert.InDelta(t, 0.5*0.875, request.Answered(500*time.Millisecond), 1e-12, "writes at 0, 0.2 and 0.4 s")

	// The handshakes at 0, 1 and 2 s leave time for 5, 4 and 1 transmissions of the reply.
	reply := TCP{ReturnLoss: 0.5}
	assert.InDelta(t, 0.5*31/32+0.25*15/16+0.125*1/2, reply.Answered(2100*time.Millisecond), 1e-12)
}
