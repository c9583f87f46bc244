package tag

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/lazyre"
)

// The limits of tags.
const (
	MaxCount = 64  // the number of tags of one node, and of conditions in a filter
	MaxBytes = 256 // the length of NAME=VALUE

	MinTTL = time.Millisecond
	MaxTTL = 365 * 24 * time.Hour
)

var (
	namePattern = lazyre.New(`^[\w.-]+$`)

	// A value has no spaces (\pZ), no control or other invisible characters (\pC), and no invalid UTF-8, which a
	// pattern sees as U+FFFD.
	tagPattern = lazyre.New(`^[\w.-]+=[^\pZ\pC\x{fffd}]*$`)
)

// Name returns the name of a tag.
func Name(tag string) string {
	name, _, _ := strings.Cut(tag, "=")
	return name
}

// Check returns an error if a text is not a valid tag.
func Check(tag string) error {
	switch {
	case len(tag) > MaxBytes:
		return fmt.Errorf("the tag %.40q has %d bytes, but the limit is %d", tag, len(tag), MaxBytes)
	case !tagPattern().MatchString(tag):
		return fmt.Errorf("%.40q is not a tag: a tag must be NAME=VALUE without spaces, such as role=cache, "+
			"and its name has only ASCII letters, digits and the characters ._-", tag)
	}
	return nil
}

// CheckName returns an error if a text is not a valid name for a tag.
func CheckName(name string) error {
	if len(name) >= MaxBytes || !namePattern().MatchString(name) { // a tag needs one more byte for "="
		return fmt.Errorf("%.40q is not the name of a tag: a name, such as role, has 1 to %d ASCII letters, "+
			"digits and the characters ._-", name, MaxBytes-1)
	}
	return nil
}

// DistinctNames checks the names of one change, and returns them sorted and without duplicates.
func DistinctNames(names []string) ([]string, error) {
	for _, name := range names {
		if err := CheckName(name); err != nil {
			return nil, err
		}
	}

	names = slices.Sorted(slices.Values(names))
	names = slices.Compact(names)
	if len(names) > MaxCount {
		return nil, fmt.Errorf("%d tags are named, but the limit is %d", len(names), MaxCount)
	}
	return names, nil
}

// Add checks the tags in more, and returns a sorted copy of tags with these tags added. An added tag replaces any tag
// of the same name.
func Add(tags []string, more ...string) ([]string, error) {
	for _, tag := range more {
		if err := Check(tag); err != nil {
			return nil, err
		}
		tags = append(Remove(tags, Name(tag)), tag)
		if len(tags) > MaxCount {
			return nil, fmt.Errorf("cannot add the tag %s: a node can have at most %d tags", tag, MaxCount)
		}
	}
	return slices.Sorted(slices.Values(tags)), nil
}

// Remove returns a copy of tags without the tags that have one of the given names.
func Remove(tags []string, names ...string) []string {
	return slices.DeleteFunc(slices.Clone(tags), func(tag string) bool { return slices.Contains(names, Name(tag)) })
}

// Find returns the tag that has the given name, or "".
func Find(tags []string, name string) string {
	if i := slices.IndexFunc(tags, func(tag string) bool { return Name(tag) == name }); i >= 0 {
		return tags[i]
	}
	return ""
}

// Filter selects the nodes that meet all its conditions. A condition is NAME=VALUE, or NAME for any value. The
// conditions are sorted, and each name has only one, so filters that mean the same are equal.
type Filter []string

// With returns the filter with additional conditions. NAME=VALUE replaces an earlier condition for the same name. A
// bare NAME is ignored if the filter has a condition for that name already.
func (f Filter) With(conditions ...string) (Filter, error) {
	for _, condition := range conditions {
		name, _, hasValue := strings.Cut(condition, "=")
		check := CheckName
		if hasValue {
			check = Check
		}
		if err := check(condition); err != nil {
			return nil, err
		}

		if hasValue || Find(f, name) == "" {
			f = append(Remove(f, name), condition)
		}
		if len(f) > MaxCount {
			return nil, fmt.Errorf("a filter can name at most %d tags", MaxCount)
		}
	}
	return slices.Sorted(slices.Values(f)), nil
}

// Matches reports whether the tags of a node meet all conditions.
func (f Filter) Matches(tags []string) bool {
	for _, condition := range f {
		// A condition NAME=VALUE must equal a tag, and a condition NAME must equal the name of a tag.
		isMet := slices.Contains(tags, condition) || Find(tags, condition) != ""
		if !isMet {
			return false
		}
	}
	return true
}
