package web

import "gossip/internal/experiment"

type overlay struct{}

func newOverlayInspector(*experiment.Setup) inspector { return nil }
