package cli

import (
	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/running"
)

func newLineProtocolTopic(c *running.Command) *cobra.Command {
	return newTopic(c, "line-protocol", "How to talk to a node with nc, telnet or a program", `
Each node is a TCP server, by default on port 7000 plus its ID. Send it one line, and it replies with one line of JSON:

  echo '/NEW hello' | nc localhost 7001
  echo '/GET' | nc localhost 7010

  /NEW hello              publish a message; /NEW 3|hello has the relay limit 3
  /GET                    list the messages with their paths, and mark them read
  /GET unread shortest    only unread (or read) ones; only the shortest (or
                          longest) paths; each word may be omitted
  /PEERS                  list the peers
  /REMOVE 2               remove peer 2 from this node's peers
  /RELAY ["hi_1", [2]]    pass on the message hi_1 as if from peer 2; no reply

Letter case does not matter in verbs and filters, a colon may replace the first space, and a line may end in CRLF.
/HELP lists all verbs with examples. A connection carries one request, or any number after /OPEN:

  printf '/OPEN\n/NEW a\n/NEW b\n' | nc -w 1 localhost 7001

Nodes serve only you and root. Where the system cannot identify callers, as on macOS, they require TLS with the
network's key; there, nc and telnet need a network that was started with --open.`, nil)
}
