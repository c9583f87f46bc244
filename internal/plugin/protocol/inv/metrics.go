package inv

import (
	"math"

	"gossip/protocol"
)

// idBytes is the size of an entry of Bitcoin's inv and getdata: a type of 4 bytes and a hash of 32.
const idBytes = 36

// counts is what a node has sent and received since its start.
type counts struct {
	idsSent, idsReceived int64 // the number of IDs in sent and received Inv packets
	idsRequested         int64 // the number of IDs in received GetData packets
	textBytes            int64 // the total size of the texts of received messages
}

// The names of the metrics.
const (
	idsPerLink    = "per_link"
	announceBytes = "announce_bytes"
	totalBytes    = "total_bytes"
	announceShare = "announce_share"
)

func metrics() []protocol.Metric {
	return []protocol.Metric{
		{Name: idsPerLink, Unit: "IDs", Doc: "announcements per link and message, in both directions together"},
		{Name: announceBytes, Unit: "bytes",
			Doc: "announcements that a node has received, at Bitcoin's 36 bytes per ID"},
		{Name: totalBytes, Unit: "bytes",
			Doc: "announcements, requests and texts that a node has received, at Bitcoin's 36 bytes per ID"},
		{Name: announceShare, Unit: "fraction", Ratio: [2]string{announceBytes, totalBytes},
			Doc: "the fraction of the bytes that announcements take"},
	}
}

func (n *node) Measure(e protocol.Oracle, metric string) float64 {
	c := &n.counts
	announced := float64(idBytes * c.idsReceived)
	total := float64(idBytes*(c.idsReceived+c.idsRequested) + c.textBytes)

	switch metric {
	case idsPerLink:
		_, messages := e.Stored()
		links := e.Peers().Len()
		return float64(c.idsSent+c.idsReceived) / (float64(links) * float64(messages))
	case announceBytes:
		return announced
	case totalBytes:
		return total
	}
	return math.NaN()
}
