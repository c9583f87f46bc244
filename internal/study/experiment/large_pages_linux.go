//go:build !race

package experiment

import (
	"bytes"
	"os"
	"runtime/debug"
	"strings"
	"unsafe"

	"golang.org/x/sys/unix"
)

// useLargePages asks the kernel to use large pages for the next size bytes of the heap. A simulation of a
// million nodes reads memory in random order: with pages of 4 KiB, the processor spends a fifth of the time
// on translating addresses.
//
// The Go runtime has no call for this, but it reuses freed memory. So we allocate a block, request large pages for it,
// and free it without touching it. Later allocations then reuse the block. We do nothing if the address space is
// limited, because allocating the block could fail.
func useLargePages(size int64) {
	if size <= 0 || addressSpaceLimited() {
		return
	}

	// A Builder allocates without clearing. make would clear reused memory, and thereby touch it.
	var builder strings.Builder
	builder.Grow(int(size))
	_ = builder.WriteByte(0) // StringData needs a string that is not empty
	block := unsafe.Slice(unsafe.StringData(builder.String()), size)
	_ = unix.Madvise(block, unix.MADV_HUGEPAGE) // without large pages the run is only slower

	builder.Reset()
	debug.FreeOSMemory()
}

// addressSpaceLimited reports whether allocated memory counts against a limit before it is touched.
func addressSpaceLimited() bool {
	var limit unix.Rlimit
	if unix.Getrlimit(unix.RLIMIT_AS, &limit) != nil || limit.Cur != unix.RLIM_INFINITY {
		return true
	}

	const neverOvercommit = "2"
	mode, err := os.ReadFile("/proc/sys/vm/overcommit_memory")
	return err != nil || string(bytes.TrimSpace(mode)) == neverOvercommit
}
