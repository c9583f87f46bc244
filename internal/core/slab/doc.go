// Package slab stores many small values in few large blocks. The protocol core and the protocols use it where a
// simulation of a million nodes would otherwise spend its time on allocations.
//
//   - Allocator hands out short, long-lived slices.
//   - Chunks is a list whose elements do not move when it grows, and whose beginning can be freed.
package slab
