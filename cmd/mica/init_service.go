package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/daemon"
)

// joinCloud makes the service run `mica agent`, which joins at its first start.
func (s *setup) joinCloud() error {
	servers, _ := s.cmd.Flags().GetStringSlice("join")
	given, _ := s.cmd.Flags().GetString("token")
	if len(servers) == 0 {
		return errors.New("--token requires --join")
	}
	token, err := daemon.SecretText("token", given)
	if err == nil {
		err = (&daemon.Config{Join: servers, Token: token}).CheckJoin()
	}
	if err != nil {
		return err
	}
	// The configuration file is readable by all users, so the token gets its own file.
	tokenFile := filepath.Join(filepath.Dir(s.path), "join-token")
	values := flagSettings(s.cmd.Flags())
	values["join"], values["token"] = servers, "@"+tokenFile
	if err := s.apply(values); err != nil {
		return err
	}
	if s.cfg.HasCloud() {
		return fmt.Errorf("this machine already has its own cloud in %s, so it cannot join another; run the command on the new host. "+
			"If you do not need this machine's cloud, remove it first as docs/install.md describes", s.cfg.DataDir)
	}
	program, err := os.Executable()
	if err != nil {
		return err
	}
	units, _ := s.cmd.Flags().GetString("unit-dir")
	override := filepath.Join(units, "mica.service.d", "agent.conf")
	text := fmt.Sprintf("# Written by mica init --join.\n[Service]\nExecStart=\nExecStart=%s agent --config %s\n", unitWord(program), unitWord(s.path))
	if err := errors.Join(os.MkdirAll(filepath.Dir(override), 0o755), os.MkdirAll(filepath.Dir(tokenFile), 0o755)); err != nil {
		return fmt.Errorf("%w; run the command as root", err)
	}
	if err := atomicfile.Write(tokenFile, []byte(token+"\n"), 0o600); err != nil {
		return err
	}
	if err := s.save(); err != nil {
		return err
	}
	if err := atomicfile.Write(override, []byte(text), 0o644); err != nil {
		return err
	}
	s.say("Wrote %s, so that the service runs `mica agent`.", override)
	return s.finish("agent", false)
}

// unitWord quotes an argument for a systemd unit.
func unitWord(word string) string {
	return strings.NewReplacer("%", "%%", "$", "$$").Replace(strconv.Quote(word))
}

// finish starts the service if the user wants that, and otherwise says how to apply the settings. The command is "up" or "agent".
func (s *setup) finish(command string, mayAsk bool) error {
	start, _ := s.cmd.Flags().GetBool("start")
	if command == "up" && s.path != packageConfig {
		if start {
			return fmt.Errorf("the service was not started, because it reads %s; run: mica up --config %q", packageConfig, s.path)
		}
		s.say("To apply the settings, start or restart: mica up --config %q", s.path)
		return nil
	}
	if mayAsk && s.terminal && !s.cmd.Flags().Changed("start") {
		start, _ = s.askYesNo("Start or restart the service now? Instances keep running.", true) // without a yes, the advice below applies
	}
	steps := []string{"daemon-reload", "enable mica", "restart mica"}
	if !start {
		s.say("To apply the settings, run: systemctl %s", strings.Join(steps, " && systemctl "))
		return nil
	}
	for _, step := range steps {
		if out, err := exec.CommandContext(s.cmd.Context(), "systemctl", strings.Fields(step)...).CombinedOutput(); err != nil {
			return fmt.Errorf("the settings are saved, but `systemctl %s` failed: %w\n%sSee `journalctl -u mica`. Without systemd, run: mica %s --config %q",
				step, err, out, command, s.path)
		}
	}
	if command == "agent" {
		s.say("The agent is running. `mica host list` on a server shows this host.")
	} else {
		s.say("Mica is running. To sign in to the web console, run: mica console-login")
	}
	return nil
}
