//go:build !portable

package proc

import (
	"math"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLimitsOfControlGroups(t *testing.T) {
	t.Parallel()
	const none = math.MaxInt64
	for name, test := range map[string]struct {
		membership           string
		files                map[string]string
		memory, tasks, cores int64
	}{
		"version 2, with limits in two levels": {"0::/user/login\n", map[string]string{
			"user/memory.max": "1000", "user/memory.current": "700", "user/memory.stat": "anon 9\nfile 200\n",
			"user/login/memory.max": "max", "user/login/pids.max": "50", "user/login/pids.current": "8",
			"user/cpu.max": "250000 100000", "user/login/cpu.max": "max 100000",
		}, 500, 42, 3},
		"version 1": {"5:pids:/job\n4:cpu,cpuacct:/job\n3:memory:/job\n1:name=systemd:/x\n", map[string]string{
			"memory/job/memory.limit_in_bytes": "1000", "memory/job/memory.usage_in_bytes": "700",
			"memory/job/memory.stat": "cache 1\ntotal_cache 100\n", "pids/job/pids.max": "30",
			"pids/job/pids.current": "10", "cpu/job/cpu.cfs_quota_us": "50000", "cpu/job/cpu.cfs_period_us": "100000",
		}, 400, 20, 1},
		"version 1 in a container, whose group is the root": {"3:memory:/docker/abc\n2:cpu:/docker/abc\n",
			map[string]string{"memory/memory.limit_in_bytes": "1000", "memory/memory.usage_in_bytes": "2000",
				"cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100000"}, 0, none, none},
		"no groups": {"", nil, none, none, none},
	} {
		c := cgroups{t.TempDir(), test.membership}
		for path, text := range test.files {
			path = filepath.Join(c.root, path)
			require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
			require.NoError(t, os.WriteFile(path, []byte(text+"\n"), 0o600))
		}
		assert.Equal(t, []int64{test.memory, test.tasks, test.cores},
			[]int64{c.memoryLeft(), c.tasksLeft(), c.cores()}, name)
	}
}
