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

// A TPM is a chip that stores keys. libvirt emulates it with one swtpm process for each guest, keeps its state in a
// local directory, and deletes that directory with the domain (libvirt's virtual machine). Mica creates a new domain at
// every start, but an instance's TPM must persist and move with its disk. So the driver copies the state into that
// directory before a guest starts, and saves it before the domain is deleted.

// addTPM adds an emulated TPM 2.0. A TPM has one of two register interfaces: QEMU offers CRB only on x86, so arm64 uses
// the older TIS.
func addTPM(d *libvirtxml.Domain, spec hypervisor.Spec) {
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

// savedTPM is the format of the file that stores a TPM's state between boots.
type savedTPM struct {
	Epoch int64             `json:"epoch"` // the number of the instance's boot that saved the state
	Files map[string][]byte `json:"files"` // the contents of swtpm's files, by name
}

// readTPM reads a saved TPM state. It returns nil if the file does not exist.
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

// saveTPM saves swtpm's state from folder to the file at path. epoch is the number of the guest's boot. The state of a
// later boot, which another host may have written on shared storage, is never overwritten.
func saveTPM(folder, path string, epoch int64) error {
	files, err := readTPMFolder(folder)
	if errors.Is(err, fs.ErrNotExist) { // the state was already saved and deleted, or the guest never started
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
		if !f.Type().IsRegular() || f.Name()[0] == '.' { // skip swtpm's lock file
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

// restoreTPM replaces folder with the state that is saved at path. If there is no saved state, it only removes the
// folder, and the guest gets a new TPM. libvirt later makes swtpm's user the owner of the files.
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

// tpmFolder returns the directory in which libvirt has swtpm keep the state of an instance's TPM.
func (d *Driver) tpmFolder(instance string) string {
	return filepath.Join(d.opt.TPMDir, hypervisor.UUID(instance), "tpm2")
}

// saveEndedTPM saves the TPM state of a guest that has ended, if the guest has a TPM.
func (d *Driver) saveEndedTPM(ctx context.Context, dom golibvirt.Domain, instance string) error {
	var meta string
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		meta, err = l.DomainGetMetadata(dom, int32(golibvirt.DomainMetadataElement), golibvirt.OptString{metadataNamespace}, golibvirt.DomainAffectCurrent)
		return err
	})
	if err != nil {
		return fmt.Errorf("read the domain's metadata: %w", err)
	}

	e, err := parseMetadata(meta)
	if err != nil || e.TPM == "" {
		return err
	}
	return saveTPM(d.tpmFolder(instance), e.TPM, e.Epoch)
}
