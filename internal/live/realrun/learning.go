package realrun

import (
	"cmp"
	"context"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
	"gossip/internal/sim"
)

// comparedCycles is the number of cycles for which the simulated and the real nodes learn when they are compared.
const comparedCycles = 10

// learn applies the faults, and asks the nodes for their test errors after each cycle until the run ends.
func (p *processes) learn(ctx context.Context) (real outcome, err error) {
	interval := sim.RoundLength(p.Protocol)
	start := time.Now()
	length := cmp.Or(p.Until, sim.DefaultLearningCycles*interval)

	faulting, endFaults := context.WithCancel(ctx)
	faultsEnded := make(chan error, 1)
	go func() {
		err := p.running.RunFaults(faulting, p.Faults, func(record.Fault) {})
		if faulting.Err() != nil {
			err = nil // the run has ended before the last fault
		}
		faultsEnded <- err
	}()

	curve := sim.Curve{{Value: p.Dataset().BaselineError()}}
	cycles := int(length / interval)
	for cycle := 1; cycle < cycles && ctx.Err() == nil; cycle++ { // the last cycle is measured below
		// testErrors can take longer than a cycle, because it waits for paused nodes. A cycle that has ended during
		// that wait is skipped instead of measured late.
		cycleEnd := start.Add(time.Duration(cycle) * interval)
		if delay := time.Until(cycleEnd); delay > 0 && sim.IsMeasuredCycle(cycle) {
			wait.Sleep(ctx, delay)
			var now sim.Result
			now.SetTestErrors(p.Request, p.testErrors(ctx).All)
			if testError, exists := now.Value("test_error"); exists {
				curve.Add(float64(time.Duration(cycle)*interval)/float64(time.Second), testError)
			}
		}
	}

	end := start.Add(length)
	wait.Sleep(ctx, time.Until(end))
	real.SetTestErrors(p.Request, p.testErrors(ctx).All)
	if testError, exists := real.Value("test_error"); exists {
		curve.Finish(float64(time.Duration(cycles)*interval)/float64(time.Second), testError)
	}
	real.SetCurve("test_error", curve)
	real.SetEarlyTestError(interval, time.Second)

	endFaults()
	p.expired = true // learning never becomes quiet, so the run always ends at its time limit
	err = <-faultsEnded
	if err == nil && len(p.Faults) > 0 {
		err = p.connect(ctx) // the faults may have ended or restarted nodes
	}
	return real, cmp.Or(ctx.Err(), err)
}

// testErrors asks the audience (the nodes that the metrics count) for their test errors, concurrently. Crashed and
// paused nodes do not reply, and are left out.
func (p *processes) testErrors(ctx context.Context) (errs sim.Column) {
	const timeout = time.Second
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	ask := func(id int) *float64 {
		c, err := p.dial(ctx, id)
		if err != nil {
			return nil
		}
		defer c.Close()
		status, _ := c.Status(ctx) // after an error, TestError is nil
		return status.TestError
	}
	for i, testError := range parallel.Each(p.audience, ask) {
		if testError != nil {
			errs = append(errs, sim.Cell{ID: p.audience[i], Value: *testError})
		}
	}
	return errs
}
