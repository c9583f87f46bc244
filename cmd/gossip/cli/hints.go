package cli

import (
	"cmp"
	"strings"

	"gossip/internal/base/lazyre"
)

// networkCommand matches a suggested command that acts on a running network, together with what follows its name:
// either a flag that makes adding -N unnecessary, or a separator.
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
