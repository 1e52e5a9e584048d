// Package install has `mica install`, which the installer image runs on the screen and on the serial consoles.
package install

import (
	"bufio"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/deploy/installer"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/filelock"
)

// Command returns `mica install`.
func Command() *cobra.Command {
	c := &cobra.Command{
		Use: "install", Short: "Install a machine from the installer image, or check an answer file", Args: cobra.NoArgs,
		Long: "Install Debian and Mica on this machine's disks. The installer image runs this command, and it works nowhere\n" +
			"else. It reads mica-install.yaml from a volume with the label MICA, and asks for whatever that file leaves out.\n\n" +
			"With --check, the command only checks an answer file, on any Linux machine.",
		Example: "  mica install --check mica-install.yaml",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("check") {
				return checkFile(cmd, cli.String(cmd, "check"))
			}
			if !installer.OnImage() {
				return errors.New("this command installs only a machine that has booted from the installer image; " +
					"to check an answer file, add --check FILE, and to set up Mica here, run mica init")
			}
			return runOnImage(cmd)
		},
	}
	c.Flags().String("check", "", "only check this answer `file`")
	c.Flags().String("console", "", "`name` of the terminal on which the command runs, such as ttyS0")
	_ = c.Flags().MarkHidden("console")
	return c
}

func checkFile(cmd *cobra.Command, path string) error {
	text, err := installer.ReadFile(path)
	if err != nil {
		return err
	}
	f, err := installer.Parse(text, checkSettings)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}

	cli.Printf(cmd, "%s has no mistake that can be seen without the machine.\n", path)
	if open := unanswered(f); len(open) > 0 {
		cli.Printf(cmd, "The installer will ask for: %s.\n", strings.Join(open, ", "))
	}
	return nil
}

// unanswered lists what a file leaves to the screen on any machine.
func unanswered(f *installer.File) (open []string) {
	for _, topic := range []struct {
		name    string
		missing bool
	}{
		{"the disks", len(f.Disks) == 0},
		{"the host name", f.Hostname == "" && !f.KeepData},
		{"the network", f.Network == nil && !f.KeepData},
		{"root's password", !f.HasLogin()},
		{"a confirmation", !f.Erase && !f.KeepData},
	} {
		if topic.missing {
			open = append(open, topic.name)
		}
	}
	return open
}

// draftPlace matches the place of a setting in the temporary file that checkSettings loads.
var draftPlace = regexp.MustCompile(`\S*/mica-answers-\d+(: line \d+)?(: )?`)

// checkSettings is an installer.SettingsCheck.
func checkSettings(text string, whole bool) error {
	draft, err := os.CreateTemp("", "mica-answers-")
	if err != nil {
		return err
	}
	defer os.Remove(draft.Name())
	_, err = draft.WriteString(text)
	if err := errors.Join(err, draft.Close()); err != nil {
		return err
	}

	file, err := settings.OpenFile(draft.Name())
	if err != nil {
		return err
	}
	_, err = file.Load(func(c *settings.Config) error {
		if !whole {
			return nil
		}
		if len(c.Join) > 0 {
			if err := c.CheckJoin(); err != nil {
				return err
			}
		}
		return c.Check()
	})
	if err != nil {
		return errors.New(strings.ReplaceAll(draftPlace.ReplaceAllString(err.Error(), ""), " ()", ""))
	}
	return nil
}

// The consoles of one machine share these files. The first console that begins to install holds the lock.
const (
	lockFile     = installer.StateDir + "/lock"
	progressFile = installer.StateDir + "/progress"
	// failedFile keeps an answer file from being run again and again.
	failedFile = installer.StateDir + "/failed"
)

var errOtherConsole = errors.New("the installation on the other console has ended")

// runOnImage makes one attempt. systemd starts the command again when it ends.
func runOnImage(cmd *cobra.Command) error {
	if err := os.MkdirAll(installer.StateDir, 0o700); err != nil {
		return err
	}
	s := &session{cmd: cmd, input: bufio.NewReader(cmd.InOrStdin())}
	s.say("\nMica %s\nNothing is written until you confirm it. Ctrl-C starts over. Alt-F9 on the screen opens a shell.\n", cli.Version)

	err := s.attempt()
	if err == nil || cmd.Context().Err() != nil {
		return nil
	}
	s.otherInstalls = nil
	s.say("\nStopped: %v.", err)
	if _, err := s.ask("Press Enter to start over.", ""); err == nil {
		_ = os.Remove(failedFile) // somebody wants another attempt
	}
	return nil
}

func (s *session) attempt() error {
	ctx := s.cmd.Context()
	if s.followOtherConsole() {
		return errOtherConsole
	}

	var err error
	if s.disks, err = installer.ReadDisks(ctx); err != nil {
		return err
	}
	s.readPorts, s.hasKVM, s.otherInstalls = awaitPorts, installer.HasKVM(), s.followOtherConsole
	s.listDisks()

	name, text, err := installer.FindAnswers(ctx, s.disks)
	if err != nil {
		return notWritten(err)
	}
	in := &installer.Install{File: new(installer.File), Version: cli.Version, Packages: installer.ImagePackages(), Seed: rand.Text()}
	if name != "" {
		if in.File, err = installer.Parse(text, checkSettings); err == nil {
			err = s.useFile(in, name)
		}
		if err != nil {
			return notWritten(fmt.Errorf("%s: %w", name, err))
		}
	}

	err = s.interview(in)
	if s.overtaken {
		return errOtherConsole
	} else if err != nil {
		return notWritten(err)
	}
	s.otherInstalls = nil // this console takes the lock now
	if _, err := os.Stat(failedFile); err == nil && s.asked == 0 {
		return errors.New("an earlier attempt has failed; see " + installer.LogFile)
	}
	return s.install(in)
}

func notWritten(err error) error { return fmt.Errorf("%w.\nNothing was written", err) }

// useFile finds the file's disks and ports on this machine.
func (s *session) useFile(in *installer.Install, name string) (err error) {
	if slices.ContainsFunc(s.disks, func(d installer.Disk) bool { return d.InstalledFrom(in.File) }) {
		s.say("This machine was already installed from %s, so the file is ignored. Remove the stick and restart the machine,\n"+
			"or answer the questions to install it again.\n", name)
		in.File = new(installer.File)
		return nil
	}

	s.say("Using the answer file %s.\n", name)
	if err := in.CheckVersion(in.Version); err != nil {
		return err
	}
	if in.Chosen, err = in.FindDisks(s.disks); err != nil {
		return err
	}
	return in.FindPorts(s.ports())
}

// awaitPorts gives the ports a moment to get a link and a lease.
func awaitPorts() []installer.Port {
	for end := time.Now().Add(10 * time.Second); ; time.Sleep(500 * time.Millisecond) {
		ports, _ := installer.ReadPorts() // a machine without ports is refused later
		if slices.ContainsFunc(ports, func(p installer.Port) bool { return p.Lease.IsValid() }) || time.Now().After(end) {
			return ports
		}
	}
}

// followOtherConsole shows the progress of an installation on another console until it ends. It reports whether there was one.
func (s *session) followOtherConsole() (followed bool) {
	for shown := 0; ; followed = true {
		lock, err := filelock.Try(lockFile, os.O_RDWR|os.O_CREATE)
		if err == nil {
			_ = lock.Close()
		}
		busy := errors.Is(err, filelock.ErrLocked)
		if busy && !followed {
			s.say("The installation runs on another console.")
		}
		if text, _ := os.ReadFile(progressFile); (busy || followed) && len(text) > shown {
			cli.Printf(s.cmd, "%s", text[shown:])
			shown = len(text)
		}
		if !busy || !backoff.Sleep(s.cmd.Context(), 500*time.Millisecond) {
			return followed
		}
	}
}

// install writes the disks and restarts the machine.
func (s *session) install(in *installer.Install) error {
	own, err := filelock.Try(lockFile, os.O_RDWR|os.O_CREATE)
	if errors.Is(err, filelock.ErrLocked) { // another console may only be testing the lock
		time.Sleep(time.Second)
		own, err = filelock.Try(lockFile, os.O_RDWR|os.O_CREATE)
	}
	if errors.Is(err, filelock.ErrLocked) {
		s.followOtherConsole()
		return errOtherConsole
	} else if err != nil {
		return err
	}
	defer own.Close()

	log, err := os.OpenFile(installer.LogFile, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	progress, err := os.Create(progressFile)
	if err != nil {
		return err
	}
	defer progress.Close()
	report := func(line string) {
		s.say("%s", line)
		fmt.Fprintln(progress, line)
	}

	runner := &installer.Runner{Log: log, Progress: func(title string) { report(title + "...") }}
	err = s.write(runner, in)
	runner.Release(s.cmd.Context())
	if err != nil {
		_ = os.WriteFile(failedFile, nil, 0o600) // without it, the attempt is only repeated
		fmt.Fprintln(progress, err)
		return err
	}

	report("\nMica is installed. The machine restarts, and its screen then shows the next step. You can remove the stick then.")

	// The disks are unmounted. An orderly shutdown would only report that it cannot unmount the stick, which it runs from.
	time.Sleep(5 * time.Second) // to read the message
	if err := exec.Command("systemctl", "reboot", "--force").Run(); err != nil {
		return fmt.Errorf("restart the machine yourself: %w", err)
	}
	<-s.cmd.Context().Done()
	return nil
}

func (s *session) write(runner *installer.Runner, in *installer.Install) error {
	ctx := s.cmd.Context()
	if err := runner.CheckImage(ctx); err != nil {
		return notWritten(err)
	}
	if err := runner.CheckDisks(ctx, in.Chosen); err != nil {
		return notWritten(err)
	}

	if in.KeepData {
		if err := s.openOld(runner, in); err != nil {
			return fmt.Errorf("%w.\nNothing was erased", err)
		}
	}

	// A serial port may lead to a UPS, so it gets a console only if it was used, or if nobody was at the screen.
	if console := cli.String(s.cmd, "console"); s.asked > 0 && strings.HasPrefix(console, "ttyS") {
		in.Serial = console
	} else if s.asked == 0 && installer.HasSerialPort("ttyS0") {
		in.Serial = "ttyS0"
	}

	if err := runner.Run(ctx, installer.Plan(in)...); err != nil {
		return fmt.Errorf("the installation has failed, and can be repeated: %w\nThe log is %s", err, installer.LogFile)
	}
	return nil
}

// openOld saves what a reinstall keeps. If the old system is lost, the questions that it would have answered are asked now.
func (s *session) openOld(runner *installer.Runner, in *installer.Install) (err error) {
	in.Old, err = runner.OpenOld(s.cmd.Context(), in)
	if errors.Is(err, installer.ErrNoKeys) {
		s.say("%v.\nYou can keep only the data, and then put back your own copies of /var/lib/mica.key and /etc/mica.", err)
		if !s.confirm("continue") {
			return errCanceled
		}
		in.WithoutKeys = true
		runner.Release(s.cmd.Context())
		in.Old, err = runner.OpenOld(s.cmd.Context(), in)
	}
	if err != nil || in.Old.Saved {
		return err
	}
	return s.askIdentity(in)
}
