package running

import (
	"cmp"
	"strings"

	"gossip/internal/base/lazyre"
)

// networkCommand finds the commands in a hint that act on a running network. A match includes what follows the name of
// the command, which is one of two things:
//   - The flag -N, --help or --all. The command then needs no added -N.
//   - A space, a comma, a semicolon or the end of the line.
var networkCommand = lazyre.New(`gossip (list-(nodes|members|topics)|(add|remove|restart)-node|stop-network|` +
	`send-message|get-messages|sample-peers|connect|subscribe|locate|trace|plot|logs|faults?|heal|get|set(-tag)?)` +
	`(( --forget)? -N | --help| --all| |,|;|\n|$)`)

// NameNetwork adds -N to the commands in a hint or a note if the network is not the default. Without -N, they would
// act on another network.
func (c *Command) NameNetwork(hint string) string {
	if c.Network == cmp.Or(c.Getenv("GOSSIP_NETWORK"), "default") {
		return hint
	}

	return networkCommand().ReplaceAllStringFunc(hint, func(match string) string {
		needsNoName := strings.Contains(match, " -") // the match ends with -N, --help or --all
		if needsNoName {
			return match
		}
		command := strings.TrimRight(match, " ,;\n")
		separator := match[len(command):]
		return command + " -N " + c.Network + separator
	})
}
