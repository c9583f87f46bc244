# Everything that is done to this project is a target here. Needs Go and make, and on the first run
# the modules in go.mod; nothing else has to be installed. Targets that check change nothing.

GO      ?= go
RUFF    ?= ruff
MYPY    ?= mypy
ESLINT  ?= eslint
TSC     ?= tsc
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

# Property tests draw the same cases each time, so that a failure is the fault of a change and not of the
# day; make fuzz draws others, and many. RAPID_SEED=0 draws at random.
export RAPID_SEED ?= 1

# The programs are static, contain no paths of this machine, and name their commit if git can tell it. All
# targets use the same settings, so that they share the build cache.
export CGO_ENABLED := 0
export GOFLAGS := $(filter-out -trimpath -buildvcs=%,$(shell $(GO) env GOFLAGS)) -trimpath \
	-buildvcs=$(if $(shell git rev-parse HEAD 2>/dev/null),auto,false)

# Tests with real processes share one build. They mostly wait, so more run at once than there are cores.
# A larger heap saves time in the linker and in the tests.
GO_TEST = GOGC=400 $(GO) test -vet=off -parallel 8
TEST = GOSSIP_TEST_PROGRAM='$(abspath $(BIN))/gossip' $(GO_TEST) -count=1

# These packages only compute, so Go's cache can skip their unchanged tests, unless COUNT is set. The cache does not
# know that the tests of the others depend on the built program.
PORTABLE_PACKAGES = $(patsubst %,./internal/%/...,sim plugin study web core files model base) ./topology/...
OTHER_PACKAGES = $(filter-out $(shell $(GO) list $(PORTABLE_PACKAGES)),$(shell $(GO) list ./...))

E2E_PACKAGE = ./internal/test/e2e

# The packages whose tests wait longest start first, so that the others compute meanwhile.
WAITING_PACKAGES = ./cmd/gossip/cli $(E2E_PACKAGE) ./internal/live/ui

SOURCE_DIRS = ./cmd ./internal ./protocol ./scripts ./topology
packagesOf = $(patsubst %/,%,$(sort $(dir $(1))))
WITH_LONG_TESTS = $(call packagesOf,$(shell grep -rl --include '*_test.go' '^func TestLong' $(SOURCE_DIRS)))

PYTHON_SOURCES = $(shell find cmd internal topology scripts -name '*.py')

# The libraries that make bench compares with have modules of their own, which take minutes to compile.
CONTENDER_MODULES = scripts/memberlist scripts/libp2p

# make race tests every package that starts goroutines, which it finds by this pattern.
STARTS_GOROUTINE = ^[[:space:]]*go [[:alpha:]]|[.]Go[(]|[.]AfterFunc[(]|parallel[.][[:upper:]]
GOROUTINE_FILES = $(shell grep -rlE --include '*.go' --exclude '*_test.go' '$(STARTS_GOROUTINE)' $(SOURCE_DIRS))
WITH_TESTS = $(call packagesOf,$(shell find $(SOURCE_DIRS) -name '*_test.go'))
WITH_GOROUTINES = $(filter $(WITH_TESTS),$(call packagesOf,$(GOROUTINE_FILES)))

# The slowest packages start first. RACE_ALSO has packages whose tests run the goroutines of other packages.
RACE_FIRST = $(addprefix ./internal/,real/node judge study/experiment)
RACE_ALSO = $(addprefix ./internal/,study/report web web/lesson cluster/record)

# The simulator only waits for one goroutine at a time. Of the commands, only RACE_COMMANDS run.
RACE_EXEMPT = ./internal/sim ./cmd/gossip/cli $(addprefix ./,$(CONTENDER_MODULES))
RACE_PACKAGES = $(RACE_FIRST) $(filter-out $(RACE_FIRST) $(RACE_EXEMPT),$(RACE_ALSO) $(WITH_GOROUTINES))

# These tests only compute, and the race detector would make each take 5 to 25 s. make test runs them.
RACE_SKIPPED = ^Test(LessonsTellTheTruth|Invariants|ARequestChangesNo|RowsAddUpTo|ASampleIsWhat|AFault.*HasAReason)

RACE_SCRIPTS = bench|compare|fault|foreground|logs|maelstrom|metrics|run|send_lines|slices|trace|ui|watch
RACE_COMMANDS = ^Test(Wait|TheTwoDrivers|MaelstromProcesses|.*Interrupt)|^TestScripts$$/^($(RACE_SCRIPTS))$$

# The reports of the race detector need no debug information, and compiling is an eighth faster without it.
RACE = -race -gcflags=all=-dwarf=false

.PHONY: build
build: ## build bin/gossip, and bin/gossip-node, with which nodes use less memory
	$(GO) build -o $(BIN)/ ./cmd/...

.PHONY: demo
demo: build ## run a network from start to stop, and show each command
	@scripts/demo.sh $(BIN)/gossip

.PHONY: test
test: build ## run the tests of every command and package
	@$(MAKE) --no-print-directory -j2 test-processes test-portable

# Simulations run at a low priority, so that they do not starve the nodes of other tests.
.PHONY: test-processes test-portable
test-processes:
	@$(TEST) -p 3 -short $(WAITING_PACKAGES) $(OTHER_PACKAGES)

test-portable:
	@nice -n 19 env $(GO_TEST) -p 4 $(if $(COUNT),-count=$(COUNT)) -short $(PORTABLE_PACKAGES)

# go test gives each package ten minutes, including the time that it waits for a core. The end-to-end package
# builds programs and runs the manual, which keeps two cores busy for half of that time, so it runs alone.
.PHONY: test-long
test-long: build ## run the long tests: browser, Nomad, papers, chaos, installation, the manual
	$(TEST) -run '^TestLong' $(E2E_PACKAGE)
	$(TEST) -run '^TestLong' $(filter-out $(E2E_PACKAGE),$(WAITING_PACKAGES) ./internal/sim $(WITH_LONG_TESTS))

.PHONY: race
race: build ## run the packages that have goroutines under the race detector, which needs a C compiler
	CGO_ENABLED=1 $(TEST) -p 4 -short $(RACE) -skip '$(RACE_SKIPPED)' $(RACE_PACKAGES)
	CGO_ENABLED=1 $(TEST) -short $(RACE) -run '$(RACE_COMMANDS)' ./cmd/gossip/cli

.PHONY: ci
ci: export COUNT = 1
ci: test ## what continuous integration runs, in about 15 minutes: test, test-long, race and lint
	@$(MAKE) --no-print-directory -j2 ci-waiting ci-computing

# The long and the race tests often wait. Meanwhile the race tests are compiled and the linters run, at the
# lowest priority, so that they do not delay a test.
.PHONY: ci-waiting ci-computing
ci-waiting:
	@$(MAKE) --no-print-directory test-long
	@$(MAKE) --no-print-directory race

ci-computing:
	CGO_ENABLED=1 nice -n 19 $(GO) list $(RACE) -test -export $(RACE_PACKAGES) ./cmd/gossip/cli >/dev/null
	@nice -n 19 $(MAKE) --no-print-directory lint

.PHONY: install
install: build ## install the programs, man pages, completions and manual below PREFIX (/usr/local)
	$(GO) run ./scripts/dist -program $(BIN)/gossip -prefix '$(DESTDIR)$(PREFIX)'

.PHONY: dist
dist: build ## write reproducible archives for PLATFORMS and of the site, and their checksums, to dist/
	rm -rf dist
	$(GO) run ./scripts/dist -program $(BIN)/gossip -platforms '$(PLATFORMS)' -out dist

.PHONY: site
site: ## write the web UI as a static site into SITE (site), with the lessons in its folder my-lessons
	@echo 'Compiling the program that writes the site.'
	$(GO) run ./scripts/dist -site '$(SITE)'

.PHONY: e2e
e2e: build ## run the tests with real processes only, the long ones too
	$(TEST) $(E2E_PACKAGE)
	$(TEST) ./cmd/gossip/cli ./internal/cluster/... ./internal/real/proc ./internal/real/node

.PHONY: fuzz
fuzz: ## fuzz every parser for FUZZ (30s) each, and draw CHECKS (1000) new cases for every property
	scripts/fuzz.sh $(FUZZ) $(CHECKS)

# The macOS packages are compiled only for their types, so without optimization. go run, unlike go tool, shares
# the build cache of -trimpath. A larger heap saves staticcheck a quarter of its time.
.PHONY: lint
lint: export GOGC = 400
lint: export GOMEMLIMIT = 2GiB
lint: ## gofmt, vet (also for macOS), a build for js, staticcheck; ruff, mypy, ESLint and tsc if they are installed
	@test -z "$$(gofmt -l cmd internal protocol topology scripts)" || { gofmt -l cmd internal protocol topology scripts; echo 'run: make fmt'; exit 1; }
	$(GO) vet ./...
	GOOS=darwin $(GO) vet -gcflags='all=-N -l -dwarf=false' ./cmd/... ./internal/... ./protocol/... ./topology/...
	GOOS=js GOARCH=wasm $(GO) build $(PORTABLE_PACKAGES)
	GOOS=js GOARCH=wasm $(GO) vet ./internal/web/worker
	$(GO) run honnef.co/go/tools/cmd/staticcheck ./...
	@if command -v $(RUFF) >/dev/null; \
	then $(RUFF) check --no-cache $(PYTHON_SOURCES) && $(RUFF) format --no-cache --diff $(PYTHON_SOURCES); \
	else echo 'ruff is not installed, so the Python sources are not linted'; fi
	@if command -v $(MYPY) >/dev/null; \
	then $(MYPY) --strict --cache-dir /dev/null scripts/examples/*.py; \
	else echo 'mypy is not installed, so the types of the Python examples are not checked'; fi
	@if command -v $(ESLINT) >/dev/null; \
	then $(ESLINT) --config internal/web/eslint.config.cjs internal/web/page; \
	else echo 'ESLint is not installed, so the scripts of the web UI are not linted'; fi
	@if command -v $(TSC) >/dev/null; then $(TSC) --project internal/web; \
	else echo 'tsc is not installed, so the types of the web UI are not checked'; fi

.PHONY: lint-contenders
lint-contenders: export GOGC = 400
lint-contenders: export GOMEMLIMIT = 2GiB
lint-contenders: ## vet and staticcheck for the modules with go-libp2p-pubsub and memberlist, which it downloads
	$(GO) build -o $(BIN)/tools/ honnef.co/go/tools/cmd/staticcheck
	for module in $(CONTENDER_MODULES); do (cd $$module && $(GO) vet . && '$(abspath $(BIN))/tools/staticcheck' .) || exit 1; done

.PHONY: fmt
fmt: ## format the sources
	gofmt -w cmd internal protocol topology scripts
	@if command -v $(RUFF) >/dev/null; then $(RUFF) format --no-cache $(PYTHON_SOURCES); fi

.PHONY: cover
cover: ## report the test coverage of each package
	$(GO) test -short -cover ./...

.PHONY: bench
bench: build ## write the figures of doc/reference/measurements.md and the README from one run; takes 15 to 25 minutes
	$(GO) run ./scripts/bench -program $(BIN)/gossip -runs $(RUNS) -write .

.PHONY: bench-go
bench-go: ## run every Go benchmark once, except that of make maelstrom
	$(GO) test -run '^$$' -bench . -benchtime 1x -timeout 30m ./internal/... ./protocol/... ./topology/...

.PHONY: maelstrom
maelstrom: ## measure gossip maelstrom under gossip judge, and the judge itself: 14 settings, 30 s each
	$(GO) test -run '^$$' -bench Maelstrom -timeout 20m ./cmd/gossip/cli

.PHONY: sim
sim: ## test every protocol with SEEDS (500) random fault plans in the simulator
	$(GO) test -count=1 -run 'Storms|Mass|Mend' ./internal/sim -seeds $(SEEDS)

.PHONY: heal
heal: ## test that the overlay of every membership heals, with PLANS (1000) random fault plans each
	$(GO) test -count=1 -timeout 0 -run 'OverlaysHeal' ./internal/sim -plans $(PLANS)

.PHONY: reproduce
reproduce: build ## compare the simulator with published results, formulas and an independent implementation
	$(BIN)/gossip reproduce

.PHONY: soak
soak: build ## keep a network under load and faults for SOAK (10m), and check for lost messages and leaks
	$(GO) run ./scripts/soak -program $(BIN)/gossip -duration $(SOAK)

.PHONY: hosts
hosts: build ## as root: a network on three network namespaces, one of which is cut off for a minute
	scripts/hosts.sh $(BIN)/gossip $(RUNS)

.PHONY: doc
doc: build ## update the generated tables of the manual, and the output that it shows
	$(TEST) -run '^TestReferenceTables$$' ./cmd/gossip/cli -update
	$(TEST) -run '^Test(Readme|LongManual)$$' ./internal/test/e2e -update

.PHONY: animation
animation: ## record the picture of the README from the web UI; needs Chromium
	$(GO) test -count=1 -run '^TestRecordTheAnimation$$' ./internal/live/ui -animation '$(abspath doc/guides/web-ui.gif)'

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
