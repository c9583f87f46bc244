package agentlog

import "strings"

// software is what lines tell about the program that wrote them. A greater value tells more.
type software uint8

const (
	noSoftware    software = iota
	anyGoKit               // a program that logs like Loki, and may have nothing to do with memberlist
	anyMemberlist          // any program that uses memberlist
	swarm
	anySerf // any program that uses Serf
	serfAgent
	consul
	nomad
	alertmanager
	dskit
	alloy
)

var products = [...]Product{
	anyMemberlist: Memberlist, swarm: Swarm, anySerf: Serf, serfAgent: Serf,
	consul: Consul, nomad: Nomad, alertmanager: Alertmanager, dskit: Dskit, alloy: Alloy,
}

// isVague reports whether lines of this software may be from one of several products.
func (s software) isVague() bool { return s < serfAgent }

// ofPool returns the software of the pool to which a log of this software may belong.
func (s software) ofPool() software {
	if s == anyGoKit {
		return dskit
	}
	return s
}

// readFields takes the signs of a program from the fields of a line.
func (l *line) readFields(f *fields) {
	l.readModule(f.module)

	switch {
	case strings.HasPrefix(f.caller, "memberlist_") || f.component == "memberlist TCPTransport":
		l.setSoftware(dskit)
	case f.component == "memberlist" && f.service == "cluster":
		l.readModule(f.component)
		l.setSoftware(alloy)
	case f.component == "memberlist":
		l.readModule(f.component)
	case f.component == "cluster" && l.level == debugLevel:
		l.setSoftware(alertmanager)
	case f.caller != "":
		l.software = max(l.software, anyGoKit)
	}
}

// readModule takes the signs of a program and a pool from the name of a logger, such as "agent.server.serf.wan".
func (l *line) readModule(module string) {
	first, rest, _ := strings.Cut(module, ".")
	switch first {
	case "memberlist":
		l.software = max(l.software, anyMemberlist)
		l.isOfLibrary = true
	case "serf":
		l.software = max(l.software, anySerf)
		l.isOfLibrary = true
	case "nomad":
		l.setSoftware(nomad)
	case "agent":
		l.readAgentModule(rest)
	}
}

func (l *line) readAgentModule(module string) {
	role, rest, _ := strings.Cut(module, ".")
	switch role {
	case "server", "client", "leader", "router", "anti_entropy", "dns", "http":
		l.software = consul
		l.isServer = role == "server"

		_, pool, _ := strings.Cut(rest, ".")
		l.isWAN = strings.HasPrefix(pool, "wan")
		l.hasPool = l.isWAN || strings.HasPrefix(pool, "lan")
	}
}

// setSoftware is for the programs that have only one pool.
func (l *line) setSoftware(s software) {
	l.software = s
	l.hasPool = true
}
