// Package firmware finds the UEFI builds that the distribution's packages provide for QEMU.
//
// The descriptors follow QEMU's docs/interop/firmware.json. libvirt can select a build from them too, but some versions
// then do not let Mica choose where the variables are stored. So this package selects the build, and libvirt gets its
// paths.
package firmware

import (
	"encoding/json"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/guest/uefivars"
)

// The firmware features other than BIOS, as agent.proto names them.
const (
	UEFI       = "uefi"
	SecureBoot = "secure-boot" // with the keys that verify the distributions' boot loaders
	TPM        = "tpm-2.0"
	Variables  = "uefi-variables" // UEFI with initial variables from an image
)

// Build is a build of UEFI.
type Build struct {
	Code      string // file that all guests read
	Variables string // template for a guest's variables
	Size      int64  // bytes of the variables
	SMM       bool   // it needs system management mode
	Secure    bool   // it boots only signed code, once it has a platform key
}

// Defaults returns the variables with which a new guest starts, if they differ from the template's. The distributions'
// templates for Secure Boot lack Microsoft's CAs of 2023, under which current boot loaders are signed.
func (b Build) Defaults() (all []uefivars.Variable, differ bool) {
	flash, _ := os.ReadFile(b.Variables) // a template that Mica cannot read is used as it is
	all, _ = uefivars.ReadFlash(flash)
	return uefivars.AddMicrosoft2023(all)
}

// Host specifies where to search for firmware.
type Host struct {
	Root string       // of the file system; empty is the real one
	Arch cpuarch.Arch // of the guests
}

// Kinds returns the host's firmware features other than BIOS, sorted.
func (h Host) Kinds() []string {
	var out []string
	if len(h.Builds(true)) > 0 {
		out = append(out, SecureBoot)
	}
	if h.program("swtpm") && h.program("swtpm_setup") {
		out = append(out, TPM)
	}
	if len(h.Builds(false)) > 0 {
		out = append(out, UEFI, Variables)
	}
	return out
}

// program reports whether a program from the distribution is installed.
func (h Host) program(name string) bool {
	_, err := os.Stat(filepath.Join(h.Root+"/", "usr/bin", name))
	return err == nil
}

// Builds returns the builds with or without Secure Boot, the best first.
func (h Host) Builds(secure bool) []Build {
	var plain, smm []Build
	for _, d := range h.descriptions() {
		b, ok := h.build(d)
		switch {
		case !ok || slices.Contains(d.Features, "enrolled-keys") != secure:
		case b.SMM:
			smm = append(smm, b)
		default:
			plain = append(plain, b)
		}
	}
	return append(plain, smm...)
}

// Formatted returns a file that has the layout of template's variable store, to write other variables into. That is template
// itself, unless it is blank: Debian's firmware for arm64 formats its store at the first boot. The build with enrolled keys
// comes with a formatted store.
func (h Host) Formatted(template string) string {
	info, err := os.Stat(template)
	if err != nil || !blank(template) {
		return template
	}
	for _, b := range h.Builds(true) {
		if b.Size == info.Size() && !blank(b.Variables) {
			return b.Variables
		}
	}
	return template
}

func blank(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	head := make([]byte, uefivars.HeadSize)
	_, err = io.ReadFull(f, head)
	return err == nil && uefivars.Blank(head)
}

// description has the fields of a firmware descriptor that this package uses.
type description struct {
	Interfaces []string `json:"interface-types"`
	Mapping    struct {
		Device     string `json:"device"`
		Mode       string `json:"mode"`
		Executable file   `json:"executable"`
		Variables  file   `json:"nvram-template"`
	} `json:"mapping"`
	Targets []struct {
		Arch     string   `json:"architecture"`
		Machines []string `json:"machines"`
	} `json:"targets"`
	Features []string `json:"features"`
}

type file struct {
	Name   string `json:"filename"`
	Format string `json:"format"`
}

// descriptions returns all descriptors, the preferred first. A file in the host's own folder overrides a package's file
// of the same name.
func (h Host) descriptions() []description {
	found := map[string]string{}
	for _, dir := range []string{"/usr/share/qemu/firmware", "/etc/qemu/firmware"} {
		files, _ := filepath.Glob(filepath.Join(h.Root+"/", dir, "*.json"))
		for _, f := range files {
			found[filepath.Base(f)] = f
		}
	}
	var out []description
	for _, name := range slices.Sorted(maps.Keys(found)) {
		text, err := os.ReadFile(found[name])
		var d description
		if err == nil && json.Unmarshal(text, &d) == nil { // an empty file masks the descriptor
			out = append(out, d)
		}
	}
	return out
}

// build returns a descriptor's build, if guests can use it. The code and the variables must be separate raw files,
// because the guest writes to the variables.
func (h Host) build(d description) (Build, bool) {
	m := d.Mapping
	if !slices.Contains(d.Interfaces, "uefi") || m.Device != "flash" || (m.Mode != "" && m.Mode != "split") || m.Executable.Format != "raw" || m.Variables.Format != "raw" || !d.suits(h.Arch) {
		return Build{}, false
	}
	b := Build{Code: filepath.Join(h.Root+"/", m.Executable.Name), Variables: filepath.Join(h.Root+"/", m.Variables.Name), SMM: slices.Contains(d.Features, "requires-smm"), Secure: slices.Contains(d.Features, "secure-boot")}
	code, err := os.Stat(b.Code)
	if err != nil || !code.Mode().IsRegular() {
		return Build{}, false
	}
	variables, err := os.Stat(b.Variables)
	if err != nil || !variables.Mode().IsRegular() {
		return Build{}, false
	}
	b.Size = variables.Size()
	return b, true
}

// suits reports whether the build supports the guests' machine type.
func (d *description) suits(arch cpuarch.Arch) bool {
	for _, t := range d.Targets {
		for _, pattern := range t.Machines {
			if ok, _ := path.Match(pattern, arch.MachinePrefix()+"9.9"); ok && t.Arch == arch.QEMU() {
				return true
			}
		}
	}
	return false
}
