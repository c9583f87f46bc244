// Package study has the commands that describe, measure and advise: simulate, run, compare, bench, replay, reproduce,
// advise, diagnose, presets, and those that describe a topology, a protocol or a membership.
package study
