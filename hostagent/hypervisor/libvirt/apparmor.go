package libvirt

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// profileDir is a directory of AppArmor profiles. Each profile confines one guest's QEMU to that guest's files. libvirt
// writes libvirt-UUID there when a guest first starts, and never deletes it. The guest's rules are in
// libvirt-UUID.files, which exists only while the guest runs.
type profileDir string

// hostProfileDir is where libvirt keeps this machine's profiles.
const hostProfileDir profileDir = "/etc/apparmor.d/libvirt"

// micaProfilePattern matches the profiles of Mica's guests, whose UUIDs come from hypervisor.UUID.
const micaProfilePattern = "libvirt-ec2?????-????-8???-????-????????????"

// profileName returns the file name of the AppArmor profile of an instance's guest.
func profileName(instance string) string { return "libvirt-" + hypervisor.UUID(instance) }

// remove deletes the profile of a guest that is not running, unless the operator has edited it. libvirt writes a new profile
// at the guest's next start.
func (p profileDir) remove(name string) error {
	path := filepath.Join(string(p), name)
	profile, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}

	// A line that is not from libvirt's template means that the operator has edited the profile.
	template, err := os.ReadFile(filepath.Join(string(p), "TEMPLATE.qemu"))
	if err != nil {
		return err
	}
	generated := strings.Split(strings.ReplaceAll(string(template), "LIBVIRT_TEMPLATE", name), "\n")
	for line := range strings.SplitSeq(string(profile), "\n") {
		if strings.TrimSpace(line) != "" && !slices.Contains(generated, line) && !strings.Contains(line, name+".files") {
			return nil
		}
	}

	if err := os.Remove(path + ".files"); err != nil && !errors.Is(err, fs.ErrNotExist) { // a failed start can leave it
		return err
	}
	return os.Remove(path)
}

// removeUnused deletes the profiles of Mica's guests that libvirt no longer has. An older release or a crash can leave
// such profiles. defined lists the guests (domains) that libvirt has.
func (p profileDir) removeUnused(defined func() ([]golibvirt.Domain, error)) error {
	paths, err := filepath.Glob(filepath.Join(string(p), micaProfilePattern))
	if err != nil || len(paths) == 0 {
		return err
	}

	domains, err := defined()
	if err != nil {
		return err
	}
	inUse := map[string]bool{}
	for _, d := range domains {
		inUse[hex.EncodeToString(d.UUID[:])] = true
	}

	for _, path := range paths {
		name := filepath.Base(path)
		// If libvirt-UUID.files exists, the guest may be running under another libvirtd on this machine.
		_, noRules := os.Stat(path + ".files")
		if noRules != nil && !inUse[strings.ReplaceAll(strings.TrimPrefix(name, "libvirt-"), "-", "")] {
			err = errors.Join(err, p.remove(name))
		}
	}
	return err
}

// removeUnusedProfiles deletes the profiles of guests that no longer exist, and logs a failure. Call it before anything
// else uses the new libvirtd connection s, so that it cannot delete the profile of a guest that is just starting.
func (v *supervisor) removeUnusedProfiles(ctx context.Context, s *session) {
	err := hostProfileDir.removeUnused(func() ([]golibvirt.Domain, error) {
		var listed []golibvirt.Domain
		err := s.callWithTimeout(ctx, v.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
			listed, _, err = l.ConnectListAllDomains(1, 0)
			return err
		})
		if err != nil {
			return nil, err
		}
		return listed, nil
	})
	if err != nil && ctx.Err() == nil {
		v.log.Warn("cannot delete unused AppArmor profiles", "err", err)
	}
}

// explainSlowCall returns the likely reason that libvirt has not finished a call for a guest. libvirt recompiles a
// guest's AppArmor profile for every file that it gives to QEMU, so this function looks for AppArmor's tools with that
// profile in their arguments.
func explainSlowCall(instance string) string {
	commands, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, path := range commands {
		line, _ := os.ReadFile(path)
		program, args, _ := bytes.Cut(line, []byte{0})
		name := filepath.Base(string(program))
		if (name == "virt-aa-helper" || name == "apparmor_parser") && bytes.Contains(args, []byte(profileName(instance))) {
			return "libvirt is reloading the guest's AppArmor profile, which is slow on a busy host"
		}
	}
	return "the host may be overloaded, or the guest's storage may be stalled"
}
