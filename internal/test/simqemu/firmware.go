package simqemu

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/internal/guest/uefivars"
)

// InstallFirmware writes the files by which an agent finds UEFI and a TPM below root.
func InstallFirmware(root string) error {
	const description = `{
		"interface-types": ["uefi"],
		"mapping": {
			"device": "flash",
			"executable": {"filename": "/code.fd", "format": "raw"},
			"nvram-template": {"filename": "/vars.fd", "format": "raw"}
		},
		"targets": [{"architecture": "x86_64", "machines": ["pc-q35-*"]}]
	}`
	for name, content := range map[string][]byte{
		"usr/share/qemu/firmware/uefi.json": []byte(description), "code.fd": nil, "vars.fd": emptyFlash(),
		"usr/bin/swtpm": nil, "usr/bin/swtpm_setup": nil,
	} {
		path := filepath.Join(root, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, content, 0o644)); err != nil {
			return err
		}
	}
	return nil
}

// emptyFlash returns the smallest firmware volume with a variable store that package uefivars accepts.
func emptyFlash() []byte {
	const size, storeAt = 4096, 72
	flash := make([]byte, size)
	copy(flash[40:], "_FVH")
	binary.LittleEndian.PutUint16(flash[48:], storeAt)
	copy(flash[storeAt:], "\x78\x2c\xf3\xaa\x7b\x94\x9a\x43\xa1\x80\x2e\x14\x4e\xc3\x77\x92") // authenticated variables
	binary.LittleEndian.PutUint32(flash[storeAt+16:], size-storeAt)
	binary.LittleEndian.PutUint16(flash[storeAt+20:], 0xFE5A) // formatted and healthy
	return flash
}

// manufactureTPM gives a guest without TPM state a new TPM. The state is a random text, which stands for its keys.
func manufactureTPM(path string) error {
	if _, err := os.Stat(path); path == "" || !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	err := os.WriteFile(path, []byte(rand.Text()), 0o600)
	if err != nil {
		_ = os.Remove(path)
	}
	return err
}

// TPMState implements hypervisor.TPMReader.
func (m *Machine) TPMState(_, file string) ([]byte, error) {
	state, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return state, err
}

// Firmware is what a guest has besides its disks. The first two fields are empty for a guest without UEFI or a TPM.
type Firmware struct {
	TPM      string // identifies the TPM
	Variable string // the value of one UEFI variable
	Memory   string // identifies the boot, across migrations and hibernation
}

const variableName = "Simulated"

// Firmware returns what a running guest sees.
func (m *Machine) Firmware(instance string) (out Firmware, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	g, err := m.running(instance)
	if err != nil {
		return out, err
	}
	out.Memory = g.memory
	if g.spec.UEFI == nil {
		return out, nil
	}

	tpm, err := m.TPMState(instance, g.spec.TPM())
	if err != nil {
		return out, err
	}
	out.TPM = string(tpm)
	flash, err := os.ReadFile(g.spec.UEFI.Variables)
	if err != nil {
		return out, err
	}
	all, err := uefivars.ReadFlash(flash)
	for _, v := range all {
		if v.Name == variableName {
			out.Variable = string(v.Data)
		}
	}
	return out, err
}

// SetVariable has a running guest set its UEFI variable.
func (m *Machine) SetVariable(instance, value string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	g, err := m.running(instance)
	if err != nil {
		return err
	}
	flash, err := uefivars.WriteFlash(emptyFlash(), []uefivars.Variable{{Name: variableName, Data: []byte(value), Attributes: 7}})
	if err != nil {
		return err
	}
	return overwrite(g.spec.UEFI.Variables, flash)
}

// overwrite changes a file in place, which works on a full disk.
func overwrite(path string, content []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	return errors.Join(err, f.Close())
}
