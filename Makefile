# Needs Go, git and make. race needs a C compiler too; tests that need tmux, moto or the aws CLI say so when they skip.

export GO   ?= go
GORELEASER  := github.com/goreleaser/goreleaser/v2@v2.20.6
VERSION     := $(shell awk -F '"' '/^const version = / { print $$2 }' main.go)

# The first run compiles each of these. To use a copy that you have installed: make lint GOLANGCI=golangci-lint
GOLANGCI    ?= $(GO) run github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.16.0
ACTIONLINT  ?= $(GO) run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
GOVULNCHECK ?= $(GO) run golang.org/x/vuln/cmd/govulncheck@v1.11.0

# Most of a first `make test` is compiling, and half of that is inlining and debug data. The flags go in GOFLAGS, so that the
# programs which tests build share the cache. What is kept or timed inlines our code; a release uses Go's defaults.
USER_FLAGS := $(shell $(GO) env GOFLAGS)
# Packages compile side by side, so threads within one compiler (-c) only cost time. So does frequent garbage collection.
QUICK      := -dwarf=false -c=1
# Only lint runs vet.
LEAN       := -trimpath -vet=off '-gcflags=all=$(QUICK)' '-gcflags=github.com/aws/aws-sdk-go-v2/service/...=$(QUICK) -l'
# The tests inline only the standard library, without its network and TLS code. For each package, the last match applies.
TEST_FLAGS := '-gcflags=all=$(QUICK) -l' '-gcflags=std=$(QUICK)' '-gcflags=net/...=$(QUICK) -l' '-gcflags=crypto/...=$(QUICK) -l'
export GOFLAGS := $(LEAN) $(TEST_FLAGS) $(USER_FLAGS)
export GOGC := 400
export CGO_ENABLED := 0
# Tests compare paths, and on macOS the path of the temporary folder contains a symbolic link.
export TMPDIR := $(realpath $(or $(TMPDIR),/tmp))
# A hook or `git rebase --exec` can set these variables, which would override the scratch repositories of the checks.
unexport GIT_DIR GIT_COMMON_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_OBJECT_DIRECTORY
build install archive bench: GOFLAGS := $(LEAN) $(USER_FLAGS)
dist test-dist: GOFLAGS := $(USER_FLAGS)
bench dist test-dist: GOGC :=

# Every target with a ## comment is a command, and not a file.
.PHONY: $(shell awk -F : '/^[a-z-]+:.* \043\043 / { print $$1 }' Makefile)

build: ## Build bin/reclaim
	$(GO) build -o bin/reclaim .

help: ## List these targets
	@awk -F ':.* ## ' '/^[a-z-]+:.* ## / { printf "  %-16s %s\n", $$1, $$2 }' Makefile

install: ## Install reclaim with go install
	$(GO) install .

demo: ## Take a tour in the simulated cloud
	$(GO) build -o bin/demo/reclaim .
	bin/demo/reclaim demo

archive: ## Build only the archive that a pipeline installs, for Linux on amd64, and print its SHA-256
	GOOS=linux GOARCH=amd64 $(GO) build -ldflags '-s -w' -o bin/linux_amd64/reclaim .
	tar -czf bin/reclaim_linux_amd64.tar.gz LICENSE -C bin/linux_amd64 reclaim
	@$(if $(shell command -v sha256sum),sha256sum,shasum -a 256) bin/reclaim_linux_amd64.tar.gz

dist: build ## Build the release archives and packages in bin/dist
	rm -rf bin/share && mkdir -p bin/share/completions
	bin/reclaim man --dir bin/share/man && gzip -n bin/share/man/*
	for shell in bash zsh fish; do bin/reclaim completion $$shell > bin/share/completions/reclaim.$$shell || exit 1; done
	VERSION=$(VERSION) ADDRESS=$$($(GO) list -m) $(GO) run $(GORELEASER) release --snapshot --clean

test-dist: dist ## Install and run those packages; needs root
	VERSION=$(VERSION) $(GO) test -tags release -count=1 -timeout 20m ./ui/cli/release

# make takes the word after publish-as for a target, so give it an empty rule.
ifeq ($(firstword $(MAKECMDGOALS)),publish-as)
export ADDRESS := $(word 2,$(MAKECMDGOALS))
.DEFAULT:
	@:
endif
publish-as: ## Set the module's address: make publish-as HOST/OWNER/reclaim
	@.ci/publish-as "$$ADDRESS"

# Tests with real processes mostly wait, so one more package runs than there are cores, and several tests in each.
# The parsing of certificates would only cost time.
TEST := GOMEMLIMIT=1GiB AWS_CA_BUNDLE= $(GO) test -p $(shell expr $$(nproc 2>/dev/null || sysctl -n hw.ncpu) + 1) -parallel 8 $(TEST_OPTIONS)

# The slowest packages go first, so that no core idles at the end. Most of a first run is compiling.
# The providers' tests would compile seven more SDK clients, and the suites of engine/enginetest are whole stories.
test: ## Run the everyday tests
	$(TEST) -short -timeout 30m ./ui/cli/e2e ./engine/deploy ./ui/tui \
		$$($(GO) list ./ui/... ./store/... ./engine/... | grep -vE '/(enginetest|s3test|bench)')

scripts: ## Run every script of ui/cli/e2e; do this before a push
	$(TEST) -timeout 45m -run '^TestScripts' ./ui/cli/e2e

test-full: ## Also test the providers, searches, crash points, screens, manual and emulators
	$(TEST) -count=1 -timeout 75m -tags long,crash ./ui/cli/e2e ./ui/tui ./engine/enginetest/... ./...

crash: ## Run only the packages that kill the program at its crash points
	$(TEST) -count=1 -timeout 45m -tags long,crash ./engine/enginetest/crashtest ./engine/enginetest/stacks ./store \
		./providers/std/fs ./providers/aws/session

# The detector would hold up each process for a second as it ends, and the tests start hundreds.
race: export GORACE := atexit_sleep_ms=0
race: CGO_ENABLED := 1
race: ## Test concurrent code with the race detector
	$(GO) test -race -short -timeout 20m ./ui/cli/... ./ui/tui ./ui/text ./engine/app ./engine/deploy ./engine/planner \
		./engine/runevents ./engine/state ./engine/support/schedule ./store \
		./providers ./providers/aws/session ./providers/awssim/sandbox ./providers/std/fs

# .golangci.yml has the linters and the import rules. fmt also sees the files that this system does not compile.
# Each checkout has its own cache. A shared one reports findings under the paths of another checkout, where no exception applies to them.
lint: export GOLANGCI_LINT_CACHE := $(CURDIR)/bin/lint-cache
lint: export GOMEMLIMIT := 4GiB
lint: ## Run the linters
	$(GOLANGCI) fmt --diff
	$(GOLANGCI) run
	.ci/workflows $(ACTIONLINT)

vet-darwin: ## Type-check the code and its tests for macOS
	$(GO) run -tags long ./engine/enginetest/typecheck -os darwin -arch arm64 -tags long,crash ./...

vulnerabilities: ## Run govulncheck
	.ci/vulnerabilities $(GOVULNCHECK)

# Each of these targets runs the script of its name in .ci/tasks, which explains its variables.
check: ## Run everything that CI runs, and print the time of each stage
commands: ## Run the manual's build commands
emulators: ## Run only the tests against moto, ministack, MinIO and the aws CLI
golden: references screens ## Regenerate the expected outputs, references and screens
references: ## Regenerate the pages of docs/reference
screens: ## Redraw the screens and the README's animation
facts: ## Pack the registry schemas in FOLDER
newer-facts: ## Add newer facts from cfn-lint's schemas in FOLDER
actions: ## List the actions that IAM does not know, and those with a misleading verb
hosts: ## Regenerate AWS's host names
answers: ## Compare the recorded reads in FILE with their templates
stacks: ## Deploy, kill, update and destroy each stack in FOLDER
cdk-handlers: ## Run the CDK's custom resource handlers against the simulated cloud
mutants: ## Drop a sample of the engine's conditions, and list the drops that the tests miss
fuzz: ## Fuzz each parser for FUZZTIME
bench: ## Run the benchmarks that match BENCH
$(notdir $(wildcard .ci/tasks/*)):
	@.ci/tasks/$@

# `make -j3 explore` runs three searches side by side.
SEARCHES := schedules mutants edits stops operator secrets kills lives faults flips attempts locks days power-cut
explore: $(addprefix explore-,$(SEARCHES)) ## Run the long searches, which take hours
explore-%: GOFLAGS := $(LEAN) $(USER_FLAGS)
explore-%:
	@.ci/explore $*
