#!/usr/bin/env bash
# Runs the first network of doc/guides/first-network.md, and more, with a given program: scripts/demo.sh bin/gossip
# The network has a state directory of its own, and is stopped whatever happens. If the usual ports
# are taken, it takes others.
set -euo pipefail

program=${1:?usage: scripts/demo.sh path/to/gossip}
program=$(cd "$(dirname "$program")" && pwd)/$(basename "$program") # older Macs have no realpath
work=$(dirname "$program")/demo
mkdir -p "$work"
cd "$work"
GOSSIP_STATE_DIR=$(mktemp -d)
export GOSSIP_STATE_DIR
unset GOSSIP_NETWORK
trap '"$program" stop-network --all >/dev/null 2>&1 || true; rm -rf "$GOSSIP_STATE_DIR"' EXIT

gossip() {
	local word
	printf '\n$ gossip'
	for word in "$@"; do
		case $word in
		*[!A-Za-z0-9._=-]*) printf ' "%s"' "$word" ;;
		*) printf ' %s' "$word" ;;
		esac
	done
	printf '\n'
	"$program" "$@"
}

busy=11
gossip start-network random-regular 3 --seed 7 --latency 10ms || {
	[ $? -eq $busy ]
	gossip start-network random-regular 3 --seed 7 --latency 10ms --ports-origin 0
}
gossip send-message 1 "Hello World" --wait
gossip get-messages 10
gossip trace "Hello World"
gossip plot --message "Hello World" spread.svg
gossip list-peers 4
gossip remove-node 12
gossip list-peers 4
gossip send-message 1 "Goodbye" --wait
gossip get-messages 4 unread -t
gossip stop-network
cat <<EOT

The network is stopped, and its state is removed. A picture of the message is in
$work/spread.svg

Try next:

  export PATH=$(printf %q "$(dirname "$program")"):\$PATH
  gossip start-network                 # 16 nodes, until gossip stop-network
  gossip send-message 1 "Hello World"
  gossip ui                            # watch and change the network in the browser
  gossip ui --lesson                   # eleven lessons on gossip protocols
  gossip --help                        # all commands
EOT
