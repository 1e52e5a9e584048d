package setup

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/userdoc"
	"github.com/micacloud/mica/internal/crypto/join"
)

// joinCloud makes the service join a cluster at its first start.
func (s *setup) joinCloud() error {
	servers, _ := s.cmd.Flags().GetStringSlice("join")
	given := cli.String(s.cmd, "token")
	if len(servers) == 0 {
		return errors.New("--token requires --join")
	}
	token, err := settings.SecretText("token", given)
	if err == nil {
		err = (&settings.Common{Join: servers, Token: token}).CheckJoin()
	}
	if err != nil {
		return err
	}
	// The configuration file is readable by all users, so the token gets its own file.
	tokenFile := filepath.Join(filepath.Dir(s.path), "join-token")
	values := flagSettings(s.cmd.Flags())
	values["join"], values["token"] = servers, "@"+tokenFile
	command := s.joinCommand(values)
	if err := s.apply(values); err != nil {
		return err
	}
	if err := s.checkMachine(command, token); err != nil {
		return err
	}

	if err := os.MkdirAll(filepath.Dir(tokenFile), 0o755); err != nil {
		return fmt.Errorf("%w; run the command as root", err)
	}
	if err := atomicfile.Write(tokenFile, []byte(token+"\n"), 0o600); err != nil {
		return fmt.Errorf("%w; run the command as root", err)
	}
	if err := s.save(); err != nil {
		return err
	}
	if err := s.overrideUnit(command); err != nil {
		return err
	}
	return s.finish(command, false)
}

// checkMachine returns an error unless the data directory is unused, or a command can continue with what it has.
func (s *setup) checkMachine(command, token string) error {
	if !s.cfg.HasCloud() {
		if command != "agent" && !daemon.IsUnused(s.cfg) {
			return fmt.Errorf("this machine is a host of a cluster (data directory %s), and a host cannot become a server. "+
				"To rejoin as a host, leave out --server and --witness, and use a token for an agent", s.cfg.DataDir)
		}
		return nil
	}

	defer cli.BeginActivity("Asking the cluster whether this machine can rejoin")()
	rejoining := *s.cfg
	rejoining.Token = token // its file is not written yet
	if err := daemon.CheckRejoin(s.cmd.Context(), &rejoining); err != nil {
		return err
	}
	if command == "agent" {
		return errors.New("this machine has been a server, so it rejoins as one; add --server or --witness, and use a server token")
	}
	return nil
}

// joinCommand returns the command that the service of a joining machine runs, and adds the settings that it needs.
func (s *setup) joinCommand(values map[string]any) string {
	if witness := cli.Bool(s.cmd, "witness"); witness || s.cfg.Witness {
		values["witness"] = witness
	}

	switch {
	case cli.Bool(s.cmd, "witness"):
		return "server"
	case !cli.Bool(s.cmd, "server"):
		return "agent"
	case values["cluster-listen"] == nil && s.cfg.ClusterListen == "":
		values["cluster-listen"] = ":" + join.DefaultPort
	}
	return "up"
}

// overrideUnit makes the service run a command, and removes the override of an earlier attempt to join.
func (s *setup) overrideUnit(command string) error {
	dir := filepath.Join(cli.String(s.cmd, "unit-dir"), "mica.service.d")
	for _, earlier := range []string{"agent.conf", "server.conf"} {
		if err := os.RemoveAll(filepath.Join(dir, earlier)); err != nil {
			return fmt.Errorf("%w; run the command as root", err)
		}
	}
	if command == "up" { // the package's unit runs it
		return nil
	}

	program, err := os.Executable()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("%w; run the command as root", err)
	}

	override := filepath.Join(dir, command+".conf")
	text := fmt.Sprintf("# Written by mica init --join.\n[Service]\nExecStart=\nExecStart=%s %s --config %s\n",
		unitWord(program), command, unitWord(s.path))
	if err := atomicfile.Write(override, []byte(text), 0o644); err != nil {
		return err
	}
	s.say("Wrote %s, so that the service runs `mica %s`.", override, command)
	return nil
}

// unitWord quotes an argument for a systemd unit.
func unitWord(word string) string {
	return strings.NewReplacer("%", "%%", "$", "$$").Replace(strconv.Quote(word))
}

// finish starts the service if the user wants that, and otherwise says how to apply the settings. The command is "up",
// "server" or "agent".
func (s *setup) finish(command string, mayAsk bool) error {
	start := cli.Bool(s.cmd, "start")
	if command == "up" && s.path != packageConfig {
		if start {
			return fmt.Errorf("the service was not started, because it reads %s; run: mica up --config %q",
				packageConfig, s.path)
		}
		s.say("To apply the settings, start or restart: mica up --config %q", s.path)
		return nil
	}
	if mayAsk && s.terminal && !s.cmd.Flags().Changed("start") {
		// Without a yes, the advice below applies.
		start, _ = s.askYesNo("Start or restart the service now? Instances keep running.", true)
	}
	steps := []string{"daemon-reload", "enable mica", "restart mica"}
	if !start {
		s.say("To apply the settings, run: systemctl %s", strings.Join(steps, " && systemctl "))
		return nil
	}
	for _, step := range steps {
		cli.SetActivity("Waiting for systemctl %s", step)
		if out, err := exec.CommandContext(s.cmd.Context(), "systemctl",
			strings.Fields(step)...).CombinedOutput(); err != nil {
			return fmt.Errorf("the settings are saved, but `systemctl %s` failed: %w\n%sSee `journalctl -u mica`. "+
				"Without systemd, run: mica %s --config %q",
				step, err, out, command, s.path)
		}
	}
	switch {
	case command == "agent":
		s.say("The agent is running. `mica host list` on a server shows this host.")
	case s.cmd.Flags().Changed("join"):
		s.say("Mica is running. `mica cluster status` shows this server.")
	default:
		s.say("Mica is running. To sign in to the web console, run: mica console-login")
		s.say("To test this machine with real guests, run: mica self-test")
	}
	return nil
}

const (
	serviceUnit   = "mica.service"
	packageConfig = "/etc/mica/mica.yaml" // the file that the package's service reads
)

// StartFirstCloud starts the package's service on a machine where Mica has never run, and returns a client of the new
// cloud. On any other machine it returns noCloud, the error of cli.NewAPI.
//
// The package does not start the service when it is installed. The first start creates a cloud and fixes its regions,
// which is wrong for a machine that is going to join a cluster or restore a backup.
func StartFirstCloud(cmd *cobra.Command, noCloud error) (*cli.API, error) {
	cfg, err := settings.Load(cmd.Flags())
	if err != nil || os.Geteuid() != 0 || hasOtherCloud(cmd) || !daemon.IsUnused(cfg) ||
		cfg.RunDir != cmd.Flag("run-dir").DefValue || cfg.DataDir != cmd.Flag("data-dir").DefValue {
		return nil, noCloud
	}
	if text, err := os.ReadFile(packageConfig); err != nil || !settingsStartCloud(text, cfg.DataDir) {
		return nil, noCloud
	}
	unit, err := exec.CommandContext(cmd.Context(), "systemctl", "show", "-p", "ExecStart,ActiveState,UnitFileState",
		serviceUnit).Output()
	if err != nil || !isUnusedService(string(unit)) {
		return nil, noCloud
	}
	cmd.PrintErrf("This machine has no cloud yet. Enabling and starting %s with the settings in %s...\n",
		serviceUnit, packageConfig)

	defer cli.BeginActivity("Waiting for " + serviceUnit + " to start")()
	if out, err := exec.CommandContext(cmd.Context(), "systemctl", "enable", "--now",
		serviceUnit).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("cannot start %s: %w: %s\nSee `journalctl -u mica` and `mica doctor`",
			serviceUnit, err, strings.TrimSpace(string(out)))
	}
	return cli.NewAPI(cmd)
}

// hasOtherCloud reports whether the user seems to mean a cloud that exists elsewhere, as on a laptop. The profile of
// the user who ran sudo counts too.
func hasOtherCloud(cmd *cobra.Command) bool {
	if cli.ChoseCloud(cmd) || cli.String(cmd, "region") != "" || os.Getenv("AWS_ACCESS_KEY_ID") != "" {
		return true
	}
	home, _ := os.UserHomeDir() // without a home directory, there is no profile
	u := cli.SudoUser()
	return hasProfile(home) || (u != nil && hasProfile(u.HomeDir))
}

// hasProfile reports whether a home directory has the profile "mica", or an AWS configuration that cannot be read.
func hasProfile(home string) bool {
	a, err := cli.ReadProfile(home, "mica")
	return err != nil || a.Endpoint != ""
}

// settingsStartCloud reports whether the service's settings are for a new cloud in dataDir, and not for joining a
// cluster.
func settingsStartCloud(text []byte, dataDir string) bool {
	root, err := userdoc.Dialect{Local: true, Aliases: true}.Read(userdoc.Text(text))
	if err != nil {
		return false
	}
	var s map[string]any
	if err := userdoc.Decode(root, &s); err != nil {
		return false
	}

	return s["join"] == nil && s["token"] == nil && (s["data-dir"] == nil || s["data-dir"] == dataDir)
}

// isUnusedService reports whether the output of systemctl show describes the unit as the package installs it.
func isUnusedService(properties string) bool {
	return strings.Contains(properties, "mica up --config "+packageConfig) &&
		strings.Contains(properties, "ActiveState=inactive") && strings.Contains(properties, "UnitFileState=disabled")
}
