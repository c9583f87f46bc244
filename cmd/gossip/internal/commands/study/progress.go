package study

import (
	"fmt"
	"time"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/text"
	"gossip/internal/study/experiment"
)

// adviceProgress returns a function that shows which simulation is running.
func adviceProgress(c *running.Command) func(what string, done, total int, running float64) {
	show := c.Progress()
	return func(what string, done, total int, running float64) {
		show("simulating %s: %s", what, runsText(done, total, running))
	}
}

// runProgress returns a function that shows how many runs have ended, and estimates the time for the remaining runs.
func runProgress(c *running.Command) experiment.Progress {
	show := c.Progress()
	started := time.Now()
	return func(done, total int, running float64) {
		status := runsText(done, total, running)
		elapsed := time.Since(started)

		completed := float64(done) + running // in runs, including the fractions of unfinished runs
		if completed > 0 {
			timePerRun := float64(elapsed) / completed
			left := time.Duration(timePerRun * (float64(total) - completed))
			show("%s, %v left", status, left.Round(time.Second))
		} else {
			show("%s, %v so far", status, elapsed.Round(time.Second))
		}
	}
}

// runsText formats the arguments of an experiment.Progress, as in "45%, 4 of 10 runs". running is the sum of the
// completed fractions of the unfinished runs.
func runsText(done, total int, running float64) string {
	completed := float64(done) + running
	percent := int(100 * completed / float64(max(total, 1)))
	return fmt.Sprintf("%d%%, %s of %s", percent, text.Thousands(done), text.Count(total, "run"))
}
