package main

// This file measures the manual's figures in one run, and records that run.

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

// publishedFile is the record from which the tables are generated, relative to the repository.
const publishedFile = "internal/test/bench/published.json"

// publishedRun is one run of all figures.
type publishedRun struct {
	Commit   string     `json:"commit"`
	Machine  string     `json:"machine"`
	Accel    accel.Mode `json:"accel"`
	Programs []string   `json:"programs"` // with their versions
	Results  []result   `json:"results"`
}

// publish rewrites the tables even if a figure could not be measured. Its row then says so.
func publish(ctx context.Context) error {
	p, err := describeRun(ctx)
	if err != nil {
		return err
	}
	var chosen []bench
	for _, f := range figures {
		chosen = append(chosen, f.benches()...)
	}

	failed := run(ctx, chosen, false, func(line []byte) (int, error) {
		var r result
		if err := json.Unmarshal(line, &r); err != nil {
			return 0, err
		}
		p.Results = append(p.Results, r)
		return os.Stdout.Write(line)
	})
	text, err := json.MarshalIndent(p, "", "  ")
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	return errors.Join(failed, os.WriteFile(publishedFile, append(text, '\n'), 0o644), p.writeTables("."))
}

func (f figure) benches() []bench {
	return slices.DeleteFunc(slices.Clone(benches), func(b bench) bool { return !strings.HasPrefix(b.name, f.prefix) })
}

// peers are the programs that the figures need, each with the command that prints its version.
var peers = [][]string{
	{"Linux", "uname", "-r"}, {"QEMU", qemuProgram, "--version"}, {"libvirt", "virsh", "--version"}, {"HAProxy", "haproxy", "-v"},
	{"etcd", "etcd", "--version"}, {"restic", "restic", "version"}, {"SeaweedFS", "weed", "version"},
}

// oldestRestic is the minor version from which restic is a fair baseline. Debian 12's restic restores much more slowly.
const oldestRestic = 18

// describeRun fails if the checkout differs from its commit, or if a program is missing or too old.
func describeRun(ctx context.Context) (p publishedRun, err error) {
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
		p.Programs = append(p.Programs, peer[0]+" "+find(`(\d+\.[\d.]*\d)`, peer[1:]...))
	}
	if minor, _ := strconv.Atoi(find(`restic 0\.(\d+)`, "restic", "version")); minor > 0 && minor < oldestRestic {
		return p, fmt.Errorf("restic 0.%d is too slow to be a fair baseline; put 0.%d or later on the PATH", minor, oldestRestic)
	}
	if err == nil {
		p.Accel, err = acceleration()
	}
	return p, err
}
