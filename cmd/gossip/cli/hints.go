package cli

import (
	"cmp"
	"strings"

	"gossip/internal/base/lazyre"
)

// networkCommand matches a suggested command that acts on a running network, and a flag behind it that makes -N
// unnecessary.
var networkCommand = lazyre.New(`gossip (list-(nodes|members|topics)|(add|remove|restart)-node|stop-network|` +
	`send-message|get-messages|sample-peers|connect|subscribe|locate|trace|plot|logs|faults?|heal|get|set(-tag)?)` +
	`(( --forget)? -N | --help| --all| |,|;|\n|$)`)

// nameNetwork adds -N to the commands in a hint or a note, which would otherwise act on another network.
func (c *cli) nameNetwork(hint string) string {
	if c.network == cmp.Or(c.getenv("GOSSIP_NETWORK"), "default") {
		return hint
	}
	return networkCommand().ReplaceAllStringFunc(hint, func(match string) string {
		if strings.Contains(match, " -") {
			return match
		}
		command := strings.TrimRight(match, " ,;\n")
		return command + " -N " + c.network + match[len(command):]
	})
}
