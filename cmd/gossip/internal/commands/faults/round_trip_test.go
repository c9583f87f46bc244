package faults

import (
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
	"gossip/internal/test/testenv"
)

// The commands fault and heal accept, word by word, the text that is printed for each kind of fault and link setting.
func TestPrintedFaultsAreAccepted(t *testing.T) {
	t.Parallel()
	program, err := os.Executable()
	require.NoError(t, err)
	dir := t.TempDir()
	gossip := func(line string) string {
		args := append(strings.Fields(line), "--state-dir", dir)
		out, err := exec.CommandContext(testenv.Patience(t), program, args...).CombinedOutput()
		require.NoError(t, err, "%s: %s", line, out)
		return string(out)
	}
	inject := func(phrase string) (printed string) {
		if strings.HasPrefix(phrase, "restart") {
			gossip("fault crash 2")
		}
		match := regexp.MustCompile(`Injected "(.*)" at`).FindStringSubmatch(gossip("fault " + phrase + " --seed 1"))
		require.NotNil(t, match, phrase)
		return match[1]
	}

	phrases := []string{"cut 1 -> all by 20%", "partition 1 | 2,3", "lie 3 with -5", "churn 20% every 10ms to 10ms",
		"latency 0", "latency normal:2ms,1ms", "upload 1,2=1Gbit,rest=50Mbit", "upload 2 hubs=1Gbit,rest=50Mbit"}
	for _, kind := range fault.Kinds() {
		if kind.Name != "join" && kind.Name != "churn" {
			phrase, _ := fault.Suggest(kind.Name)
			phrases = append(phrases, phrase)
		}
	}
	for _, setting := range settings.Bind(new(pflag.FlagSet), settings.Fault).All {
		phrases = append(phrases, "--"+setting.Name+" "+setting.Example)
	}

	gossip("start-network full -n 6 --zone-sizes 3,3 --protocol push-sum --latency 1ms --seed 1 --ports-origin " +
		strconv.Itoa(testenv.ReservePorts(t)))
	defer gossip("stop-network")
	for _, phrase := range testenv.Sample(8, phrases) {
		printed := inject(phrase)
		gossip("heal all")
		assert.Equal(t, printed, inject(printed))

		if isInstant := strings.HasPrefix(printed, "restart") || strings.HasPrefix(printed, "reset"); !isInstant {
			assert.Contains(t, gossip("faults"), printed)
			assert.Contains(t, gossip("heal "+printed), "Cleared")
		}
	}
}
