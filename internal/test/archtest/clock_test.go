package archtest

import (
	"go/ast"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	gopackages "golang.org/x/tools/go/packages"
)

// The reasons for which the control plane reads the machine's clock.
const (
	stopwatch   = "durations and deadlines within one process, by the monotonic clock"
	signatures  = "signatures and certificates, which others check by their own clocks"
	telemetry   = "samples and log events, which have the times of their sources"
	objectTimes = "S3 objects, whose times are in the engines' processes and in other stores"
	clockSource = "the source of the cloud's time"
	localFiles  = "records in one server's own files, which no other machine reads"
	testHelper  = "a helper of tests"
)

// machineClock lists the files and directories below controlplane/ that may call time.Now, time.Since or time.Until.
// Everything else uses the Now of a view, a transaction or a loop.
var machineClock = map[string]string{
	"state/clock":               clockSource,
	"state/store/db.go":         clockSource,
	"state/consensus":           stopwatch,
	"state/reconcile/budget.go": stopwatch,

	"adminapi/gauges.go":                    stopwatch,
	"adminapi/sso_trial.go":                 stopwatch,
	"api/server":                            stopwatch,
	"backup/bucket_move.go":                 stopwatch,
	"client":                                stopwatch,
	"cluster":                               stopwatch,
	"compute/cephcluster/loop.go":           stopwatch,
	"compute/dispatch/consistency.go":       stopwatch,
	"compute/dispatch/dispatch.go":          stopwatch,
	"compute/dispatch/lease.go":             stopwatch,
	"site/handler.go":                       stopwatch,
	"site/link/transport.go":                stopwatch,
	"site/upkeep.go":                        stopwatch,
	"compute/healthcheck":                   stopwatch,
	"compute/nameserver/tcp.go":             stopwatch,
	"console/events.go":                     stopwatch,
	"console/images.go":                     stopwatch,
	"console/recipes.go":                    stopwatch,
	"monitor/eventbus/bus.go":               stopwatch,
	"monitor/eventbus/match.go":             stopwatch,
	"monitor/problem/board.go":              stopwatch,
	"services/cloudformation/pass.go":       stopwatch,
	"services/cloudformation/template":      stopwatch,
	"services/config/loop.go":               stopwatch,
	"services/config/pass.go":               stopwatch,
	"services/instanceconnect/serial.go":    stopwatch,
	"services/kit/job/loop.go":              stopwatch,
	"services/logs/quota.go":                stopwatch,
	"services/ssm/nodes/relay.go":           stopwatch,
	"tenancy/billing/ledger/loop.go":        stopwatch,
	"importrun/service.go":                  localFiles,
	"api/auth/verify.go":                    signatures,
	"console/console.go":                    signatures,
	"services/instanceconnect/signer.go":    signatures,
	"services/s3/access.go":                 signatures,
	"services/sts/issuer/issuer.go":         signatures,
	"api/trail/journal.go":                  "the default for tests; a server passes the cloud's time",
	"services/iam/policy/service.go":        "aws:CurrentTime, which policies compare with dates that people have written",
	"services/inspector/osv/read.go":        "the dates in a downloaded feed",
	"services/ec2/vpc/removed_block.go":     "how long a removed block is still listed; its filters have no view",
	"compute/dispatch/metrics.go":           telemetry,
	"monitor/metric/band.go":                telemetry,
	"monitor/telemetry":                     telemetry,
	"services/cloudwatch":                   telemetry,
	"services/logs/event.go":                telemetry,
	"services/logs/writer.go":               telemetry,
	"services/s3/delivery/access_log.go":    telemetry,
	"backup/archive/mirror.go":              objectTimes,
	"backup/restore_buckets.go":             objectTimes,
	"objects":                               objectTimes,
	"services/s3/replicator.go":             objectTimes,
	"api/wire/wirebench":                    testHelper,
	"services/conformance":                  testHelper,
	"services/servicetest/guest_metrics.go": testHelper,
}

// mixesClocks lists the files that may compare a stored time with the machine's clock.
var mixesClocks = []string{"services/ec2/vpc/removed_block.go"}

// readsMachineClock reports whether a node is time.Now, time.Since or time.Until.
func readsMachineClock(info *types.Info, n ast.Node) bool {
	name, ok := n.(*ast.Ident)
	if !ok {
		return false
	}

	f, ok := info.Uses[name].(*types.Func)
	return ok && slices.Contains([]string{"time.Now", "time.Since", "time.Until"}, f.FullName())
}

// isStoredTime reports whether a node is a time in a row, or the time of a view or a transaction.
func isStoredTime(info *types.Info, n ast.Node) bool {
	name, ok := n.(*ast.Ident)
	if !ok {
		return false
	}

	switch o := info.Uses[name].(type) {
	case *types.Var:
		return o.IsField() && o.Pkg().Path() == Module+"/controlplane/state/model" && o.Type().String() == "time.Time"
	case *types.Func:
		return o.Pkg() != nil && o.Pkg().Path() == Module+"/controlplane/state/store" && (o.Name() == "Now" || o.Name() == "Time")
	}
	return false
}

// mixes reports whether a node compares a stored time with the machine's clock, or stores that clock's time.
func mixes(info *types.Info, n ast.Node) bool {
	has := func(n ast.Node, is func(*types.Info, ast.Node) bool) bool {
		return slices.ContainsFunc(slices.Collect(ast.Preorder(n)), func(part ast.Node) bool { return is(info, part) })
	}

	switch n := n.(type) {
	case *ast.CallExpr:
		comparisons := []string{"Since", "Until", "Sub", "Before", "After", "Compare", "Equal"}
		method, ok := n.Fun.(*ast.SelectorExpr)
		return ok && slices.Contains(comparisons, method.Sel.Name) && has(n, isStoredTime) && has(n, readsMachineClock)
	case *ast.KeyValueExpr:
		return isStoredTime(info, n.Key) && has(n.Value, readsMachineClock)
	case *ast.AssignStmt:
		for at, left := range n.Lhs {
			if len(n.Rhs) == len(n.Lhs) && has(left, isStoredTime) && has(n.Rhs[at], readsMachineClock) {
				return true
			}
		}
	}
	return false
}

// Stored times come from the cloud's clock, which differs from the machine's after somebody has set a clock.
func TestOneClockInEachComparison(t *testing.T) {
	mode := gopackages.NeedName | gopackages.NeedTypes | gopackages.NeedSyntax | gopackages.NeedTypesInfo
	loaded, err := gopackages.Load(&gopackages.Config{Mode: mode}, Module+"/controlplane/...", "./testdata/clocks")
	if err != nil || gopackages.PrintErrors(loaded) > 0 {
		t.Fatalf("load the packages: %v", err)
	}

	used, examples := map[string]bool{}, 0
	for _, p := range loaded {
		isExample := strings.HasSuffix(p.PkgPath, "/testdata/clocks")
		for _, file := range p.Syntax {
			name := path.Join(strings.TrimPrefix(p.PkgPath, Module+"/controlplane/"), filepath.Base(p.Fset.File(file.Pos()).Name()))

			for n := range ast.Preorder(file) {
				switch mixed := mixes(p.TypesInfo, n); {
				case mixed && isExample:
					examples++
				case mixed && !slices.Contains(mixesClocks, name):
					t.Errorf("%s mixes a stored time with the machine's clock; use the Now of a view", p.Fset.Position(n.Pos()))
				case readsMachineClock(p.TypesInfo, n) && !isExample:
					entry := entryOf(name)
					used[entry] = true
					if entry == "." {
						t.Errorf("%s reads the machine's clock; use the Now of a view, or list the file in machineClock", p.Fset.Position(n.Pos()))
					}
				}
			}
		}
	}

	for entry := range machineClock {
		if !used[entry] {
			t.Errorf("%s does not read the machine's clock: remove it from machineClock", entry)
		}
	}
	if examples != 5 {
		t.Errorf("%d of the 5 examples were found", examples)
	}
}

// entryOf returns the entry of machineClock that covers a file, or ".".
func entryOf(name string) string {
	for name != "." && machineClock[name] == "" {
		name = path.Dir(name)
	}
	return name
}
