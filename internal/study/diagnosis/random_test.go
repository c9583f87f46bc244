package diagnosis

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/base/text"
	"gossip/internal/files/agentlog"
	"gossip/internal/test/property"
)

func TestAnyEventsGiveAReport(t *testing.T) {
	t.Parallel()
	property.Check(t, func(t *rapid.T) {
		logs := agentlog.Logs{Pools: rapid.SliceOfN(rapid.Custom(drawPool), 1, 2).Draw(t, "pools")}
		r := Diagnose(logs, Options{Members: rapid.SampledFrom([]int{0, 0, 1, 50}).Draw(t, "members")})

		_, err := json.Marshal(r)
		require.NoError(t, err)
		for number := range len(r.Incidents) + 1 {
			if number > 0 {
				r.Show(number)
			}
			require.NoError(t, r.WriteText(text.Page{Writer: io.Discard}))
			r.Chart()
		}
	})
}

// drawPool returns a pool whose events need not agree with each other, or with the times that the logs cover.
func drawPool(t *rapid.T) *agentlog.Pool {
	const year = 365 * 24 * time.Hour
	anyOrigin := rapid.SampledFrom([]time.Duration{-time.Hour, 0, 56 * year, 230 * year})
	origins := rapid.SliceOfN(anyOrigin, 1, 2).Draw(t, "origins")
	step := rapid.SampledFrom([]time.Duration{0, time.Second, 5 * time.Second, 4 * time.Minute}).Draw(t, "step")
	moments := rapid.Custom(func(t *rapid.T) time.Duration {
		return rapid.SampledFrom(origins).Draw(t, "origin") + step*time.Duration(rapid.IntRange(0, 60).Draw(t, "steps"))
	})

	members := make([]agentlog.Member, rapid.IntRange(0, 9).Draw(t, "size"))
	for i := range members {
		m := agentlog.Member{Name: fmt.Sprint("m", i), HasLog: rapid.Bool().Draw(t, "has log")}
		if m.HasLog && rapid.IntRange(0, 5).Draw(t, "level") < 5 {
			ends := rapid.SliceOfN(moments, 2, 2).Draw(t, "covered")
			m.Covered = []agentlog.Span{{From: slices.Min(ends), Until: slices.Max(ends)}}
		}
		members[i] = m
	}

	// Several agents log the same line, because most verdicts need that.
	ids := rapid.Int32Range(int32(agentlog.Nobody), int32(len(members)-1))
	var events []agentlog.Event
	for range rapid.IntRange(0, 40).Draw(t, "lines") {
		kind := rapid.Uint8Range(uint8(agentlog.ProbeFailed), uint8(agentlog.Leaving)).Draw(t, "kind")
		e := agentlog.Event{At: moments.Draw(t, "at"), Kind: agentlog.Kind(kind), Member: id(ids.Draw(t, "member"))}
		for _, agent := range rapid.SliceOfN(ids, 1, 12).Draw(t, "agents") {
			e.Agent = id(agent)
			events = append(events, e)
		}
	}

	products := []agentlog.Product{agentlog.Consul, agentlog.Dskit, agentlog.Memberlist}
	p := agentlog.NewPool(rapid.SampledFrom(products).Draw(t, "product"), members, events)
	p.Name = rapid.SampledFrom([]string{"", "LAN", "WAN"}).Draw(t, "name")
	return p
}
