package install

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/crypto/bcrypt"
	"golang.org/x/term"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/deploy/installer"
)

// session is one attempt on one console.
type session struct {
	cmd   *cobra.Command
	input *bufio.Reader
	asked int // the number of answers so far

	disks     []installer.Disk
	hasKVM    bool
	readPorts func() []installer.Port
	portsRead []installer.Port

	// otherInstalls waits for an installation on another console, and reports whether there was one. It may be nil.
	otherInstalls func() bool
	overtaken     bool
}

var errCanceled = errors.New("you have not confirmed")

func (s *session) say(format string, args ...any) { cli.Printf(s.cmd, format+"\n", args...) }

func (s *session) ports() []installer.Port {
	if s.portsRead == nil {
		s.say("Looking for network ports...")
		s.portsRead = s.readPorts()
	}
	return s.portsRead
}

// ask returns the trimmed answer, or the default for an empty line.
func (s *session) ask(question, fallback string) (string, error) {
	cli.Printf(s.cmd, "%s%s ", question, strings.TrimSuffix(" ["+fallback+"]", " []"))
	line, err := cli.Interruptible(s.cmd, func() (string, error) { return s.input.ReadString('\n') })
	s.asked++
	if s.otherInstalls != nil && s.otherInstalls() {
		s.overtaken, err = true, errOtherConsole
	}
	return cmp.Or(strings.TrimSpace(line), fallback), err
}

// askUntil repeats a question until accept takes the answer.
func (s *session) askUntil(question, fallback string, accept func(answer string) error) error {
	for {
		answer, err := s.ask(question, fallback)
		if err != nil {
			return err
		}
		if err = accept(answer); err == nil {
			return nil
		}
		s.say("  %v", err)
	}
}

// askHidden is ask without the echo. Spaces are part of the answer.
func (s *session) askHidden(question string) (string, error) {
	cli.Printf(s.cmd, "%s ", question)
	s.asked++
	defer s.say("")

	read := func() (string, error) { return s.input.ReadString('\n') }
	if terminal, ok := s.cmd.InOrStdin().(*os.File); ok {
		if state, err := term.GetState(int(terminal.Fd())); err == nil {
			defer term.Restore(int(terminal.Fd()), state) //nolint:errcheck // Ctrl-C would leave the echo off
			read = func() (string, error) {
				line, err := term.ReadPassword(int(terminal.Fd()))
				return string(line), err
			}
		}
	}
	line, err := cli.Interruptible(s.cmd, read)
	return strings.TrimRight(line, "\r\n"), err
}

// confirm asks for a word. There is no default, so that a held key or noise on a serial line confirms nothing.
func (s *session) confirm(word string) bool {
	for {
		answer, err := s.ask(fmt.Sprintf("Type %s to go on, or no to start over:", word), "")
		if err != nil || strings.EqualFold(answer, "no") || strings.EqualFold(answer, word) {
			return err == nil && strings.EqualFold(answer, word)
		}
	}
}

// interview asks for whatever the answer file has left out.
func (s *session) interview(in *installer.Install) error {
	if !s.hasKVM && !in.AllowEmulation && in.Role != installer.RoleWitness {
		s.say("This machine cannot use KVM, so its guests would be emulated, which is slow and not secure. Turn on Intel VT-x\n" +
			"(Virtualization Technology) or AMD-V (SVM Mode) in the firmware's settings, and boot again.")
		if !s.confirm("emulate") {
			return errCanceled
		}
	}

	confirmed := len(in.Chosen) > 0 && in.Confirmed(in.Chosen)
	if len(in.Chosen) == 0 {
		if err := s.askDisks(in); err != nil {
			return err
		}
	}
	if !confirmed && in.Mica == nil && installer.CheckKeep(in.Chosen, s.disks) == nil {
		if err := s.askKeep(in); err != nil {
			return err
		}
	}
	if !in.KeepData || in.Network != nil {
		if err := s.askIdentity(in); err != nil {
			return err
		}
	}
	if !in.HasLogin() {
		if err := s.askLogin(in); err != nil {
			return err
		}
	}

	s.summarize(in)
	if !confirmed && !s.confirm(cli.Either(in.KeepData, "reinstall", "erase")) {
		return errCanceled
	}
	return nil
}

func (s *session) usableDisks() []installer.Disk {
	return slices.DeleteFunc(slices.Clone(s.disks), func(d installer.Disk) bool { return d.Unusable() != "" })
}

func (s *session) listDisks() {
	s.say("Disks:")
	for n, d := range s.usableDisks() {
		s.say("  %d  %s\n     It has %s.", n+1, d, d.Contents())
	}
	for _, d := range s.disks {
		if why := d.Unusable(); why != "" {
			s.say("  -  %s: %s", d, why)
		}
	}
	s.say("")
}

// pick returns the items whose numbers an answer has.
func pick[T any](answer string, items []T) (chosen []T, err error) {
	for _, word := range strings.FieldsFunc(answer, func(r rune) bool { return r == ' ' || r == ',' || r == '+' }) {
		n, err := strconv.Atoi(word)
		if err != nil || n < 1 || n > len(items) {
			return nil, fmt.Errorf("enter numbers from the list, 1 to %d", len(items))
		}
		chosen = append(chosen, items[n-1])
	}
	return chosen, nil
}

func (s *session) askDisks(in *installer.Install) error {
	usable := s.usableDisks()
	if len(usable) == 0 {
		return errors.New("this machine has no usable disk; if its firmware has the SATA mode RAID, change that to AHCI")
	}

	question, fallback := "Number of the disk to install on, or two numbers for a mirror:", ""
	if len(usable) == 1 {
		question, fallback = "Number of the disk to install on:", "1"
	}
	return s.askUntil(question, fallback, func(answer string) (err error) {
		if in.Chosen, err = pick(answer, usable); err != nil {
			return err
		}
		return installer.CheckDisks(in.Chosen)
	})
}

func (s *session) askKeep(in *installer.Install) error {
	return s.askUntil("Keep Mica's data, keys and settings, and replace only the system? (yes/no)", "yes", func(answer string) error {
		answer = strings.ToLower(answer)
		in.KeepData = answer == "yes" || answer == "y"
		if !in.KeepData && answer != "no" && answer != "n" {
			return errors.New("answer yes or no")
		}
		return nil
	})
}

// askIdentity asks for the host name and the network, unless they are known.
func (s *session) askIdentity(in *installer.Install) error {
	if in.Hostname == "" && (!in.KeepData || in.Old != nil) {
		err := s.askUntil("Host name:", cli.Either(len(in.Join) > 0, "", "mica"), func(answer string) error {
			in.Hostname = answer
			return installer.CheckHostname(answer)
		})
		if err != nil {
			return err
		}
	}

	if in.Network != nil && in.Network.HasPort() {
		return nil
	}
	if len(s.ports()) == 0 {
		return errors.New("this machine has no wired network port that Debian's kernel supports")
	}
	s.say("\nNetwork ports:")
	for n, p := range s.ports() {
		s.say("  %d  %s", n+1, p)
	}
	if in.Network != nil {
		return s.askPorts(in.Network)
	}

	in.Network = new(installer.Network)
	if only, ok := installer.OnlyPort(s.ports()); ok {
		in.Network.MAC = only.MAC
	} else if err := s.askPorts(in.Network); err != nil {
		return err
	}
	return s.askAddress(in.Network)
}

// try changes a network if the result is valid. An address that was not asked for yet counts as valid.
func try(n *installer.Network, change func(*installer.Network)) error {
	next := *n
	change(&next)
	checked := next
	checked.Address = cmp.Or(checked.Address, installer.DHCP)
	if err := checked.Check(); err != nil {
		return err
	}

	if next.Address != "" {
		next = checked
	}
	*n = next
	return nil
}

func (s *session) askPorts(n *installer.Network) error {
	// A port with a lease is most likely the right one.
	likely := max(slices.IndexFunc(s.ports(), func(p installer.Port) bool { return p.Lease.IsValid() }), 0)
	err := s.askUntil("Number of the port, or several numbers for a bond:", strconv.Itoa(likely+1), func(answer string) error {
		ports, err := pick(answer, s.ports())
		if err != nil || len(ports) == 0 {
			return cmp.Or(err, errors.New("enter a number from the list"))
		}
		return try(n, func(n *installer.Network) {
			n.MAC, n.Bond, n.BondMode = ports[0].MAC, nil, ""
			if len(ports) > 1 {
				n.MAC, n.Bond = "", cli.Map(ports, func(p installer.Port) string { return p.MAC })
			}
		})
	})
	if err != nil || len(n.Bond) == 0 {
		return err
	}

	return s.askUntil("Mode of the bond, "+strings.Join(installer.BondModes, " or ")+":", installer.BondModes[0], func(answer string) error {
		return try(n, func(n *installer.Network) { n.BondMode = strings.ToLower(answer) })
	})
}

func (s *session) askVLAN(n *installer.Network) error {
	return s.askUntil("VLAN, or 0 for none:", "0", func(answer string) error {
		id, err := strconv.Atoi(answer)
		if err != nil {
			id = -1 // Check explains the range
		}
		return try(n, func(n *installer.Network) { n.VLAN = id })
	})
}

func (s *session) askAddress(n *installer.Network) error {
	s.say("The address must not change later, so reserve a DHCP address in your router. For a VLAN, a bond or another port, type more.")
	for n.Address == "" {
		answer, err := s.ask("Address, such as 192.168.1.10/24, or dhcp:", installer.DHCP)
		if err != nil {
			return err
		}

		if !strings.EqualFold(answer, "more") {
			if err := try(n, func(n *installer.Network) { n.Address = answer }); err != nil {
				s.say("  %v", err)
			}
			continue
		}
		if err := s.askPorts(n); err != nil {
			return err
		}
		if err := s.askVLAN(n); err != nil {
			return err
		}
	}
	if n.Address == installer.DHCP {
		return nil
	}

	own := netip.MustParsePrefix(n.Address) // try has checked it
	first := own.Masked().Addr().Next()
	usual := cli.Either(first == own.Addr(), "none", first.String())
	return s.askUntil("Gateway, or none. If it is not your name server, add that after a space:", usual, func(answer string) error {
		addresses := strings.Fields(strings.ReplaceAll(answer, ",", " "))
		if strings.EqualFold(answer, "none") || len(addresses) == 0 {
			return nil
		}
		if len(addresses) == 1 {
			addresses = append(addresses, addresses[0])
		}
		return try(n, func(n *installer.Network) { n.Gateway, n.DNS = addresses[0], addresses[1:] })
	})
}

func (s *session) askLogin(in *installer.Install) error {
	const shortest, longest = 8, 72 // the latter is bcrypt's limit
	for {
		answer, err := s.askHidden("\nPassword for root (US keyboard layout), or a public SSH key:")
		switch {
		case err != nil:
			return err
		case installer.CheckSSHKey(answer) == nil:
			in.SSHKeys = []string{answer}
			return nil
		case strings.HasPrefix(answer, "ssh-") || strings.HasPrefix(answer, "ecdsa-"):
			s.say("  %v", installer.CheckSSHKey(answer))
			continue
		case len(answer) < shortest || len(answer) > longest:
			s.say("  a password has %d to %d characters", shortest, longest)
			continue
		}

		again, err := s.askHidden("The same password again:")
		if err != nil {
			return err
		}
		if again == answer {
			hash, err := bcrypt.GenerateFromPassword([]byte(answer), bcrypt.DefaultCost+2)
			in.RootPasswordHash = string(hash)
			return err
		}
		s.say("  the passwords differ")
	}
}

func (s *session) summarize(in *installer.Install) {
	network := "as before"
	if in.Network != nil {
		network = in.Network.String()
	}
	s.say("\nHost name: %s\nNetwork:   %s", cmp.Or(in.Hostname, "as before"), network)
	if len(in.Join) > 0 {
		s.say("Joins:     %s", cli.Printable(strings.Join(in.Join, ", ")))
	}

	if in.KeepData {
		s.say("Mica's data, keys and settings are kept. Everything else in the system partition of these disks is ERASED:")
	} else {
		s.say("Everything on these disks is ERASED:")
	}
	for _, d := range in.Chosen {
		s.say("  %s\n    It has %s.", d, d.Contents())
	}
}
