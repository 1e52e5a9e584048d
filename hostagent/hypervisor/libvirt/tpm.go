package libvirt

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"libvirt.org/go/libvirtxml"
)

// libvirt runs a swtpm for each guest with a TPM, whose state is in a folder of this host's, and
// goes with the domain. A guest's TPM is to outlive its domains and to be where its disk is. So the
// state is put into that folder before a guest starts, and saved before its domain is forgotten.

// tpm adds a TPM 2.0.
func tpm(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if spec.TPM() == "" {
		return
	}
	model := "tpm-crb"
	if spec.ARM64() {
		model = "tpm-tis"
	}
	d.Devices.TPMs = []libvirtxml.DomainTPM{{Model: model, Backend: &libvirtxml.DomainTPMBackend{
		Emulator: &libvirtxml.DomainTPMBackendEmulator{Version: "2.0"},
	}}}
}

// savedTPM is the state of a TPM as it is kept.
type savedTPM struct {
	Epoch int64             `json:"epoch"` // of the guest that had it last
	Files map[string][]byte `json:"files"`
}

// readTPM returns what was saved, or nil.
func readTPM(path string) (*savedTPM, error) {
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	s := &savedTPM{}
	if err := json.Unmarshal(text, s); err != nil {
		return nil, fmt.Errorf("TPM state in %s: %w", path, err)
	}
	return s, nil
}

// saveTPM keeps the state that is in a folder, unless a later guest's was kept already: on
// storage that hosts share, another host may have been the one to have it.
func saveTPM(folder, path string, epoch int64) error {
	files, err := readTPMFolder(folder)
	if errors.Is(err, fs.ErrNotExist) { // it was saved, or the guest never started
		return nil
	}
	if err != nil {
		return err
	}
	old, err := readTPM(path)
	if err != nil {
		return err
	}
	if old != nil && old.Epoch > epoch {
		return nil
	}
	if len(files) == 0 || (old != nil && old.Epoch == epoch && maps.EqualFunc(old.Files, files, bytes.Equal)) {
		return nil
	}
	text, err := json.Marshal(savedTPM{Epoch: epoch, Files: files})
	if err != nil {
		return err
	}
	return atomicfile.Write(path, text, 0o600)
}

// readTPMFolder returns swtpm's files by name.
func readTPMFolder(folder string) (map[string][]byte, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, f := range entries {
		if !f.Type().IsRegular() || f.Name()[0] == '.' { // a lock
			continue
		}
		b, err := os.ReadFile(filepath.Join(folder, f.Name()))
		if errors.Is(err, fs.ErrNotExist) { // a temporary file that a running swtpm has renamed
			continue
		} else if err != nil {
			return nil, err
		}
		files[f.Name()] = b
	}
	return files, nil
}

// restoreTPM makes a folder what was saved; without anything saved it goes, and the guest gets a
// new TPM. libvirt gives the files to swtpm's user.
func restoreTPM(folder, path string) error {
	s, err := readTPM(path)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(folder); err != nil || s == nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(folder), 0o711); err != nil {
		return err
	}
	if err := os.Mkdir(folder, 0o700); err != nil {
		return err
	}
	for name, content := range s.Files {
		if name != filepath.Base(name) {
			return fmt.Errorf("the TPM state in %s contains an invalid file name %q", path, name)
		}
		if err := os.WriteFile(filepath.Join(folder, name), content, 0o600); err != nil {
			return err
		}
	}
	return nil
}

func (d *Driver) tpmFolder(instance string) string {
	return filepath.Join(d.opt.TPMs, hypervisor.UUID(instance), "tpm2")
}

// keepTPM saves the TPM of a guest that has ended, if it has one.
func (d *Driver) keepTPM(ctx context.Context, dom golibvirt.Domain, instance string) error {
	var meta string
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		meta, err = l.DomainGetMetadata(dom, int32(golibvirt.DomainMetadataElement), golibvirt.OptString{namespace}, golibvirt.DomainAffectCurrent)
		return err
	})
	if err != nil {
		return err
	}
	e, err := parseMetadata(meta)
	if err != nil || e.TPM == "" {
		return err
	}
	return saveTPM(d.tpmFolder(instance), e.TPM, e.Epoch)
}
