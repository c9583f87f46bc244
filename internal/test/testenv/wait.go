package testenv

import (
	"context"
	"testing"
	"time"
)

// Patience returns a context that limits a single wait of a test. The limit serves only to end a test that hangs: it is
// far more than a busy machine needs.
func Patience(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// Until repeats a check until it succeeds. If Patience ends first, the test fails with the last error.
func Until(t testing.TB, check func() error) {
	t.Helper()
	ctx := Patience(t)
	// The pause grows, so that a long wait leaves the processors to the other tests.
	for pause := 2 * time.Millisecond; ; pause = min(pause*3/2, 100*time.Millisecond) {
		err := check()
		if err == nil {
			return
		}
		select {
		case <-ctx.Done():
			t.Fatal(err)
		case <-time.After(pause):
		}
	}
}
