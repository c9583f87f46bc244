//go:build !portable

package proc

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// cgroups are the control groups of a process, version 1 or 2. They limit containers, batch jobs, and logins under
// systemd. Each method returns math.MaxInt64 if there is no limit.
type cgroups struct {
	root       string // the directory at which the groups are mounted
	membership string // the text of /proc/<pid>/cgroup
}

func ownCgroups() cgroups {
	membership, _ := os.ReadFile("/proc/self/cgroup") // without it there are no known limits
	return cgroups{"/sys/fs/cgroup", string(membership)}
}

// memoryLeft returns how many bytes of the memory limit are not in use. The file cache does not count as in use,
// because the kernel frees it when memory is short.
func (c cgroups) memoryLeft() int64 {
	left := func(limitFile, usageFile, cacheEntry string) int64 {
		return c.least("memory", func(dir string) (int64, bool) {
			limit, ok := readNumber(filepath.Join(dir, limitFile))
			used, _ := readNumber(filepath.Join(dir, usageFile))
			cached, _ := readEntry(filepath.Join(dir, "memory.stat"), cacheEntry)
			return limit - max(0, used-cached), ok
		})
	}

	version2 := left("memory.max", "memory.current", "file")
	version1 := left("memory.limit_in_bytes", "memory.usage_in_bytes", "total_cache")
	return min(version2, version1)
}

func (c cgroups) tasksLeft() int64 {
	return c.least("pids", func(dir string) (int64, bool) {
		limit, ok := readNumber(filepath.Join(dir, "pids.max"))
		used, _ := readNumber(filepath.Join(dir, "pids.current"))
		return limit - used, ok
	})
}

// cores returns the CPU quota, rounded up.
func (c cgroups) cores() int64 {
	return c.least("cpu", func(dir string) (int64, bool) {
		quota, _ := readNumber(filepath.Join(dir, "cpu.cfs_quota_us")) // -1 if there is none
		period, _ := readNumber(filepath.Join(dir, "cpu.cfs_period_us"))
		if text, err := os.ReadFile(filepath.Join(dir, "cpu.max")); err == nil { // version 2 has both in one file
			_, _ = fmt.Sscan(string(text), &quota, &period) // the quota "max" leaves both at 0
		}

		if quota <= 0 || period <= 0 {
			return 0, false
		}
		return (quota + period - 1) / period, true
	})
}

// least returns the smallest value that read finds in the process's groups of a controller and in all their ancestors.
// Some of these directories may be missing: in a container, the process's own group may be mounted as the root, and
// then only the root exists.
func (c cgroups) least(controller string, read func(dir string) (value int64, isLimited bool)) int64 {
	least := int64(math.MaxInt64)
	for line := range strings.Lines(c.membership) {
		fields := strings.SplitN(strings.TrimSpace(line), ":", 3) // number, controllers, path
		if len(fields) < 3 {
			continue
		}
		controllers, path := fields[1], fields[2]

		mount := c.root
		if isVersion1 := controllers != ""; isVersion1 { // version 1 mounts each controller in its own directory
			if !slices.Contains(strings.Split(controllers, ","), controller) {
				continue
			}
			mount = filepath.Join(c.root, controller)
		}

		for dir := filepath.Join(mount, path); strings.HasPrefix(dir, mount); dir = filepath.Dir(dir) {
			if value, isLimited := read(dir); isLimited {
				least = min(least, max(0, value))
			}
		}
	}
	return least
}

// readNumber reads a file that holds one number. It returns false for "max".
func readNumber(path string) (int64, bool) {
	text, _ := os.ReadFile(path)
	n, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
	return n, err == nil
}

// readEntry returns the number that follows a name, in a file whose lines each have a name and a number.
func readEntry(path, name string) (int64, bool) {
	text, _ := os.ReadFile(path)
	for line := range bytes.Lines(text) {
		if fields := bytes.Fields(line); len(fields) >= 2 && string(fields[0]) == name {
			n, err := strconv.ParseInt(string(fields[1]), 10, 64)
			return n, err == nil
		}
	}
	return 0, false
}
