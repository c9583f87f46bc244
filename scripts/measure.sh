#!/usr/bin/env bash
# Prints every timing and memory figure of doc/measurements.md, in the order of its sections:
#
#   scripts/measure.sh bin/gossip [RUNS]
#
# Run it from the root of the checkout, on an idle Linux machine. It needs jq and GNU time. The section on
# several hosts needs root, and is skipped otherwise.
set -euo pipefail

program=$(realpath "${1:?usage: scripts/measure.sh path/to/gossip [runs]}")
runs=${2:-5}
go=${GO:-go}
for tool in jq /usr/bin/time; do
	command -v $tool >/dev/null || { echo "$tool is not installed; in Debian the packages are jq and time" >&2; exit 1; }
done
work=$(mktemp -d)
export GOSSIP_STATE_DIR=$work/state
unset GOSSIP_NETWORK
trap '"$program" stop-network --all >/dev/null 2>&1 || true; rm -rf "$work"' EXIT

section() { printf '\n## %s\n\n' "$1"; }
gossip() { "$program" "$@"; }
start() { gossip start-network --seed 7 --ports-origin 0 -q "$@"; }
stop() { gossip stop-network >/dev/null; }
pids() { gossip list-nodes -o json | jq '.nodes[].pid'; }
median() { sort -g | awk '{ v[NR] = $1 } END { printf "%.4g\n", (v[int((NR + 1) / 2)] + v[int(NR / 2) + 1]) / 2 }'; }
bench() { "$go" run ./scripts/bench -program "$program" -runs "$runs" "$@"; }
benchmark() { "$go" test -run '^$' -bench "$@" | grep '^Benchmark'; }

# throughput FLAG... prints the messages per second of a network that was started with the flags.
throughput() {
	start "$@"
	gossip bench --messages 20000 -o json | jq .messages_per_s
	stop
}

# relative_throughput FLAG... prints the median ratio of the throughput with the flags to that without.
relative_throughput() {
	for _ in $(seq "$runs"); do
		jq -n "$(throughput "$@") / $(throughput)"
	done | median
}

# private_memory prints the median private memory of 200 idle nodes, in KiB.
private_memory() {
	start -n 200
	for pid in $(pids); do awk '/^Private_Dirty/ { print $2 }' "/proc/$pid/smaps_rollup"; done | median
	stop
}

# cpu_seconds prints the CPU time that all nodes have used.
cpu_seconds() {
	for pid in $(pids); do cat "/proc/$pid"/task/*/schedstat; done | awk '{ ns += $1 } END { print ns / 1e9 }'
}

# timed COMMAND... prints the median wall time and peak memory of a command.
timed() {
	for _ in $(seq "$runs"); do /usr/bin/time -f '%e %M' "$@" 2>&1 >/dev/null | tail -n 1; done >"$work/times"
	echo "$(cut -d' ' -f1 "$work/times" | median) s, $(awk '{ print $2 / 1024 }' "$work/times" | median) MiB"
}

section Machine
sed -n 's/^model name\s*: //p' /proc/cpuinfo | uniq -c
grep MemTotal /proc/meminfo
uname -sr
gossip version

section Throughput
contenders=flood,dedup,dedup/5ms,rumor,antientropy,hybrid,plumtree
bench -nodes '' -compare 16 -budget 20m -protocols $contenders
echo "--durable: $(relative_throughput --durable) of the default"
echo "TLS: $(relative_throughput --host 0.0.0.0) of the default"

section Batching
lingers=dedup,dedup/1ms,dedup/5ms,dedup/20ms
bench -nodes '' -compare 16 -budget 20m -rate 2000 -only $lingers -protocols $lingers

section 'Network size'
bench -compare ''

section Memory
echo "idle node of gossip-node: $(private_memory) KiB"
cp "$program" "$work/gossip" # a copy has no gossip-node beside it
echo "idle node of gossip: $(program=$work/gossip private_memory) KiB"
benchmark Relay ./internal/node
benchmark Member -benchtime 1x ./internal/node

section 'Cost of memberships'
for membership in sampling hyparview swim; do
	start -n 100 --membership $membership
	before=$(cpu_seconds)
	sleep 20
	echo "$membership: $(jq -n "($(cpu_seconds) - $before) / 20 * 1000 | round / 1000") % of a core per node"
	stop
done
benchmark Members -benchtime 1x ./internal/sim

section 'Shared state'
benchmark DurableKeys -benchtime 3x ./internal/node
seq 50000 | sed 's/.*/key& value&/' >"$work/keys"
for _ in $(seq "$runs"); do
	start
	begin=$EPOCHREALTIME
	gossip set - <"$work/keys" >/dev/null
	for node in $(seq 16); do
		until gossip get key50000 --node "$node" >/dev/null 2>&1; do sleep 0.01; done
	done
	spread=$EPOCHREALTIME
	gossip restart-node 5 >/dev/null
	jq -nr "[$spread - $begin, $EPOCHREALTIME - $spread] | @tsv"
	stop
done >"$work/times"
echo "50,000 keys at all nodes: $(cut -f1 "$work/times" | median) s; restart-node: $(cut -f2 "$work/times" | median) s"

section 'Several hosts'
if [[ $(id -u) = 0 ]]; then scripts/hosts.sh "$program" "$runs"; else echo 'skipped: it needs root'; fi

section Simulator
for flags in 'random 3 --protocol dedup' 'random 3 --protocol flood' 'full --synchronous --protocol rumor --param k=1' \
	'full --synchronous --protocol averaging --until 20'; do
	read -ra words <<<"$flags"
	echo "$flags: $(timed "$program" simulate "${words[@]}" -n 1e6 --runs 1 --seed 1)"
done
