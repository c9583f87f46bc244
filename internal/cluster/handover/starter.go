package handover

import (
	"os"
	"strconv"
	"strings"

	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
)

// NodeProgram is the name of the optional program that only runs a node, with less memory than gossip.
const NodeProgram = "gossip-node"

// The file descriptors that a spawned node inherits, after the three standard streams.
const (
	listenerFD = 3 + iota
	reportFD
	lifelineFD
	lockFD
	datagramsFD
	contactsFD
	gateFD
	presenceFD
	privateKeyFD
	publicKeysFD
	dataFD
)

// Files are the open files that a starter gives to a node.
type Files struct {
	Input    *os.File // the standard input
	Log      *os.File // the standard output and error
	Listener *os.File // the bound TCP port: nobody else can take it, and peers can connect before the node runs
	Report   *os.File // a pipe that all nodes share, into which each writes one Report
	Lifeline *os.File // a pipe that all nodes share, from which each reads one byte, see Handover.Released
	Lock     *os.File // the lock of the network, which the node holds until it may outlive its starter
	Presence *os.File // the presence file, whose shared lock the node holds until it ends

	Contacts  *os.File // nil unless Info.HasContacts is true
	Datagrams *os.File // the bound UDP port; nil without a membership, or with TLS
	Gate      *os.File // a pipe that is closed when all nodes are ready; nil without a membership

	PrivateKey *os.File // a pipe with the signing key of the node; nil unless Info.HasKeys is true
	PublicKeys *os.File // the public keys, in a file that all nodes share; nil unless Info.HasKeys is true

	Data *os.File // the training data, in a file that all nodes share; nil unless Info.HasData is true
}

// ByNumber returns the files indexed by their descriptors, as os.ProcAttr takes them.
func (f Files) ByNumber() []*os.File {
	return []*os.File{
		0: f.Input,
		1: f.Log,
		2: f.Log,

		listenerFD:   f.Listener,
		reportFD:     f.Report,
		lifelineFD:   f.Lifeline,
		lockFD:       f.Lock,
		datagramsFD:  f.Datagrams,
		contactsFD:   f.Contacts,
		gateFD:       f.Gate,
		presenceFD:   f.Presence,
		privateKeyFD: f.PrivateKey,
		publicKeysFD: f.PublicKeys,
		dataFD:       f.Data,
	}
}

// infoVariable is the environment variable that has the Info, as JSON.
const infoVariable = "GOSSIP_HANDOVER"

// Info is what a node needs to know about the command that starts it. Its fields must not be renamed, because the
// starter and the node can be of different releases: a running slice may start a node after the program was updated.
type Info struct {
	Dir     struct{ Path string } // the state directory
	Network string
	Before  record.Node // the record of the node before this start; its PID is 0 at the first start
	BootNS  int64       // see record.Network
	Seed    uint64      // see Handover.Seed

	EndWithParent bool // the node ends when its starter does
	Founder       bool // see Handover.IsFounder
	HiddenNodes   bool // see Handover.HasHiddenNodes
	HasContacts   bool // see Handover.Contacts
	HasKeys       bool // see Handover.Keyring
	HasData       bool // see Handover.Data
}

// EnvironmentEntry returns the entry that passes the Info in the environment of the node.
func (i Info) EnvironmentEntry() string { return infoVariable + "=" + string(wire.AppendJSON(nil, i)) }

// The verbs of a Report.
const (
	ReportReady  = "ready"
	ReportFailed = "fail"
)

// A Report is the line that a node writes to its starter: "ready <id>" or "fail <id> <reason>".
type Report struct {
	Verb   string
	Node   int
	Reason string
}

// ParseReport splits a line. Any text gives a Report, so the caller must ignore verbs that it does not know.
func ParseReport(line string) Report {
	verb, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
	digits, reason, _ := strings.Cut(rest, " ")
	id, _ := strconv.Atoi(digits)
	return Report{Verb: verb, Node: id, Reason: reason}
}
