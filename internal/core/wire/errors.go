package wire

import (
	"errors"
	"fmt"
	"strings"
)

// ErrorReply is the reply to a request that failed.
type ErrorReply struct {
	Error string `json:"error"`

	// Applied is set only if the error is a RefusedWrite. It counts the writes that the node applied.
	Applied *int `json:"applied,omitempty"`

	// FirstAddr is set if the node refuses a link because an older process already has the peer's ID. It is the
	// address on which that older process listens.
	FirstAddr string `json:"first_addr,omitempty"`
}

// BeforeExample separates the reason in ErrorReply.Error from an example of a valid request, if the error has one.
const BeforeExample = "; for example: "

// Reason returns the error without its example, which is of no use to someone who has not typed the request.
func (r ErrorReply) Reason() string {
	// An example is a request, so it begins with the slash of its verb.
	if end := strings.LastIndex(r.Error, BeforeExample+"/"); end >= 0 {
		return r.Error[:end]
	}
	return r.Error
}

// NewErrorReply returns the reply for an error.
func NewErrorReply(err error) ErrorReply {
	reply := ErrorReply{Error: err.Error()}
	if refused, ok := errors.AsType[*RefusedWrite](err); ok {
		reply.Applied = &refused.Applied
	}
	return reply
}

// RefusedWrite is the error of a /WRITE request in which the node refused one of the writes. The node has applied the
// writes before the refused one, and none after it.
type RefusedWrite struct {
	Reason  error
	Applied int // the number of writes that were applied before the refused one
}

func (e *RefusedWrite) Error() string { return e.Reason.Error() + appliedNote(e.Applied) }

func (e *RefusedWrite) Unwrap() error { return e.Reason }

// RefusedWrite returns the error from which the reply was made, or nil if that error was not a RefusedWrite.
func (r ErrorReply) RefusedWrite() *RefusedWrite {
	if r.Applied == nil {
		return nil
	}
	reason := strings.TrimSuffix(r.Error, appliedNote(*r.Applied))
	return &RefusedWrite{Reason: errors.New(reason), Applied: *r.Applied}
}

func appliedNote(applied int) string {
	if applied == 0 {
		return ""
	}
	return fmt.Sprintf("; the %d writes before this one were applied", applied)
}
