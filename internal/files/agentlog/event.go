package agentlog

import "time"

// An Event is a line of a log.
type Event struct {
	At     time.Duration
	Kind   Kind
	Agent  ID // the member that wrote the line; Nobody if a merged log does not say it
	Member ID // the member that the line names; Nobody if it names none
}

// An ID is an index into Pool.Members.
type ID int32

// Nobody is the ID of no member.
const Nobody ID = -1

// Kind says what an event means.
type Kind uint8

// Only programs that use Serf log Failed, Joined and Left.
const (
	ProbeFailed  Kind = iota + 1 // Member has not answered a probe of Agent
	OnlyTCP                      // Member has answered a probe of Agent over TCP, but not over UDP
	Refuted                      // Agent has refuted a suspicion; Member has raised it, or has passed it on
	RefutedDeath                 // Agent has refuted its death, which Member has announced
	Marked                       // the suspicion of Member has timed out at Agent
	Confirmed                    // the same, after at least two other members have raised the suspicion too
	Failed                       // Agent lists Member as failed
	Joined                       // Agent lists another Member as alive, for the first time or again
	Left                         // Agent has learned that another Member has left in good order
	Started                      // Agent has started
	Leaving                      // Agent shuts down in good order
)
