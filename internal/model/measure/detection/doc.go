// Package detection measures a failure detector: how soon nodes notice crashes, and which live members they accuse. The
// simulator and real runs pass it the same events.
//
//	meter := detection.NewMeter(cfg)
//	meter.Crashed(time.Second, 3)
//	meter.Noticed(detection.Opinion{At: 4 * time.Second, Node: 1, Member: 3, State: gossip.Dead})
//	meter.SetMetrics(&result, inSeconds) // detect_dead is 3
package detection
