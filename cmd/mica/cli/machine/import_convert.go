package machine

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/term"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/machine"
)

// A converter is a source whose disks must be written to this machine before they can be read.
type converter interface {
	// convert returns the machine with its disks in dir.
	convert(ctx context.Context, name, dir string) (*machine.Machine, error)
}

// ovfSource is an OVA, or an OVF descriptor with its disks.
type ovfSource struct{}

func (ovfSource) list(context.Context) ([]string, error)      { return nil, nil }
func (ovfSource) stopped(context.Context, string) error       { return nil }
func (ovfSource) locate(context.Context, *machine.Disk) error { return nil }

func (ovfSource) describe(_ context.Context, file string) (*machine.Machine, error) {
	return imagestore.DescribeMachine(file)
}

// convert uses the image store's checks, because an OVA is often a download. Its disks must not refer to this machine's files.
func (s ovfSource) convert(ctx context.Context, file, dir string) (*machine.Machine, error) {
	m, err := s.describe(ctx, file)
	if err != nil {
		return nil, err
	}
	images, err := imagestore.Open(filepath.Join(dir, "store"))
	if err != nil {
		return nil, err
	}
	defer images.Close()
	root, err := images.ImportFile(ctx, file, imagestore.Options{Bootable: true, AllDisks: true, MaxFile: imagestore.DefaultMaxVirtual})
	if err != nil {
		return nil, err
	}

	disks := append([]imagestore.Info{root}, ptr.Val(root.Appliance).Data...)
	if len(disks) != len(m.Disks) {
		return nil, fmt.Errorf("the descriptor lists %d disks, but %d were found", len(m.Disks), len(disks))
	}
	for n, disk := range disks {
		m.Disks[n].Path, m.Disks[n].Format = disk.Path, "qcow2"
	}
	m.UEFI = m.UEFI || root.BootMode == imagestore.BootUEFI
	return m, nil
}

// v2vSource is what virt-v2v reads. It installs virtio drivers in a copy of the machine.
type v2vSource struct {
	*importer
	uri   string // of vCenter or ESXi; empty for a file
	input []string
	// esxi is the host that has the VMX file esxiFile. It is nil for other sources.
	esxi     *sourceHost
	esxiFile string
}

// vmx returns the host and the path of a machine's VMX file, or nil if the source has no such file.
func (s *v2vSource) vmx(name string) (*sourceHost, string) {
	if s.esxi == nil && s.uri == "" && strings.EqualFold(filepath.Ext(name), ".vmx") {
		return s.host, name
	}
	return s.esxi, s.esxiFile
}

func (s *v2vSource) list(ctx context.Context) ([]string, error) {
	defer cli.BeginActivity("Listing the machines of " + s.uri)()

	script := `exec virsh --readonly --connect "$1" list --all --name`
	args := []string{s.uri}
	if s.passwordFile != "" {
		file, err := s.writeAuthFile()
		if err != nil {
			return nil, err
		}
		script, args = `export LIBVIRT_AUTH_FILE="$2"; `+script, append(args, file)
	}

	out, err := s.host.script(ctx, "virsh", script, args...)
	return strings.FieldsFunc(out, func(r rune) bool { return r == '\n' }), err
}

// askPassword asks once on the terminal. virsh and virt-v2v would each ask again, in output that the user does not see.
func (s *v2vSource) askPassword(host string) error {
	if s.passwordFile != "" || slices.Contains(s.v2vOptions, "-ip") || !cli.OnTerminal() {
		return nil
	}

	defer cli.PauseActivity()()
	s.cmd.PrintErrf("Password for %s: ", host)
	password, err := term.ReadPassword(int(os.Stdin.Fd()))
	s.cmd.PrintErrln()
	if err != nil {
		return fmt.Errorf("read the password: %w", err)
	}

	s.passwordFile = filepath.Join(s.host.dir, "password")
	return os.WriteFile(s.passwordFile, password, 0o600)
}

// writeAuthFile copies the password into a file of libvirt's format, because virsh has no option for it. It returns the path.
func (s *v2vSource) writeAuthFile() (string, error) {
	text, err := os.ReadFile(s.passwordFile)
	if err != nil {
		return "", fmt.Errorf("read --password-file: %w", err)
	}
	password, _, _ := strings.Cut(string(text), "\n") // as virt-v2v reads it

	file := filepath.Join(s.host.dir, "auth.conf")
	config := "[credentials-source]\npassword=" + password + "\n[auth-esx-default]\ncredentials=source\n"
	return file, os.WriteFile(file, []byte(config), 0o600)
}

// stopped looks for VMware's lock beside a VMX file. For other sources, virt-v2v itself refuses a running machine.
func (s *v2vSource) stopped(ctx context.Context, name string) error {
	host, file := s.vmx(name)
	if host == nil {
		return nil
	}
	out, err := host.script(ctx, "a shell", `[ ! -e "$1.lck" ] || echo locked`, file)
	if out != "" {
		return fmt.Errorf("%w, and close it in VMware, which then removes %s.lck", errRunning, file)
	}
	return err
}

func (s *v2vSource) locate(context.Context, *machine.Disk) error { return nil }

func (s *v2vSource) arguments(name string, more ...string) []string {
	if s.passwordFile != "" {
		more = append(more, "-ip", s.passwordFile)
	}
	return slices.Concat([]string{"virt-v2v"}, s.input, s.v2vOptions, more, []string{"--", name})
}

func (s *v2vSource) describe(ctx context.Context, name string) (*machine.Machine, error) {
	// Debian's virt-v2v does not depend on these, and notices that they are missing only after the conversion.
	for _, program := range []string{"nbdkit", "nbdcopy"} {
		if _, err := s.host.run(ctx, program, "--version"); err != nil {
			return nil, fmt.Errorf("%w; install the packages virt-v2v, nbdkit and libnbd-bin", err)
		}
	}

	if s.uri != "" || s.esxi != nil { // virt-v2v may ask for a password
		defer cli.LendTerminal("Reading the definition of " + name)()
	}
	out, err := s.host.run(ctx, s.arguments(name, "-o", "null", "--print-source")...)
	if err != nil {
		return nil, err
	}
	m, err := machine.ParseV2V([]byte(out))
	if err == nil {
		m.UUID, err = s.uuid(ctx, name)
	}
	return m, err
}

// uuid returns the UUID in a VMX file, which virt-v2v does not pass on. For other sources it returns "".
func (s *v2vSource) uuid(ctx context.Context, name string) (string, error) {
	host, file := s.vmx(name)
	if host == nil {
		return "", nil
	}
	text, err := host.script(ctx, "cat", `cat "$1"`, file)
	if err != nil {
		return "", err
	}
	return machine.UUIDOfVMX([]byte(text))
}

func (s *v2vSource) convert(ctx context.Context, name, dir string) (*machine.Machine, error) {
	// virt-v2v shows its own progress, and may ask for a password.
	defer cli.PauseActivity()()
	terminal := cli.Unwrap(s.cmd.ErrOrStderr())

	words := s.arguments(name, "-o", "local", "-os", dir, "-of", "qcow2", "-on", "machine")
	c := exec.CommandContext(ctx, words[0], words[1:]...)
	c.Stdin, c.Stdout, c.Stderr = s.cmd.InOrStdin(), terminal, terminal
	c.Cancel = func() error { return c.Process.Signal(os.Interrupt) } // so that it ends its own helpers
	if err := c.Run(); err != nil {
		return nil, fmt.Errorf("virt-v2v could not convert the machine, for the reason in its output: %w", err)
	}
	text, err := os.ReadFile(filepath.Join(dir, "machine.xml"))
	if err != nil {
		return nil, err
	}

	m, err := machine.ParseLibvirt(text)
	if err == nil {
		m.UUID, err = s.uuid(ctx, name)
		// virt-v2v adds this device by itself.
		m.Lost = slices.DeleteFunc(m.Lost, func(lost string) bool { return strings.Contains(lost, "<vsock>") })
	}
	return m, err
}
