package netmodel

import "gossip/internal/netmodel/lookup"

// The tables that this package makes. Package lookup describes them.
type (
	Table       = lookup.Table
	RegionTimes = lookup.RegionTimes
	Uploads     = lookup.Uploads
)

const gap = lookup.Gap
