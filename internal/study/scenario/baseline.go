package scenario

import (
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
)

// addBaseline handles one --baseline flag, which the user can repeat. It returns the new value of s.baseline: the
// current value with list appended, or "" if list is empty.
func (s *Scenario) addBaseline(list string) (string, error) {
	if list == "" {
		return "", nil
	}
	return strings.TrimPrefix(s.baseline+","+list, ","), nil // the first occurrence needs no comma
}

// findBaseline reads --baseline, which is a list of NAME=VALUE for some of the swept settings.
func (w *Sweep) findBaseline() (baseline Combination, _ error) {
	list := w.Scenario.baseline
	if list == "" {
		return nil, nil
	}
	if len(w.Swept) == 0 {
		return nil, problem.Usagef("--baseline %s needs a sweep, but no setting has several values", list).
			WithHint("give a list, as in --protocol flood,rumor --baseline protocol=flood" + w.clearBaselineHint())
	}

	baseline = make(Combination)
	for _, item := range w.splitBaseline(list) {
		name, typed, _ := strings.Cut(w.expandTextbookName(item), "=")
		axis, isSwept := w.sweptAxis(name)
		if !isSwept {
			return nil, problem.Usagef("--baseline %s: %q is not a setting that varies", list, name).
				WithHint("write NAME=VALUE, such as " + w.baselineExamples() + w.clearBaselineHint())
		}

		if axis.Name == originFlag {
			if err := w.Scenario.readNames(w.axes); err != nil {
				return nil, err
			}
			axis.same = w.Scenario.sameOrigin
		}

		i := axis.indexOf(strings.TrimSpace(typed))
		if i < 0 {
			return nil, problem.Usagef("--baseline %s: no point has %s", list, item).
				WithHint("the values of " + name + " are " + axis.Listed() + w.clearBaselineHint())
		}

		if _, isTwice := baseline[axis.Name]; isTwice {
			return nil, problem.Usagef("--baseline %s: %s is given twice", list, name).WithHint("choose one value")
		}
		baseline[axis.Name] = axis.Values[i]
	}
	return baseline, nil
}

// splitBaseline splits a list at the commas that precede the name of a swept setting. Other commas belong to a value.
func (w *Sweep) splitBaseline(list string) (items []string) {
	for part := range strings.SplitSeq(list, ",") {
		name, _, _ := strings.Cut(w.expandTextbookName(part), "=")
		_, isSwept := w.sweptAxis(name)
		isFirstPart := items == nil
		if isSwept || isFirstPart {
			items = append(items, part)
		} else {
			items[len(items)-1] += "," + part
		}
	}
	return items
}

// sweptAxis finds a swept setting by its key, its name as the user typed it, or its short flag. A user's parameter is
// also found by its plain name, unless a swept setting of gossip has that name.
func (w *Sweep) sweptAxis(name string) (Axis, bool) {
	name = strings.TrimSpace(name)
	isSetting := func(axis Axis) bool {
		return text.SameName(name, axis.Name) || text.SameName(name, w.Scenario.AsTyped(axis.Name))
	}
	isParam := func(axis Axis) bool { return text.SameName(name, ParamName(axis.Name)) }
	hasShortFlag := func(axis Axis) bool {
		f := w.Scenario.flagOf(axis.Name)
		return f != nil && f.Short != "" && f.Short == name
	}

	for _, matches := range []func(Axis) bool{isSetting, isParam, hasShortFlag} {
		if i := slices.IndexFunc(w.Swept, matches); i >= 0 {
			return w.Swept[i], true
		}
	}
	return Axis{}, false
}

// expandTextbookName returns an item such as protocol=push as mode=push, because --protocol push,pull sweeps over that
// parameter. It returns other items unchanged.
func (w *Sweep) expandTextbookName(item string) string {
	name, value, _ := strings.Cut(item, "=")
	isGiven := func(string) bool { return false }
	expansion, isTextbookName := catalog.ExpandTextbookNames(strings.TrimSpace(value), isGiven)
	if isTextbookName && text.SameName(name, "protocol") && !w.Sweeps("protocol") {
		return expansion.Param
	}
	return item
}

// indexOf returns the index of the value that typed means, or -1. It accepts the spellings of the results, and those of
// the setting's flag.
func (a Axis) indexOf(typed string) int {
	return slices.IndexFunc(a.Values, func(v settings.Value) bool {
		return isSpelled(v, typed) || (a.same != nil && a.same(v.Shown(), typed))
	})
}

// isSpelled reports whether typed is a way to write the value v. For example, 0.1 is a way to write 10%.
func isSpelled(v settings.Value, typed string) bool {
	if v.Numeric() {
		number, ok := v.Kind.Parse(typed)
		return ok && number == v.Number
	}
	return typed == v.Text || typed == v.Shown()
}

// clearBaselineHint returns an extra line for a hint if there is a scenario file, which may have set the baseline.
func (w *Sweep) clearBaselineHint() string {
	if !w.Scenario.hasFile {
		return ""
	}
	return "\n--baseline '' removes the baseline of the scenario file"
}

// baselineExamples returns a valid NAME=VALUE for each swept setting, for a hint.
func (w *Sweep) baselineExamples() string {
	var examples []string
	for _, axis := range w.Swept {
		name := axis.Name
		if !w.Sweeps(ParamName(name)) {
			name = ParamName(name)
		}
		example := w.Scenario.AsTyped(name) + "=" + axis.Values[0].Shown()
		examples = append(examples, text.ShellWord(example))
	}
	return text.Or(examples)
}
