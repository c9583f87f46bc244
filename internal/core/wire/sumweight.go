package wire

import (
	"fmt"
	"strconv"

	"gossip/internal/core/gossip"
)

// appendSumWeight appends [sum,weight].
func appendSumWeight(b []byte, p gossip.Packet) []byte {
	b = appendFloat(append(b, '['), p.SumWeight.Sum)
	b = appendFloat(append(b, ','), p.SumWeight.Weight)
	return append(b, ']')
}

func parseSumWeight(_ *Parser, _ *gossip.PacketKind, payload []byte) (p gossip.Packet, err error) {
	p.SumWeight.Sum, p.SumWeight.Weight, err = parsePair(payload)
	return p, err
}

// appendValue appends [value,exchange number]. The value is stored in p.SumWeight.Sum. The exchange number is p.Number,
// which pairs a reply with its request.
func appendValue(b []byte, p gossip.Packet) []byte {
	b = appendFloat(append(b, '['), p.SumWeight.Sum)
	b = strconv.AppendUint(append(b, ','), uint64(p.Number), 10)
	return append(b, ']')
}

func parseValue(_ *Parser, _ *gossip.PacketKind, payload []byte) (p gossip.Packet, err error) {
	value, number, err := parsePair(payload)
	if err != nil {
		return p, err
	}

	p.SumWeight.Sum = value
	p.Number = uint16(number)
	if float64(p.Number) != number { // the conversion has changed the number
		return p, fmt.Errorf("exchange number %v in %s is not an integer between 0 and 65535", number, excerpt(payload))
	}
	return p, nil
}

// appendFloat appends a finite number as JSON, with enough digits that parsing restores the same bits.
func appendFloat(b []byte, x float64) []byte { return strconv.AppendFloat(b, x, 'g', -1, 64) }

func parsePair(payload []byte) (first, second float64, err error) {
	var pair []*float64 // null becomes nil
	if err := ParseLists(payload, &pair); err != nil {
		return 0, 0, err
	}
	if len(pair) != 2 || pair[0] == nil || pair[1] == nil {
		return 0, 0, fmt.Errorf("%s is not a pair of numbers", excerpt(payload))
	}
	return *pair[0], *pair[1], nil
}
