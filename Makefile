# Mica. Run `make` without arguments to list the targets.

GO          ?= go
STATICCHECK ?= honnef.co/go/tools/cmd/staticcheck@v0.8.2
PACKAGES    ?= ./...
# The number of packages or long tests that run in parallel. Many tests wait, so three keep two cores busy. A higher number
# only slows down emulated guests.
TEST_P      ?= 3
TEST_FLAGS  ?=
TESTRUN      = $(GO) run ./internal/test/testrun -mica bin/mica -p $(TEST_P) -minutes $(or $(MINUTES),0) -flags "$$TEST_FLAGS"
VERSION     ?= $(shell deploy/packaging/version.sh)
LDFLAGS      = -s -w -X main.version=$(VERSION)
GUEST_ARCH  ?= $(or $(DIST_ARCH),$(shell $(GO) env GOHOSTARCH))

export TEST_FLAGS
export CGO_ENABLED = 0
export GOFLAGS := $(shell GO=$(GO) deploy/dev/go-flags.sh)
# Go's tools take less CPU time if they collect garbage only near a memory limit. The tests do not get this setting.
TOOL = env GOGC=off GOMEMLIMIT=1500MiB $(GO)
# On a small machine, one thread for each compiler is cheaper, and there are enough packages to keep the cores busy.
CORES := $(shell nproc)
BUILD = $(if $(filter 2 3 4,$(CORES)),env GOMAXPROCS=1) $(TOOL) build -p $(CORES)

.DEFAULT_GOAL := help
.PHONY: help build check test test-long test-status test-ci test-short test-host test-ready node host test-guest guests bench bench-publish soak soak-all soak-host fuzz mutants demo demo-down generate update-models update-types update-keys docs dist dist-guest release repo installer installer-sources clean console-shots

help: ## show this list
	@awk -F':.*## ' '/^[a-z-]+:.*## /{printf "  make %-13s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

build: bin/mica ## build the static binary, bin/mica

.PHONY: bin/mica
bin/mica:
	deploy/dev/timed.sh build $(BUILD) $(BUILD_FLAGS) -ldflags '$(LDFLAGS)' -o $@ ./cmd/mica

check: node ## run gofmt, go vet and staticcheck; check the import rules and the console's types and bundle
	@out=$$(gofmt -l $$(git ls-files -co --exclude-standard '*.go')); if [ -n "$$out" ]; then echo "gofmt -w these:"; echo "$$out"; exit 1; fi
	deploy/dev/timed.sh vet $(TOOL) vet -tags samples $(PACKAGES)
	deploy/dev/timed.sh staticcheck $(GO) run $(STATICCHECK) -tags samples $(PACKAGES)
	$(GO) test -count=1 ./internal/test/archtest
	cd controlplane/console && $(GO) run ./generate -check

node:
	@command -v npm > /dev/null || deploy/dev/install-packages.sh node

host: ## (root) install missing packages, start libvirtd and prepare this host
	deploy/dev/install-packages.sh run demo
	deploy/dev/host-up.sh

test-host:
	deploy/dev/install-packages.sh run demo test
	deploy/dev/host-up.sh
	deploy/guests/cached-guest.sh tiny

test-guest: ## (root) build the guest of mica self-test into ~/.cache/mica
	deploy/dev/install-packages.sh demo test
	deploy/guests/cached-guest.sh $(if $(filter arm64,$(GUEST_ARCH)),tiny-arm64,tiny)

guests: test-host ## (root) build the test guests into ~/.cache/mica
	deploy/guests/cached-guest.sh debian

# Installing packages mostly waits for the network and the disk, so the compiler runs meanwhile.
test-ready:
	@$(MAKE) --no-print-directory -j2 test-host build

test: test-ready ## (root) run all tests except the long ones, with real guests
	$(TESTRUN) test $(PACKAGES)

test-long: $(if $(GROUP)$(TESTS)$(MINUTES),test-ready) ## (root) run the long tests that have waited longest: MINUTES=n, GROUP="lab storage", GROUP=all or TESTS=NAME
	set -f; $(TESTRUN) long $(GROUP) $(TESTS)

test-status: ## show each long test's last result and commit on this machine; takes GROUP and TESTS
	@set -f; $(TESTRUN) status $(GROUP) $(TESTS)

test-ci: test-ready
	$(TESTRUN) ci

test-short: ## run the tests that need neither root nor guests
	$(GO) test -short $(TEST_FLAGS) $(PACKAGES)

bench: guests build ## (root) run the benchmarks against their baselines, and print one JSON line each; ONLY=REGEXP, AGAINST=COMMIT
	@deploy/dev/install-packages.sh bench >&2
	@$(GO) run ./internal/test/bench -only "$$ONLY" -against "$$AGAINST"

bench-publish: guests build ## (root) measure a page's figures in one run, and rewrite its tables; PAGE=manual (the default) or developers
	@deploy/dev/install-packages.sh bench >&2
	@MICA_TEST_BINARY=$(abspath bin/mica) $(GO) run ./internal/test/bench -publish -page "$${PAGE:-manual}"

# Each seed runs its own cluster, with faults and calls that are derived from the seed. MICA_SEED=n runs only that seed.
SEEDS   ?= 1000
# Tests with real guests: a host is disconnected RUNS times, and agents are restarted while GUESTS guests run.
RUNS    ?= 100
GUESTS  ?= 20
soak soak-all: export MICA_TEST_GROUP = all
soak-host: guests node
	deploy/dev/install-packages.sh $(basename $(notdir $(wildcard deploy/dev/packages/long-*.txt)))

soak: soak-host ## (root) run the fault tests: up to SEEDS clusters within MINUTES, RUNS host failures, GUESTS guests
	MICA_SEEDS=$(SEEDS) MICA_MINUTES=$(or $(MINUTES),60) $(GO) test -count=1 -timeout 0 -run 'TestSeeds|TestScenarios' -v ./internal/test/nemesis
	$(GO) test -count=$$(( $(SEEDS) / 20 + 3 )) -timeout 0 -run 'TestKillLeaderUnderLoad|TestOneToken|TestLeaderPaused|TestRollingRestart' -v ./internal/test/clustertest
	MICA_SEEDS=$$(( $(SEEDS) / 20 + 6 )) $(GO) test -count=1 -timeout 0 ./controlplane/state/consensus
	MICA_SEEDS=$$(( $(SEEDS) / 2 )) $(GO) test -count=1 -timeout 0 -parallel 8 -run '^TestSeeds$$' -v ./internal/test/vpctest
	MICA_DECISIONS=100000 $(GO) test -count=1 -timeout 0 -run TestTwoImplementationsAgree -v ./controlplane/services/iam/policy
	$(GO) test -count=1 -timeout 0 -run TestTheLargest -v ./controlplane/services/conformance
	MICA_ISOLATED_RUNS=$(RUNS) MICA_LAB_GUESTS=$(GUESTS) $(GO) test -count=1 -timeout 0 -v ./internal/test/labtest
	MICA_FULL_GUESTS=100 MICA_FULL_MINUTES=$(or $(MINUTES),60) $(GO) test -count=1 -timeout 0 -run TestAFullHostLeaksNothing -v ./internal/test/e2e
	$(GO) test -count=1 -timeout 0 -run 'TestFastLaunch|TestPackerBuildsDebian' -v ./internal/test/e2e
	$(GO) test -count=1 -timeout 0 -run TestSDKs -v ./internal/test/e2e
	$(GO) test -count=5 -timeout 0 -run 'TestVolumeIsUsedBeforeItIsLoaded|TestGuestMetrics|TestLoad$$' -v ./internal/test/e2e ./hostagent/hypervisor/libvirt
	MICA_IMAGE_ALL=1 MICA_IMAGE_GUESTS="bookworm trixie" $(GO) test -count=1 -timeout 0 -run TestImageFormats -v ./internal/test/e2e

FUZZ_TIME ?= 30s
fuzz: ## run each fuzz test of PACKAGES for FUZZ_TIME; make test runs only their seed inputs
	@set -e; for dir in $$($(GO) list -f '{{.Dir}}' $(PACKAGES)); do \
		for name in $$(grep -sho '^func Fuzz[A-Za-z0-9_]*' "$$dir"/*_test.go | cut -c6-); do \
			echo "$$name"; $(GO) test -run '^$$' -fuzz "^$$name\$$" -fuzztime $(FUZZ_TIME) "$$dir"; \
		done; \
	done

mutants: ## (root) inject known bugs one at a time, and check that the tests find each
	MICA_TEST_GROUP=mutants $(GO) test -count=1 -timeout 0 -run TestMutantsOf -v ./internal/test/mutanttest

soak-all: soak-host build ## (root) repeat the tests with the race detector until one fails
	@n=0; while CGO_ENABLED=1 $(GO) test -race -count=1 -p $(TEST_P) -timeout 0 $(TEST_FLAGS) $(PACKAGES); do n=$$((n+1)); echo "soak: $$n rounds passed"; done

SHOTS ?= shots
console-shots: test-ready ## (root) save screenshots of the web console in the directory SHOTS
	deploy/dev/install-packages.sh long-console
	mkdir -p $(SHOTS)
	MICA_TEST_GROUP=console MICA_SHOTS=$(abspath $(SHOTS)) $(GO) test -count=1 -timeout 30m -v -run 'TestConsoleIsAccessible|TestConsoleTracesAPacket|TestConsoleTypes' ./internal/test/e2e

demo: ## (root) install the required packages, start Mica and launch a Debian instance
	deploy/dev/demo.sh

demo-down: ## (root) remove the demo's instances, networks and data; installed packages and cached images stay
	deploy/dev/demo-down.sh

generate: ## regenerate code; the result must match the committed files
	$(GO) generate $(PACKAGES)

update-models: ## update AWS's API models from a botocore release: BOTOCORE=1.43.107 (needs micromamba)
	controlplane/api/wire/gen/models/update.py $(BOTOCORE)
	$(MAKE) docs

update-types: ## copy the schemas of CloudFormation's resource types (needs micromamba and npm)
	controlplane/services/kit/provider/spec/update.py

update-keys: ## update the condition keys of all actions, and the actions of AWS's managed policies (needs npm)
	cd controlplane/services/kit/authref && $(GO) run ./generate -out keys.txt -policies ../../iam/testdata/aws_managed.tsv

docs: generate ## regenerate the generated documentation
	MICA_UPDATE=1 $(GO) test -count=1 -run 'TestRulesPage|TestCoveragePage|TestQuotasPage|TestTypesPage|TestReferencePages|TestTablesShow' \
		./internal/test/bench ./internal/test/archtest ./controlplane/services/conformance ./cmd/mica

dist-guest: test-guest ## (root) build the Debian package with the guest of mica self-test in dist/; takes DIST_ARCH
	deploy/packaging/build-guest-deb.sh $(GUEST_ARCH) dist $(VERSION)

DIST_CLIENTS ?= darwin/arm64 darwin/amd64 windows/amd64
dist: build ## build a Debian package and the clients for macOS and Windows in dist/; DIST_ARCH=arm64 or amd64 cross-compiles the package
ifeq ($(DIST_ARCH),)
	deploy/packaging/build-deb.sh bin/mica dist $(VERSION)
else
	GOARCH=$(DIST_ARCH) $(GO) build $(BUILD_FLAGS) -ldflags '$(LDFLAGS)' -o bin/mica-$(DIST_ARCH) ./cmd/mica
	deploy/packaging/build-deb.sh bin/mica-$(DIST_ARCH) dist $(VERSION) bin/mica
endif
ifneq ($(DIST_CLIENTS),)
	GO=$(GO) deploy/packaging/build-clients.sh dist $(VERSION) $(DIST_CLIENTS)
endif

release: ## build a release for all platforms in dist/release, with checksums and a bill of materials; KEY=FINGERPRINT signs it
	$(if $(KEY),@command -v gpg > /dev/null || deploy/dev/install-packages.sh release)
	rm -rf dist/release
	GO=$(GO) deploy/packaging/build-release.sh dist/release "$$KEY"

REPO ?= dist/repo
DEBS ?= dist/release/*.deb
repo: ## add the release's packages to the signed apt repository in REPO (dist/repo): KEY=FINGERPRINT URL=ADDRESS [NEXT_KEY=FINGERPRINT]
	deploy/dev/install-packages.sh release
	MICA_NEXT_KEY="$$NEXT_KEY" deploy/packaging/build-repo.sh "$(REPO)" "$$KEY" "$$URL" $(DEBS)

installer: ## (root) build the installer image for amd64 in dist/
	deploy/dev/install-packages.sh installer
	$(MAKE) --no-print-directory dist dist-guest DIST_CLIENTS=
	deploy/installer/build-iso.sh dist/mica-installer_$(VERSION)_amd64.iso dist/mica_$(VERSION)_amd64.deb dist/mica-test-guest-amd64_$(VERSION)_all.deb

installer-sources: ## (root) download the source of the installer's Debian packages into dist/sources
	deploy/dev/install-packages.sh installer
	deploy/installer/collect-sources.sh dist/sources

clean: ## remove bin/ and dist/
	rm -rf bin dist
