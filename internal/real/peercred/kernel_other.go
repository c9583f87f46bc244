//go:build !linux || portable

package peercred

import (
	"errors"
	"net"
	"net/netip"
)

func userOf(_, _ netip.AddrPort) (int, error) { return 0, errors.ErrUnsupported }

func userOnAnyInterface(_, _ netip.AddrPort) (int, error) { return 0, errors.ErrUnsupported }

func mayBeForeign(net.Conn) bool { return false }
