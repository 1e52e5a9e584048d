package main

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/guest/boot"
)

// TestToolsReadTheSameConfig: the other commands read the same sockets and names from a file or the environment as
// `mica up`, and ignore the other settings.
func TestToolsReadTheSameConfig(t *testing.T) {
	file := filepath.Join(t.TempDir(), "mica.yaml")
	if err := os.WriteFile(file, []byte("region: [eu-west-1]\nrun-dir: /from-file\nname-prefix: fromfile\n"),
		0o600); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{"down"}, {"image", "import"}, {"image", "list"}, {"ssh"}, {"log", "show"}, {"doctor"}, {"host", "list"},
	} {
		c, rest, err := root().Find(append(args, "--config", file))
		if err != nil || c.ParseFlags(rest) != nil {
			t.Fatal(args, err)
		}
		cfg, err := settings.Load(c.Flags())
		if err != nil {
			t.Errorf("%v: %v", args, err)
			continue
		}
		if cfg.RunDir != "/from-file" || cfg.NamePrefix != "fromfile" {
			t.Errorf("%v: run-dir %s, name-prefix %s", args, cfg.RunDir, cfg.NamePrefix)
		}
		t.Setenv("MICA_RUN_DIR", "/from-env")
		a, err := cli.FindServer(c)
		if err != nil || a.Socket != "/from-env/mica.sock" {
			t.Errorf("%v: %+v %v", args, a, err)
		}
		os.Unsetenv("MICA_RUN_DIR")
	}
}

// TestFlagsNameTheirValues: --help uses the backquoted text in a flag's usage as the name of its value, so it must not
// be a command.
func TestFlagsNameTheirValues(t *testing.T) {
	for _, c := range allCommands(root()) {
		for line := range strings.Lines(c.Flags().FlagUsages()) {
			_, flag, _ := strings.Cut(line, "--")
			if flag, _, _ = strings.Cut(flag, "   "); len(strings.Fields(flag)) > 2 {
				t.Errorf("%s --%s", c.CommandPath(), flag)
			}
		}
	}
}

// Every command with subcommands refuses an unknown subcommand, and suggests similar names.
func TestMistypedCommandsAreErrors(t *testing.T) {
	groups := 0
	for _, c := range allCommands(root()) {
		if !c.HasSubCommands() || c.Name() == "completion" || len(argumentsOf(c)) > 0 { // the typo would be its argument
			continue
		}
		groups++
		for _, typo := range []string{"no-such-command", c.Commands()[0].Name() + "x"} {
			r := root()
			r.SetOut(io.Discard)
			r.SetErr(io.Discard)
			r.SetArgs(append(strings.Fields(c.CommandPath())[1:], typo))
			if err := r.Execute(); err == nil || !strings.Contains(err.Error(), typo) {
				t.Errorf("%s %s: %v", c.CommandPath(), typo, err)
			}
		}
	}
	if groups < 8 {
		t.Errorf("only %d groups of commands were tried", groups)
	}
	r := root()
	r.SetArgs([]string{"image", "improt", "x.qcow2"})
	if err := r.Execute(); err == nil || !strings.Contains(err.Error(), "Did you mean:\n  mica image import ") {
		t.Error(err)
	}
}

// TestGuardianReadsTheConfig: the guardian must watch the run directory that the agent uses.
func TestGuardianReadsTheConfig(t *testing.T) {
	run := filepath.Join(t.TempDir(), "run")
	t.Setenv("MICA_RUN_DIR", run)
	defer slog.SetDefault(slog.Default())
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	r := root()
	r.SetArgs([]string{"guardian"})
	if err := r.ExecuteContext(ctx); err != nil && !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	if entries, err := os.ReadDir(run); len(entries) == 0 {
		t.Errorf("the guardian did not use %s: %v", run, err)
	}
}

// TestListsHaveJSON finds the lists by their name or their description, so it also covers new commands.
func TestListsHaveJSON(t *testing.T) {
	lists := 0
	for _, c := range allCommands(root()) {
		describesList := strings.HasPrefix(c.Short, "List ") && c.Runnable()
		if !describesList && !slices.Contains([]string{"list", "ls", "show", "status", "events"}, c.Name()) {
			continue
		}
		lists++
		if c.Flags().Lookup("json") == nil {
			t.Errorf("%s has no --json; use cli.WithJSON and cli.Result", c.CommandPath())
		}
	}
	if lists < 14 {
		t.Errorf("found only %d lists", lists)
	}
}

func TestCommandsHaveAHelpGroup(t *testing.T) {
	for _, c := range root().Commands() {
		if c.GroupID == "" && !c.Hidden {
			t.Errorf("%s is missing from helpGroups", c.CommandPath())
		}
	}
}

func TestDurationsAcceptDaysAndWeeks(t *testing.T) {
	for _, c := range allCommands(root()) {
		c.Flags().VisitAll(func(f *pflag.Flag) {
			if f.Value.Type() == "duration" && f.Value.Set("1w") != nil {
				t.Errorf("%s --%s does not accept weeks", c.CommandPath(), f.Name)
			}
		})
	}

	create, rest, _ := root().Find([]string{"token", "create", "--ttl", "2d"})
	err := create.ParseFlags(rest)
	if ttl, _ := create.Flags().GetDuration("ttl"); err != nil || ttl != 48*time.Hour {
		t.Errorf("--ttl is %v: %v", ttl, err)
	}
	up, rest, _ := root().Find([]string{"up", "--audit-keep", "90d", "--data-dir", t.TempDir()})
	err = up.ParseFlags(rest)
	if cfg, failed := settings.Load(up.Flags()); err != nil || failed != nil || cfg.AuditKeep != 90*24*time.Hour {
		t.Errorf("--audit-keep is %v: %v, %v", up.Flag("audit-keep").Value, err, failed)
	}
}

func TestBuiltVersion(t *testing.T) {
	last := strings.TrimSpace(release)
	checkout := &debug.BuildInfo{Settings: []debug.BuildSetting{{Key: "vcs.revision", Value: "70a4567a1b2c3d4e"}}}

	for _, c := range []struct {
		name, linked string
		info         *debug.BuildInfo
		want         string
	}{
		{"make build", "1.2.0", checkout, "1.2.0"},
		{"go build in a checkout", "", checkout, last + "+dev.g70a4567a1"},
		{"go install, or a source archive", "", &debug.BuildInfo{}, last + "+dev"},
		{"no build information", "", nil, last + "+dev"},
	} {
		if got := builtVersion(c.linked, c.info); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// TestPhasesAgree: both sides of the protocol number phases and name causes alike,
// though neither may import the other.
func TestPhasesAgree(t *testing.T) {
	for host, server := range map[int32]model.Phase{
		boot.PhaseAssigned: model.PhaseAssigned, boot.PhasePreparing: model.PhasePreparing,
		boot.PhaseRunning:  model.PhaseRunning,
		boot.PhaseStopping: model.PhaseStopping, boot.PhaseEnded: model.PhaseEnded,
		boot.PhaseReleased: model.PhaseReleased,
	} {
		if host != int32(server) {
			t.Errorf("phase %v is %d on hosts", server, host)
		}
	}
	for host, server := range map[string]model.EndCause{
		boot.CauseAsked: model.EndAsked, boot.CausePoweroff: model.EndPoweroff, boot.CauseCrashed: model.EndCrashed,
		boot.CauseFailed: model.EndFailed,
	} {
		if host != string(server) {
			t.Errorf("cause %v is %q on hosts", server, host)
		}
	}
}
