package importrun

import (
	"maps"
	"net/netip"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// Source names the place that has the machines.
type Source struct {
	// Address is proxmox://HOST, qemu+ssh://USER@HOST/system, qemu:///system, vpx://USER@HOST/PATH, esx://USER@HOST, or the
	// absolute path of a file on this server.
	Address string `json:"address"`
	// HostKey is the SSH host key that the user has confirmed, in the format of authorized_keys.
	HostKey string `json:"host_key,omitempty"`
	// Password is for vCenter and ESXi. It is never saved or returned.
	Password string `json:"password,omitempty"`
	// V2V converts an OVA with virt-v2v.
	V2V    bool   `json:"v2v,omitempty"`
	Region string `json:"region,omitempty"`
}

// Request has the options of `mica import`. The flags' help explains them.
type Request struct {
	Source
	// Machines is empty for a file.
	Machines   []string          `json:"machines,omitempty"`
	Name       string            `json:"name,omitempty"`
	Type       string            `json:"type,omitempty"`
	VolumeType string            `json:"volume_type,omitempty"`
	Networks   map[string]string `json:"networks,omitempty"`
	SkipDisks  []string          `json:"skip_disks,omitempty"`
	NewMACs    bool              `json:"new_macs,omitempty"`
}

const localLibvirt = "qemu:///system"

// plainName matches the names of hosts and users that ssh cannot take for an option or expand.
var plainName = regexp.MustCompile(`^\w[\w.-]*$`)

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}

// remote checks the address, and returns it if the server reaches the source over SSH.
func (s Source) remote() (*url.URL, error) {
	if s.Address == localLibvirt || (path.IsAbs(s.Address) && !strings.Contains(s.Address, "://")) {
		return nil, nil
	}

	u, err := url.Parse(s.Address)
	if err != nil || !slices.Contains([]string{"proxmox", "qemu+ssh", "vpx", "esx"}, u.Scheme) {
		return nil, invalid("the source must be proxmox://HOST, qemu+ssh://USER@HOST/system, %s, vpx://USER@HOST/PATH, esx://USER@HOST, "+
			"or the absolute path of a file", localLibvirt)
	}

	ip, err := netip.ParseAddr(u.Hostname())
	isIP := err == nil && ip.Zone() == ""
	_, hasPassword := u.User.Password()
	switch {
	case hasPassword:
		return nil, invalid("remove the password from the address; SSH uses the server's own key, and VMware's password has its own field")
	case !isIP && !plainName.MatchString(u.Hostname()):
		return nil, invalid("%q is not a host name or an IP address", apierr.Clip(u.Hostname()))
	case isVMware(u):
		return nil, checkVMware(u)
	case u.User != nil && !plainName.MatchString(u.User.Username()):
		return nil, invalid("%q is not a user name", apierr.Clip(u.User.Username()))
	case u.RawQuery != "" || u.Fragment != "" || !slices.Contains([]string{"", "/system", "/session"}, u.Path):
		return nil, invalid("the address can have only a user, a host, a port, and the path /system or /session")
	}
	return u, nil
}

// arguments returns the flags and the operands of `mica import`. Every value is joined to its flag or follows "--", so none
// can be read as another flag.
func (r Request) arguments() ([]string, error) {
	if _, err := r.remote(); err != nil {
		return nil, err
	}
	if err := r.checkPassword(); err != nil {
		return nil, err
	}

	var args []string
	flag := func(name, value string) {
		if value != "" {
			args = append(args, "--"+name+"="+value)
		}
	}
	flag("region", r.Region)
	flag("name", r.Name)
	flag("type", r.Type)
	flag("volume-type", r.VolumeType)
	if r.NewMACs {
		args = append(args, "--new-macs")
	}
	if r.V2V {
		args = append(args, "--v2v")
	}

	// These two flags split their values as CSV.
	for _, disk := range r.SkipDisks {
		if strings.ContainsAny(disk, `,"`) {
			return nil, invalid("%q is not the name of a disk", apierr.Clip(disk))
		}
		flag("skip-disk", disk)
	}
	for _, bridge := range slices.Sorted(maps.Keys(r.Networks)) {
		if strings.ContainsAny(bridge+r.Networks[bridge], `="`) {
			return nil, invalid("the names of the bridge %q and its network cannot contain = or a quotation mark", apierr.Clip(bridge))
		}
		flag("network", bridge+"="+r.Networks[bridge])
	}

	// The command passes a machine's name on to the source's programs.
	for _, name := range r.Machines {
		if name == "" || name[0] == '-' {
			return nil, invalid("%q cannot be the name of a machine; rename the machine in its source", apierr.Clip(name))
		}
	}
	args = slices.Concat(args, []string{"--", r.Address}, r.Machines)

	if strings.ContainsFunc(strings.Join(args, ""), unicode.IsControl) {
		return nil, invalid("the request contains a control character")
	}
	return args, nil
}

// split returns a request for each machine.
func (r Request) split() ([]Request, error) {
	if len(r.Machines) <= 1 {
		return []Request{r}, nil
	}
	if r.Name != "" || len(r.SkipDisks) > 0 {
		return nil, invalid("a new name and skipped disks need exactly one machine")
	}

	var all []Request
	for n, name := range r.Machines {
		if slices.Contains(r.Machines[:n], name) { // two commands would send the same disks to one job
			return nil, invalid("the request names the machine %q twice", apierr.Clip(name))
		}

		one := r
		one.Machines = []string{name}
		all = append(all, one)
	}
	return all, nil
}
