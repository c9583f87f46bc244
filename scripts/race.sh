#!/usr/bin/env bash
# Runs the tests of every package that starts goroutines under the race detector.
set -euo pipefail
cd "$(dirname "$0")/.."

# The reports of the race detector need no debug information, and compiling is an eighth faster without it.
# They keep their full paths. The tests run without cgo, so that the programs which they build come from the cache of
# make build.
race() {
	CGO_ENABLED=1 "${GO:-go}" test -race -gcflags=all=-dwarf=false -trimpath=false -exec 'env CGO_ENABLED=0' \
		-vet=off -count=1 -p 4 -parallel 8 "$@"
}

starts_goroutine='^[[:space:]]*go [[:alpha:]]|[.]Go[(]|[.]AfterFunc[(]|parallel[.][[:upper:]]'
files=$(grep -rlE --include '*.go' --exclude '*_test.go' "$starts_goroutine" ./{cmd,internal,protocol,scripts,topology})

# The simulator only waits for one goroutine at a time. The commands follow below. The contenders are other modules.
exempt='./(internal/sim|cmd/gossip/.*|scripts/memberlist|scripts/libp2p)'
packages=()
for dir in $(xargs -n 1 dirname <<<"$files" | sort -u | grep -vxE "$exempt"); do
	if compgen -G "$dir/*_test.go" >/dev/null; then
		packages+=("$dir")
	fi
done

# The tests of these packages run the goroutines of other packages.
packages+=(./internal/{study/report,web,web/lesson,cluster/record})

# These tests only compute, and the race detector would make each take 5 to 25 s. make test-long runs them.
computing='^Test(LessonsTellTheTruth|Invariants|ARequestChangesNo|RowsAddUpTo|ASampleIsWhat|AFault.*HasAReason)'
race -run . -skip "^TestLong|$computing" "${packages[@]}"

scripts='bench|compare|fault|foreground|logs|maelstrom|metrics|run|send_lines|slices|trace|ui|watch'
commands="^Test(Wait|TheTwoDrivers|MaelstromProcesses|.*Interrupt)|^TestScripts$/^($scripts)$"
race -run "$commands" -skip '^TestLong' ./cmd/gossip/cli ./cmd/gossip/internal/commands/...
