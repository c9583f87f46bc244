package peercred

import (
	"fmt"
	"math"
	"os"
	"strings"
	"sync"
)

// isAmbiguous reports whether the ID of root or of this process's user can mean several users. A user namespace
// shows all users that it does not map with the overflow ID, see user_namespaces(7).
func isAmbiguous(user int) bool {
	overflow, inUse := overflowUser()
	return inUse && user == overflow
}

var overflowUser = sync.OnceValues(func() (user int, inUse bool) {
	user = 65534
	text, _ := os.ReadFile("/proc/sys/kernel/overflowuid")
	_, _ = fmt.Sscan(string(text), &user) // on failure the default stays
	if user != 0 && user != os.Geteuid() {
		return user, false // callers with that ID are refused anyway
	}
	mapping, err := os.ReadFile("/proc/self/uid_map")
	return user, err == nil && !mapsAllUsers(string(mapping))
})

// mapsAllUsers reads the text of a uid_map. Its ranges never overlap.
func mapsAllUsers(mapping string) bool {
	var total uint64
	for line := range strings.Lines(mapping) {
		var inside, outside, count uint64
		_, _ = fmt.Sscan(line, &inside, &outside, &count) // a line that cannot be read maps nobody
		total += count
	}
	return total >= math.MaxUint32
}
