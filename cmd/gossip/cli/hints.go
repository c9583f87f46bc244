package cli

import (
	"cmp"
	"strings"

	"gossip/internal/base/lazyre"
)

// networkCommand matches a command that acts on a running network, where a hint suggests it. The match includes what
// follows the name of the command. That is either a flag with which the command needs no added -N (-N itself, --help or
// --all), or else a space, a punctuation mark or the end of the line.
var networkCommand = lazyre.New(`gossip (list-(nodes|members|topics)|(add|remove|restart)-node|stop-network|` +
	`send-message|get-messages|sample-peers|connect|subscribe|locate|trace|plot|logs|faults?|heal|get|set(-tag)?)` +
	`(( --forget)? -N | --help| --all| |,|;|\n|$)`)

// nameNetwork adds -N to the commands in a hint or a note if the network is not the default. Without -N, they would
// act on another network.
func (c *cli) nameNetwork(hint string) string {
	if c.network == cmp.Or(c.getenv("GOSSIP_NETWORK"), "default") {
		return hint
	}

	return networkCommand().ReplaceAllStringFunc(hint, func(match string) string {
		needsNoName := strings.Contains(match, " -") // the match ends with -N, --help or --all
		if needsNoName {
			return match
		}
		command := strings.TrimRight(match, " ,;\n")
		separator := match[len(command):]
		return command + " -N " + c.network + separator
	})
}
