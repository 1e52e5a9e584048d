package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"syscall"

	"github.com/micacloud/mica/internal/test/harness"
)

// maxRepeats limits how many failed tests are repeated. More failures than that are not bad luck.
const maxRepeats = 4

// testDefaults are flags of every go test. `make check` runs vet. The tests that call t.Parallel mostly wait, so more of
// them run at once than a small machine has cores.
var testDefaults = []string{"-vet=off", "-timeout=60m", "-parallel=4"}

// runner runs jobs and collects their results.
type runner struct {
	out        io.Writer // must allow concurrent writes
	dir        string    // of the module; empty is the working directory
	tempDir    string
	recordFile string
	commit     string
	catalog    catalog
	parallel   int
	flags      []string
	env        []string
	strict     bool
	minFree    uint64   // bytes that must be free in the temporary directory before each job
	prepared   []string // the commands that prepare has run, and the packages that it has built

	mu      sync.Mutex // protects the fields below while jobs run
	report  report
	repeats []repeat
}

// A job is one run of go test.
type job struct {
	packages []string
	parallel int
	flags    []string
	env      []string
	long     catalog // the long tests that it runs
	repeated bool    // it is the second try of a failed test
}

func (j job) patterns() (out []string) {
	for _, pkg := range j.packages {
		out = append(out, "./"+pkg)
	}
	return out
}

// A repeat is a real-guest test that failed in a job.
type repeat struct {
	failure
	job job
}

// test runs the tests that are not long.
func (r *runner) test(ctx context.Context, packages []goPackage) error {
	cached, fresh := job{parallel: max(1, r.parallel/2)}, job{parallel: r.parallel, flags: []string{"-count=1"}}
	for _, p := range packages {
		if p.hasTests() && p.cacheable() {
			cached.packages = append(cached.packages, p.path())
		} else if p.hasTests() {
			fresh.packages = append(fresh.packages, p.path())
		}
	}
	fresh.packages = slowestFirst(fresh.packages)
	patterns := append(cached.patterns(), fresh.patterns()...)
	if len(patterns) == 0 {
		return errors.New("none of these packages has tests")
	}

	// Compile first, because the two jobs would each compile what they share.
	endStage := r.timeStage("compile tests")
	err := r.compile(ctx, append([]string{"list", "-test", "-export"}, patterns...))
	endStage()
	if err != nil {
		return err
	}

	defer r.timeStage("run tests")()
	cachedErr := make(chan error)
	go func() { cachedErr <- r.run(ctx, cached) }()
	err = r.run(ctx, fresh)
	err = errors.Join(err, <-cachedErr)
	return errors.Join(err, r.repeatFailures(ctx))
}

// run runs a job and adds its outcome to the report. Failed tests are not an error.
func (r *runner) run(ctx context.Context, j job) error {
	if len(j.packages) == 0 {
		return nil
	}
	if err := checkFreeSpace(os.TempDir(), r.minFree); err != nil {
		return err
	}
	res, err := r.goTest(ctx, j)
	if err != nil {
		return err
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	r.report.add(res)
	if r.strict {
		short := slices.Contains(slices.Concat(r.flags, j.flags), "-short")
		r.report.failed = append(r.report.failed, res.unexplainedSkips(r.catalog, short)...)
	}
	for _, f := range res.failures() {
		if res.guests[f.id] && !res.crashed[f.id.pkg] {
			r.repeats = append(r.repeats, repeat{f, j})
		} else {
			r.report.failed = append(r.report.failed, f)
		}
	}
	return nil
}

// repeatFailures runs each failed real-guest test once more. Call it when no job is running.
func (r *runner) repeatFailures(ctx context.Context) (err error) {
	for _, f := range r.repeats {
		if len(r.repeats) <= maxRepeats && ctx.Err() == nil && err == nil {
			fmt.Fprintf(r.out, "\n==> %s failed with real guests; rerunning it in isolation\n", f.id)
			j := f.job
			j.packages, j.flags, j.repeated = []string{f.id.pkg}, append(slices.Clone(j.flags), "-run", "^"+f.id.name+"$"), true
			j.long = j.long.where(func(t longTest) bool { return t.testID == f.id })

			var again *results
			if again, err = r.goTest(ctx, j); err == nil && again.action[f.id] == "pass" && len(again.failures()) == 0 {
				r.report.flaky = append(r.report.flaky, f.failure)
				continue
			}
		}
		r.report.failed = append(r.report.failed, f.failure)
	}
	r.repeats = nil
	return err
}

// goTest runs go test once. It prints a line for each package, and the output of tests that fail.
func (r *runner) goTest(ctx context.Context, j job) (*results, error) {
	cmd, account := r.goCommand(ctx, slices.Concat([]string{"test", "-json", "-p", strconv.Itoa(j.parallel)}, testDefaults, r.flags, j.flags, j.patterns()))
	defer account()
	cmd.Env = append(cmd.Env, j.env...)
	events, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return nil, err
	}

	res := newResults(r.out, slices.Contains(r.flags, "-v"))
	res.ended = func(id testID) { r.remember(j, res, id) }
	readErr := res.read(ctx, events)
	err = cmd.Wait()
	if len(res.failures()) > 0 || ctx.Err() != nil {
		err = nil // these explain the exit status
	}
	if err = errors.Join(readErr, err); err != nil {
		return nil, fmt.Errorf("go test: %w", err)
	}
	return res, nil
}

// compile runs a go command that starts no test.
func (r *runner) compile(ctx context.Context, args []string, env ...string) error {
	cmd, account := r.goCommand(ctx, args)
	defer account()
	cmd.Env = slices.Concat(cmd.Env, harness.CompilerEnv, env)
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("compile the tests: %w", err)
	}
	return nil
}

// goCommand returns a go command, and a function that afterwards adds its compile and link times to the report.
func (r *runner) goCommand(ctx context.Context, args []string) (cmd *exec.Cmd, account func()) {
	graph := filepath.Join(r.tempDir, rand.Text()+".json")
	cmd = exec.CommandContext(ctx, "go", slices.Concat(args[:1], []string{"-debug-actiongraph=" + graph}, args[1:])...)
	cmd.Dir, cmd.Env, cmd.Stderr = r.dir, slices.Clone(r.env), os.Stderr

	// In their own process group, the tests get an interrupt only after the runner has stopped believing their results.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }

	return cmd, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.report.stages.addActions(graph)
		_ = os.Remove(graph)
	}
}
