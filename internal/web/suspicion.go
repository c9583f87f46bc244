package web

import "gossip/internal/experiment"

func newSuspicionInspector(*experiment.Setup) inspector { return nil }
