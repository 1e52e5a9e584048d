package main

// This file measures the figures of a page in one run, and records that run.

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
)

// A page shows the results of one run. Together, the pages show every benchmark once.
type page struct {
	record  string // the file from which its tables are generated, relative to the repository
	benches func() []bench
	peers   []string // the programs that it needs
	tables  func(publishedRun) map[string]string
}

var publishedPages = map[string]page{
	"manual": {
		record:  "internal/test/bench/published.json",
		benches: manualBenches,
		peers:   []string{"Linux", "QEMU", "libvirt", "HAProxy", "etcd", "restic", "SeaweedFS"},
		tables:  publishedRun.manualTables,
	},
	"developers": {
		record:  "internal/test/bench/published_developers.json",
		benches: otherBenches,
		peers:   []string{"Linux", "QEMU", "libvirt", "HAProxy", "restic", "SeaweedFS", "OpenTofu", "Chromium", "moto"},
		tables:  publishedRun.developersTables,
	},
}

// publishedRun is one run of a page's benchmarks.
type publishedRun struct {
	Commit   string     `json:"commit"`
	Machine  string     `json:"machine"`
	Accel    accel.Mode `json:"accel"`
	Programs []string   `json:"programs"` // with their versions
	Results  []result   `json:"results"`
	Missing  []string   `json:"missing,omitempty"` // the benchmarks without a result
}

// publish rewrites the tables even if a figure could not be measured. Its row then says so.
func publish(ctx context.Context, name string) error {
	page, known := publishedPages[name]
	if !known {
		return fmt.Errorf("the page %q is unknown; choose manual or developers", name)
	}
	p, err := describeRun(ctx, page.peers)
	if err != nil {
		return err
	}

	chosen := page.benches()
	failed := run(ctx, chosen, false, func(line []byte) (int, error) {
		var r result
		if err := json.Unmarshal(line, &r); err != nil {
			return 0, err
		}
		p.Results = append(p.Results, r)
		return os.Stdout.Write(line)
	})
	for _, b := range chosen {
		if !slices.ContainsFunc(p.Results, func(r result) bool { return r.Name == b.name }) {
			p.Missing = append(p.Missing, b.name)
		}
	}

	text, err := json.MarshalIndent(p, "", "  ")
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	return errors.Join(failed, os.WriteFile(page.record, append(text, '\n'), 0o644), writeTables(".", page.tables(p)))
}

// manualBenches returns the benchmarks of the manual's figures, in their order.
func manualBenches() (chosen []bench) {
	for _, f := range figures {
		chosen = append(chosen, f.benches()...)
	}
	return chosen
}

// otherBenches returns the benchmarks that the manual leaves out.
func otherBenches() []bench {
	return slices.DeleteFunc(slices.Clone(benches), func(b bench) bool {
		return slices.ContainsFunc(figures, func(f figure) bool { return strings.HasPrefix(b.name, f.prefix) })
	})
}

func (f figure) benches() []bench {
	return slices.DeleteFunc(slices.Clone(benches), func(b bench) bool { return !strings.HasPrefix(b.name, f.prefix) })
}

// versionCommands print the versions of the programs that benchmarks need.
var versionCommands = map[string][]string{
	"Chromium":  {"chromium", "--version"},
	"etcd":      {"etcd", "--version"},
	"HAProxy":   {"haproxy", "-v"},
	"libvirt":   {"virsh", "--version"},
	"Linux":     {"uname", "-r"},
	"moto":      {"python3", "-c", "import moto; print(moto.__version__)"},
	"OpenTofu":  {"tofu", "version"},
	"QEMU":      {qemuProgram, "--version"},
	"restic":    {"restic", "version"},
	"SeaweedFS": {"weed", "version"},
}

// oldestRestic is the minor version from which restic is a fair baseline. Debian 12's restic restores much more slowly.
const oldestRestic = 18

// describeRun fails if the checkout differs from its commit, or if a program is missing or too old.
func describeRun(ctx context.Context, peers []string) (p publishedRun, err error) {
	find := func(pattern string, args ...string) string {
		out, failed := exec.CommandContext(ctx, args[0], args[1:]...).Output()
		if failed != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", strings.Join(args, " "), failed))
		}
		if found := regexp.MustCompile(pattern).FindSubmatch(out); found != nil {
			return string(found[1])
		}
		return ""
	}
	if _, err := os.Stat("go.mod"); err != nil {
		return p, errors.New("-publish must run in the root of the repository")
	}
	if changed := find(`(\S+)\n`, "git", "status", "--porcelain"); changed != "" {
		return p, fmt.Errorf("%s is not committed, and the tables name the commit that they measure", changed)
	}

	p.Commit = find(`(\w+)`, "git", "rev-parse", "--short=8", "HEAD")
	processor := strings.NewReplacer("(R)", "", "(TM)", "").Replace(find(`Model name:\s*(.*)`, "env", "LC_ALL=C", "lscpu"))
	p.Machine = fmt.Sprintf("%d CPUs (%s) and %s GiB of memory", runtime.NumCPU(), processor, find(`(\d+)`, "free", "-g"))
	for _, peer := range peers {
		p.Programs = append(p.Programs, peer+" "+find(`(\d+\.[\d.]*\d)`, versionCommands[peer]...))
	}
	if minor, _ := strconv.Atoi(find(`restic 0\.(\d+)`, "restic", "version")); minor > 0 && minor < oldestRestic {
		return p, fmt.Errorf("restic 0.%d is too slow to be a fair baseline; put 0.%d or later on the PATH", minor, oldestRestic)
	}
	if err == nil {
		p.Accel, err = acceleration()
	}
	return p, err
}
