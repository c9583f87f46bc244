package web

import (
	"context"
	"testing"
)

// testPicture checks where nodes are drawn, and their marks.
func testPicture(t *testing.T, ctx context.Context) {
	t.Run("names from a graph file", func(t *testing.T) { showNames(newTab(t, ctx, Options{Token: "secret"})) })
	t.Run("a judged program", func(t *testing.T) {
		replayAJudgedRun(newTab(t, ctx, Options{Token: "secret", Trace: writeJudgedTrace(t)}))
	})
	t.Run("a judged program that discards a value", func(t *testing.T) {
		replayAnUnkeptValue(newTab(t, ctx, Options{Token: "secret", Trace: writeUnkeptTrace(t)}))
	})
	t.Run("a judged program that crashes", func(t *testing.T) {
		replayAJudgedCrash(newTab(t, ctx, Options{Token: "secret", Trace: writeCrashTrace(t)}))
	})
}
