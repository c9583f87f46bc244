# Everything that is done to this project is a target here. Needs Go and make, and on the first run
# the modules in go.mod; nothing else has to be installed. Targets that check change nothing.

GO      ?= go
RUFF    ?= ruff
BIN     ?= bin
PREFIX  ?= /usr/local
SITE    ?= site
FUZZ    ?= 30s
RUNS    ?= 5
SOAK    ?= 10m
SEEDS   ?= 500
PLANS   ?= 1000
CHECKS  ?= 1000
PLATFORMS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64

# The programs are static, contain no paths of this machine and no debug information, and name their commit if git can
# tell it. Go compiles every package again for other settings, so the tests and the linters use these too. The flags of
# the compiler are repeated in .ci/as-plain-user, scripts/dist/contents.go and internal/test/e2e/install_linux_test.go.
BUILD_FLAGS = -trimpath -gcflags=all=-dwarf=false -ldflags=-w -buildvcs=$(BUILDVCS)
RELEASE_ENV = CGO_ENABLED=0 GOFLAGS='$(shell $(GO) env GOFLAGS) $(BUILD_FLAGS)'
RELEASE_GO = $(RELEASE_ENV) $(GO)
BUILDVCS = $(if $(shell git rev-parse HEAD 2>/dev/null),auto,false)

# COUNT=1 bypasses Go's test cache. make lint runs all of vet, so the tests need not run a part of it.
TEST = $(RELEASE_GO) test -vet=off$(if $(COUNT), -count=$(COUNT))

# A test that -run selects takes all its cases, where make test takes a sample.
ALL_CASES = -run . -skip '^TestLong'

# The portable packages only compute, and also compile for the browser. The others use processes and sockets.
PORTABLE_PACKAGES = $(patsubst %,./internal/%/...,sim plugin study web core files model base) ./topology/...
PROCESS_PACKAGES = ./cmd/... $(patsubst %,./internal/%/...,cluster judge live real test) ./protocol/... ./scripts/...

STATICCHECK = honnef.co/go/tools/cmd/staticcheck
E2E_PACKAGE = ./internal/test/e2e
LONG_PACKAGES = $(sort $(dir $(shell grep -rl --include '*_test.go' '^func TestLong' .)))

# The commands have scripts that make test ends early. Other packages take their samples with package testenv.
SAMPLING_FILES = $(shell grep -rlE --include '*_test.go' --exclude-dir cmd 'testenv\.(Sample|IsSelected)' .)
SAMPLING_PACKAGES = ./cmd/... $(sort $(dir $(SAMPLING_FILES)))

.PHONY: build
build: ## build bin/gossip, and bin/gossip-node, with which nodes use less memory
	$(RELEASE_GO) build -o $(BIN)/ ./cmd/...

.PHONY: demo
demo: build ## run a network from start to stop, and show each command
	@scripts/demo.sh $(BIN)/gossip

.PHONY: test test-processes test-portable
test: ## run the tests of every command and package
	$(TEST) ./...

test-processes:
	$(TEST) $(PROCESS_PACKAGES)

test-portable:
	$(TEST) $(PORTABLE_PACKAGES)

# The long end-to-end tests run alone, because they build many programs. The target build fills Go's cache for them.
.PHONY: test-long
test-long: build ## run all cases, and the long tests: browser, Nomad, papers, chaos, installation, the manual
	$(TEST) $(ALL_CASES) $(SAMPLING_PACKAGES)
	$(TEST) -timeout 30m -run '^TestLong' $(E2E_PACKAGE)
	$(TEST) -timeout 30m -parallel 8 -run '^TestLong' $(filter-out $(E2E_PACKAGE)/,$(LONG_PACKAGES))

.PHONY: race
race: ## run the packages that have goroutines under the race detector, which needs a C compiler
	$(RELEASE_ENV) scripts/race.sh

.PHONY: ci
ci: export COUNT = 1
ci: test ## what continuous integration runs: test, test-long, race and lint
	@$(MAKE) --no-print-directory -j2 ci-waiting ci-computing

# The long and the race tests often wait. Meanwhile the linters run, at the lowest priority.
.PHONY: ci-waiting ci-computing
ci-waiting:
	@$(MAKE) --no-print-directory test-long
	@$(MAKE) --no-print-directory race

ci-computing:
	@nice -n 19 $(MAKE) --no-print-directory lint

.PHONY: install
install: build ## install the programs, man pages, completions and manual below PREFIX (/usr/local)
	$(RELEASE_GO) run ./scripts/dist -program $(BIN)/gossip -prefix '$(DESTDIR)$(PREFIX)'

.PHONY: dist
dist: build ## write reproducible archives for PLATFORMS and of the site, and their checksums, to dist/
	rm -rf dist
	$(RELEASE_GO) run ./scripts/dist -program $(BIN)/gossip -platforms '$(PLATFORMS)' -out dist

.PHONY: site
site: ## write the web UI as a static site into SITE (site), with the lessons in its folder my-lessons
	@echo 'Compiling the program that writes the site.'
	$(RELEASE_GO) run ./scripts/dist -site '$(SITE)'

.PHONY: e2e
e2e: ## run the tests with real processes only, the long ones too
	$(TEST) -timeout 30m -run . $(E2E_PACKAGE)
	$(TEST) -timeout 30m -run . ./cmd/gossip/... ./internal/cluster/... ./internal/real/proc ./internal/real/node

.PHONY: fuzz
fuzz: ## fuzz every parser for FUZZ (30s) each, and draw CHECKS (1000) new cases for every property
	$(RELEASE_ENV) scripts/fuzz.sh $(FUZZ) $(CHECKS)

# The macOS packages are compiled only for their types, so without optimization. staticcheck is started with
# go run, because go tool ignores the build flags, and would compile the standard library again.
.PHONY: lint
lint: ## gofmt, vet (also for macOS), a build for js, staticcheck, and the installed linters of other languages
	gofmt -d cmd internal protocol topology scripts
	$(RELEASE_GO) vet ./...
	GOOS=darwin $(GO) vet -gcflags='all=-N -l -dwarf=false' ./...
	GOOS=js GOARCH=wasm $(RELEASE_GO) build $(PORTABLE_PACKAGES)
	GOOS=js GOARCH=wasm $(RELEASE_GO) vet ./internal/web/worker
	$(RELEASE_GO) run $(STATICCHECK) ./...
	scripts/lint.sh

.PHONY: lint-contenders
lint-contenders: ## vet and staticcheck for the modules with go-libp2p-pubsub and memberlist, which it downloads
	$(RELEASE_GO) build -o $(BIN)/tools/ $(STATICCHECK)
	cd scripts/memberlist && $(RELEASE_GO) vet . && $(RELEASE_ENV) '$(abspath $(BIN))/tools/staticcheck' .
	cd scripts/libp2p && $(RELEASE_GO) vet . && $(RELEASE_ENV) '$(abspath $(BIN))/tools/staticcheck' .

.PHONY: fmt
fmt: ## format the sources
	gofmt -w cmd internal protocol topology scripts
	@if command -v $(RUFF) >/dev/null; then $(RUFF) format --no-cache $$(find * -name '*.py'); fi

.PHONY: cover
cover: ## report the test coverage of each package
	$(TEST) $(ALL_CASES) -cover ./...

.PHONY: bench
bench: build ## write the figures of doc/reference/measurements.md and the README from one run; takes 15 to 25 minutes
	$(RELEASE_GO) run ./scripts/bench -program $(BIN)/gossip -runs $(RUNS) -write .

.PHONY: bench-go
bench-go: ## run every Go benchmark once, except that of make maelstrom
	$(TEST) -run '^$$' -bench . -benchtime 1x -timeout 30m ./internal/... ./protocol/... ./topology/...

.PHONY: maelstrom
maelstrom: ## measure gossip maelstrom under gossip judge, and the judge itself: 14 settings, 30 s each
	$(TEST) -run '^$$' -bench Maelstrom -timeout 20m ./cmd/gossip/internal/commands/judging

.PHONY: sim
sim: ## test every protocol with SEEDS (500) random fault plans in the simulator
	$(TEST) -count=1 -run 'Storms|Mass|Mend' ./internal/sim -seeds $(SEEDS)

.PHONY: heal
heal: ## test that the overlay of every membership heals, with PLANS (1000) random fault plans each
	$(TEST) -count=1 -timeout 0 -run 'OverlaysHeal' ./internal/sim -plans $(PLANS)

.PHONY: reproduce
reproduce: build ## compare the simulator with papers, formulas and an independent implementation
	$(BIN)/gossip reproduce

.PHONY: soak
soak: build ## keep a network under load and faults for SOAK (10m), and check for lost messages and leaks
	$(RELEASE_GO) run ./scripts/soak -program $(BIN)/gossip -duration $(SOAK)

.PHONY: hosts
hosts: build ## as root: a network on three network namespaces, one of which is cut off for a minute
	scripts/hosts.sh $(BIN)/gossip $(RUNS)

.PHONY: doc
doc: ## update the generated tables of the manual, and the output that it shows
	$(TEST) -run '^TestReferenceTables$$' ./cmd/gossip/internal/commands/study -update
	$(TEST) -timeout 30m -run '^Test(Readme|LongManual)$$' ./internal/test/e2e -update

.PHONY: animation
animation: ## record the pictures of the web UI in the README and the guide; needs Chromium
	$(TEST) -count=1 -run '^TestRecordTheAnimation$$' ./internal/live/ui -animation '$(abspath doc/guides/web-ui.gif)'

.PHONY: man
man: build ## write the man pages to man/
	rm -rf man
	$(BIN)/gossip gen-man man

.PHONY: clean
clean: ## remove what was built, except the site, which may have your lessons
	rm -rf $(BIN) man dist

.PHONY: help
help: ## list the targets
	@grep -hE '^[a-z0-9-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/^([a-z0-9-]+):[^#]*## (.*)/\1\t\2/' | expand -t 12
