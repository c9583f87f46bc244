package experiment

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/textfile"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/study/scenario"
)

const remakeHint = "run that shard again, and save its whole output"

// CheckMerge returns the error with which Merge would refuse its arguments before it reads a file.
func CheckMerge(s *scenario.Scenario, paths []string) error {
	if given := s.GivenFlags().Settings; len(given) > 0 {
		name, _, _ := strings.Cut(given[0], "=")
		return problem.Usagef("--%s cannot be used with --merge: the runs are already complete", name).
			WithHint("omit the flag; the shard files record the settings of the sweep")
	}
	if len(paths) == 0 {
		return problem.Usagef("--merge needs the files that --shard wrote").
			WithHint("gossip simulate --merge part*.json")
	}
	return nil
}

// Merge reads the parts in the files at paths, fills the scenario from them, and returns the design with all its runs.
// It reads no other files. On entry, s may only have flags that choose how results are shown. These flags override the
// flags that the parts record. All parts must come from one version of the program, which may be older than this one.
func Merge(s *scenario.Scenario, paths []string) (d *Design, made []*Run, _ error) {
	if err := CheckMerge(s, paths); err != nil {
		return nil, nil, err
	}

	parts, err := readParts(paths)
	if err != nil {
		return nil, nil, err
	}
	hasOwnFlags := len(s.GivenFlags().Display) > 0
	sweep, err := s.Restore(parts[0].Description)
	if err == nil {
		d, err = NewDesign(sweep)
	}
	if err != nil && hasOwnFlags && canRestore(parts[0]) {
		return nil, nil, err // the flags of the merge are wrong, and not the part
	}
	if err != nil {
		return nil, nil, problem.Usagef("%s: %v", parts[0].path, err).WithHint(remakeHint)
	}

	d.Version = parts[0].Version
	if d.Scenario.Runs == 0 { // the default of an earlier release may differ
		d.Runs = max(countRuns(parts)/len(d.Points), 1)
	}

	made = make([]*Run, len(d.Points)*d.Runs)
	for _, p := range parts {
		if err := p.placeRuns(made, d); err != nil {
			return nil, nil, err
		}
	}
	if err := checkRequests(parts, d); err != nil {
		return nil, nil, err
	}
	return d, made, nil
}

func countRuns(parts []*Part) (count int) {
	for _, p := range parts {
		count += len(p.Runs)
	}
	return count
}

// canRestore reports whether the settings of a part are valid without any flag that chooses how results are shown.
func canRestore(p *Part) bool {
	description := p.Description
	description.Display = nil
	_, err := scenario.Simulation().Restore(description)
	return err == nil
}

// readParts returns all parts of one sweep, in the order of their shards.
func readParts(paths []string) ([]*Part, error) {
	var first *Part   // the part that was read first; all others must match it
	var parts []*Part // shard I is at index I-1
	for _, path := range paths {
		p, err := readPart(path)
		if err != nil {
			return nil, err
		}
		if first == nil {
			first = p
			parts = make([]*Part, p.Count)
		}

		if p.Version != first.Version {
			return nil, problem.Usagef("%s is from gossip %s, and %s is from gossip %s",
				first.path, first.Version, path, p.Version).
				WithHint("run all shards with the same version: results may differ between versions")
		}
		if difference := first.difference(p); difference != "" {
			return nil, problem.Usagef("%s and %s are from different sweeps: %s",
				first.path, path, difference).
				WithHint("use the same command line and input files for all shards; " +
					"change only I in --shard I/N")
		}
		if other := parts[p.Number-1]; other != nil {
			return nil, problem.Usagef("shard %d is given twice: %s and %s", p.Number, other.path, path).
				WithHint("omit one of the two files")
		}
		parts[p.Number-1] = p
	}

	var missing []int
	for i, p := range parts {
		if p == nil {
			missing = append(missing, i+1)
		}
	}
	if len(missing) > 0 {
		return nil, problem.Usagef("missing shards: %s (of %d)", text.Ranges(missing), len(parts)).
			WithHint(fmt.Sprintf("pass their files too, or run them: --shard %d/%d", missing[0], len(parts)))
	}
	return parts, nil
}

func readPart(path string) (*Part, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, problem.Usagef("--merge: %v", err).WithHint("pass the files that --shard wrote")
	}
	defer file.Close()

	p := &Part{path: path}
	content := textfile.LimitJSON(textfile.NewReader(file))
	decoder := json.NewDecoder(content)
	switch err := decoder.Decode(p); {
	case err == io.EOF, err == io.ErrUnexpectedEOF:
		return nil, problem.Usagef("%s is empty or truncated: its shard did not finish", path).
			WithHint(remakeHint)
	case textfile.IsLimit(err):
		return nil, problem.Usagef("%s: %v", path, err).WithHint("pass only the files that --shard wrote")
	case err != nil, !p.Shard.valid(), decoder.More():
		return nil, problem.Usagef("%s is not the output of a single --shard command", path).
			WithHint("pass only the files that --shard wrote")
	case p.Checksum != p.checksum():
		return nil, problem.Usagef("%s is damaged or was edited: checksum mismatch", path).
			WithHint(remakeHint)
	}
	return p, nil
}

// difference says why two parts cannot belong to the same sweep. It returns "" if they can.
func (p *Part) difference(other *Part) string {
	switch {
	case p.Count != other.Count:
		return fmt.Sprintf("one has %d shards, the other %d", p.Count, other.Count)
	case !slices.Equal(p.Settings, other.Settings):
		return fmt.Sprintf("their settings differ in value or order\n%s\n%s",
			strings.Join(p.Settings, " "), strings.Join(other.Settings, " "))
	case p.InputHash != other.InputHash:
		return "the topology file, the matrix, or the file of --values or --data had different contents"
	}
	return ""
}

// placeRuns stores the runs of a part in made, which has an element for every run of the design.
func (p *Part) placeRuns(made []*Run, d *Design) error {
	hasIndex := func(r partRun, index int) bool { return r.Index == index }
	hasRunsOfShard := slices.EqualFunc(p.Runs, p.Shard.indexes(d), hasIndex)
	if !hasRunsOfShard {
		return problem.Usagef("%s does not contain the runs of shard %d", p.path, p.Number).
			WithHint(remakeHint)
	}

	for _, r := range p.Runs {
		run := &Run{
			Number: r.Index % d.Runs,
			Hash:   r.Hash,
			Origin: r.Origin,

			MissesHubs: r.MissesHubs,
			Result: measure.Result{
				End:   r.End,
				Live:  r.Live,
				Hops:  r.Hops,
				Flaps: r.Flaps,
				Rows:  r.Rows,

				Repairs:       r.Repairs,
				Repaired:      r.repaired(),
				Partial:       r.Partial,
				HasLatecomers: r.HasLatecomers,

				Deaths:    r.Deaths,
				StillDead: r.StillDead,
				Periods:   r.Periods,

				IdleFaults: r.IdleFaults,
			},
		}
		r.restoreSeries(&run.Result, d.Points[r.Index/d.Runs])
		run.Seed = RunSeed(d.Scenario.Seed.Value, run.Number)
		if run.IdleFaults == nil { // the part may be from a release that does not record them
			run.IdleFaults = alwaysIdleFaults(d.Points[r.Index/d.Runs])
		}

		for name, value := range r.Metrics {
			if _, isKnown := measure.LookupMetric(name); !isKnown {
				return problem.Usagef("%s: unknown metric %q", p.path, name).WithHint(remakeHint)
			}
			run.SetByName(name, value)
		}
		made[r.Index] = run
	}
	return nil
}

// alwaysIdleFaults returns the reasons for Run.IdleFaults that follow from the settings of a point alone. The other
// reasons need the graph or the latency matrix, whose files Merge does not read.
func alwaysIdleFaults(p scenario.Point) (reasons map[int]fault.Idleness) {
	hasDatagrams := p.Setup.Protocol.HasMembership() || p.Setup.Links.Datagrams
	for number, f := range p.Setup.Faults {
		reason := f.WhyAlwaysIdle(hasDatagrams)
		if reason == "" {
			continue
		}

		if reasons == nil {
			reasons = make(map[int]fault.Idleness)
		}
		reasons[number] = reason
	}
	return reasons
}
