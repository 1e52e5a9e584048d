package machine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/guest/machine"
)

// A source has machines. None of its methods changes them.
type source interface {
	// list returns the names by which the other methods know the machines.
	list(ctx context.Context) ([]string, error)
	describe(ctx context.Context, name string) (*machine.Machine, error)
	// stopped returns errRunning unless the machine is shut down, as far as the source can tell.
	stopped(ctx context.Context, name string) error
	// locate makes a disk's Path one that QEMU can open on the source's host.
	locate(ctx context.Context, d *machine.Disk) error
}

var errRunning = errors.New("the machine is running, paused or hibernated; shut it down first")

// openSource interprets the command's first argument, and points the host at it. single says that it names one machine.
func (o *importer) openSource(from string) (_ source, single bool, err error) {
	if !strings.Contains(from, "://") {
		s, err := o.openFile(from)
		return s, true, err
	}
	u, err := url.Parse(from)
	if err != nil {
		return nil, false, fmt.Errorf("the source is not a valid URL: %w", errors.Unwrap(err))
	}
	if _, has := u.User.Password(); has {
		return nil, false, errors.New("remove the password from the URL; SSH asks for it, and virt-v2v reads --password-file")
	}

	switch u.Scheme {
	case "vpx", "esx":
		// libvirt warns about each field of VMware's that it does not know, which would bury an error's reason.
		if err := os.Setenv("LIBVIRT_LOG_FILTERS", cmp.Or(os.Getenv("LIBVIRT_LOG_FILTERS"), "4:esx")); err != nil {
			return nil, false, err
		}
		s := &v2vSource{importer: o, uri: from, input: []string{"-ic", from}}
		return s, false, s.askPassword(u.Hostname())
	case "ssh":
		if strings.HasSuffix(u.Path, ".vmx") {
			esxi := &sourceHost{dir: o.host.dir} // virt-v2v and qemu-nbd run on this machine
			o.useSSH(esxi, u, "")
			return &v2vSource{importer: o, input: []string{"-i", "vmx", "-it", "ssh"}, esxi: esxi, esxiFile: u.Path}, true, nil
		}
	case "proxmox":
		o.useSSH(o.host, u, "root")
		return &proxmoxSource{host: o.host, note: cli.Steps(o.cmd)}, false, nil
	case "qemu", "qemu+ssh":
		if (u.Host == "") == (u.Scheme == "qemu") {
			o.useSSH(o.host, u, "")
			return &libvirtSource{host: o.host, uri: "qemu://" + cmp.Or(u.Path, "/system")}, false, nil
		}
	}
	return nil, false, fmt.Errorf("%s is not a kind of source that `mica import --help` lists", from)
}

func (o *importer) useSSH(h *sourceHost, u *url.URL, defaultUser string) {
	h.target = u.Hostname()
	for flag, value := range map[string]string{"-l": cmp.Or(u.User.Username(), defaultUser), "-p": u.Port(), "-i": u.Query().Get("keyfile")} {
		if value != "" {
			h.options = append(h.options, flag, value)
		}
	}
	for _, option := range o.sshOptions {
		h.options = append(h.options, "-o", option)
	}
}

func (o *importer) openFile(file string) (source, error) {
	name := strings.ToLower(filepath.Base(file))
	stat, err := os.Stat(file)
	switch extension := filepath.Ext(name); {
	case strings.HasPrefix(name, "vzdump-lxc") || strings.HasPrefix(name, "vzdump-openvz"):
		return nil, fmt.Errorf("%s is the vzdump archive of a container, which has no kernel; launch an instance and copy the data into it", file)
	case strings.HasPrefix(name, "vzdump-") || strings.Contains(name+".", ".vma."):
		return nil, fmt.Errorf("%s is a vzdump archive, which Mica cannot read; restore it on a Proxmox host with qmrestore, "+
			"and run `mica import proxmox://HOST VMID`", file)
	case err != nil:
		return nil, fmt.Errorf("%w; for a machine of this host's libvirt, run `mica import qemu:///system NAME`", err)
	case extension == ".xml":
		return &libvirtSource{host: o.host, uri: "qemu:///system", file: file}, nil
	case extension == ".conf":
		return &proxmoxSource{host: o.host, file: file}, nil
	case extension == ".vmx":
		return &v2vSource{importer: o, input: []string{"-i", "vmx"}}, nil
	case !stat.IsDir() && extension != ".ovf" && extension != ".tar" && !strings.Contains(name+".", ".ova."):
		return nil, fmt.Errorf("%s is not an .xml, .conf, .ova, .ovf or .vmx file; "+
			"to make a private image of a single disk, use `mica image upload`, or AMIs in the console", file)
	case o.v2v:
		return &v2vSource{importer: o, input: []string{"-i", "ova"}}, nil
	}
	return ovfSource{}, nil
}

// libvirtSource is a libvirt daemon, or a file with one definition.
type libvirtSource struct {
	host      *sourceHost
	uri, file string
	uuid      string // of the file's machine
}

func (s *libvirtSource) virsh(ctx context.Context, args ...string) (string, error) {
	return s.host.run(ctx, append([]string{"virsh", "--readonly", "--connect", s.uri}, args...)...)
}

// guestMetadata is the XML namespace of the element that marks the guests of any Mica, whatever its name prefix.
const guestMetadata = "https://github.com/micacloud/mica/xmlns/boot/1"

// list leaves out the guests of Mica, which are persistent domains like the owner's.
func (s *libvirtSource) list(ctx context.Context) ([]string, error) {
	out, err := s.virsh(ctx, "list", "--all", "--persistent", "--name")
	if err != nil {
		return nil, err
	}

	var names []string
	for name := range strings.FieldsFuncSeq(out, func(r rune) bool { return r == '\n' }) {
		// virsh fails for a domain without this element. If it fails for another reason, the import reports that.
		if _, err := s.virsh(ctx, "metadata", "--domain", name, "--uri", guestMetadata); err != nil {
			names = append(names, name)
		}
	}
	return names, nil
}

func (s *libvirtSource) describe(ctx context.Context, name string) (*machine.Machine, error) {
	if s.file == "" {
		out, err := s.virsh(ctx, "dumpxml", "--inactive", "--domain", name)
		if err != nil {
			return nil, err
		}
		return machine.ParseLibvirt([]byte(out))
	}

	text, err := os.ReadFile(s.file)
	if err != nil {
		return nil, err
	}
	m, err := machine.ParseLibvirt(text)
	if err == nil {
		s.uuid = m.UUID
	}
	return m, err
}

var domainIsOff = regexp.MustCompile(`(?ms)^State:\s+shut off$.*^Managed save:\s+(no|unknown)$`)

func (s *libvirtSource) stopped(ctx context.Context, name string) error {
	if s.file != "" && s.uuid == "" { // libvirt gives every domain a UUID, so this file is not a domain's
		return nil
	}
	out, err := s.virsh(ctx, "dominfo", "--domain", cli.Either(s.file == "", name, s.uuid))
	switch {
	case err != nil && s.file != "": // no libvirt here knows it, so only QEMU's locks and the files' times can tell
		return nil
	case err == nil && !domainIsOff.MatchString(out):
		return errRunning
	}
	return err
}

func (s *libvirtSource) locate(ctx context.Context, d *machine.Disk) (err error) {
	for ; d != nil && err == nil; d = d.Backing {
		if d.Pool != "" {
			d.Path, err = s.virsh(ctx, "vol-path", "--pool", d.Pool, "--vol", d.Path)
			d.Pool = ""
		} else if !filepath.IsAbs(d.Path) { // QEMU would take a name with a colon for a protocol
			d.Path = filepath.Join("/", filepath.Dir(s.file), d.Path)
		}
	}
	return err
}

// proxmoxSource is a Proxmox node, or a file with one configuration.
type proxmoxSource struct {
	host *sourceHost
	file string
	note func(string)
}

var (
	proxmoxRow = regexp.MustCompile(`(?m)^\s*(\d+)\s+(\S+)`)
	proxmoxID  = regexp.MustCompile(`^\d+$`)
)

// ids returns the IDs that qm or pct lists. With a name, it returns only those of that name or ID.
func (s *proxmoxSource) ids(ctx context.Context, program, name string) (ids []string, _ error) {
	out, err := s.host.run(ctx, program, "list")
	for _, row := range proxmoxRow.FindAllStringSubmatch(out, -1) {
		if name == "" || name == row[1] || name == row[2] {
			ids = append(ids, row[1])
		}
	}
	return ids, err
}

func (s *proxmoxSource) list(ctx context.Context) ([]string, error) {
	if containers, _ := s.ids(ctx, "pct", ""); len(containers) > 0 { // qm reports a host that cannot be reached
		s.note("Containers cannot be imported, and are left out: " + strings.Join(containers, ", "))
	}
	return s.ids(ctx, "qm", "")
}

func (s *proxmoxSource) id(ctx context.Context, name string) (string, error) {
	if s.file != "" || proxmoxID.MatchString(name) {
		return strings.TrimSuffix(filepath.Base(name), ".conf"), nil
	}
	ids, err := s.ids(ctx, "qm", name)
	if len(ids) != 1 {
		return "", cmp.Or(err, fmt.Errorf("this node has %d virtual machines of that name; use an ID from `qm list`", len(ids)))
	}
	return ids[0], nil
}

func (s *proxmoxSource) describe(ctx context.Context, name string) (*machine.Machine, error) {
	id, err := s.id(ctx, name)
	if err != nil {
		return nil, err
	}
	out, err := s.host.run(ctx, cli.Either(s.file == "", []string{"qm", "config", id}, []string{"cat", s.file})...)
	if err != nil {
		if out, _ = s.host.run(ctx, "pct", "config", id); out == "" { // the parser explains a container
			return nil, err
		}
	}
	return machine.ParseProxmox(id, []byte(out))
}

func (s *proxmoxSource) stopped(ctx context.Context, name string) error {
	id, err := s.id(ctx, name)
	if err != nil {
		return err
	}
	out, err := s.host.run(ctx, "qm", "status", id)
	if err == nil && !strings.Contains(out, "status: stopped") {
		return errRunning
	}
	return cli.Either(s.file == "", err, nil) // a file may be a copy on another machine
}

func (s *proxmoxSource) locate(ctx context.Context, d *machine.Disk) error {
	if d.Pool == "" {
		d.Path = filepath.Join("/", d.Path)
		return nil
	}
	found, err := s.host.run(ctx, "pvesm", "path", d.Pool+":"+d.Path)
	if err == nil {
		d.Pool, d.Path = "", found
	}
	return err
}
