package netmodel

import "gossip/internal/model/link"

// The tables that this package makes. Package lookup describes them.
type (
	Table       = link.Table
	RegionTimes = link.RegionTimes
	Uploads     = link.Uploads
)

const gap = link.Gap
