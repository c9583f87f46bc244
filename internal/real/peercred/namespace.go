package peercred

import (
	"fmt"
	"math"
	"os"
	"strings"
	"sync"
)

// isAmbiguous reports whether a user ID can stand for several users. A user namespace shows all users that it does not
// map under one ID, the overflow ID; see user_namespaces(7). The argument must be the ID of root or of this process.
func isAmbiguous(user int) bool {
	overflow, isRisky := overflowUser()
	return isRisky && user == overflow
}

// overflowUser returns the overflow ID. isRisky is true if unmapped users could pass for the owner: the namespace
// leaves some users unmapped, and the overflow ID is also the ID of root or of this process.
var overflowUser = sync.OnceValues(func() (user int, isRisky bool) {
	user = 65534 // the kernel's default
	text, _ := os.ReadFile("/proc/sys/kernel/overflowuid")
	_, _ = fmt.Sscan(string(text), &user) // on failure the default stays
	if user != 0 && user != os.Geteuid() {
		return user, false // a caller with the overflow ID is refused, like any other stranger
	}

	mapping, err := os.ReadFile("/proc/self/uid_map")
	return user, err == nil && !mapsAllUsers(string(mapping))
})

// mapsAllUsers reports whether the text of a uid_map covers all user IDs. It adds up the sizes of the ranges, which
// never overlap.
func mapsAllUsers(mapping string) bool {
	var total uint64
	for line := range strings.Lines(mapping) {
		var inside, outside, count uint64
		_, _ = fmt.Sscan(line, &inside, &outside, &count) // a line that cannot be read maps nobody
		total += count
	}
	return total >= math.MaxUint32
}
