// Package recording converts a run to what the web UI draws. A Recording has everything that happened, so the page
// can draw any moment, and stepping backward costs no more than stepping forward.
//
//	run, err := recording.Recorder{}.Run(ctx, url.Values{"protocol": {"dedup"}})
//
// ReadTrace reads the trace of a simulation (from_trace.go) or of one value in a user's program (from_judged.go).
// What a run means, such as the verdict on an incident, comes from package report (findings.go). Package ui fills
// recordings from what real nodes report.
package recording
