package imagestore

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"filippo.io/age"
	"github.com/klauspost/compress/s2"
)

// memoryExtension is the extension of the file that holds a guest's saved memory, next to the volume that it boots
// from. The first line of the file is Memory.Name. The rest is in the S2 compression format, and is encrypted with the
// age library if the volume is encrypted. S2 is used only for its checksums: compression is off, because QEMU already
// omits empty pages and a starting guest would have to wait for decompression.
const memoryExtension = ".memory"

// Memory identifies a guest's saved memory. The memory is valid only until something writes to the guest's disks.
type Memory struct {
	Volume     string // ID of the volume that the guest boots from
	Name       string // distinguishes this memory from memory saved at another time
	Passphrase string // the volume's passphrase; empty if the volume is not encrypted
}

// SaveMemory calls write and stores its output as the volume's saved memory. It first removes any earlier saved memory.
func (s *Store) SaveMemory(m Memory, write func(io.Writer) error) error {
	path, err := s.volumePath(m.Volume)
	if err != nil {
		return err
	}
	if err := s.ForgetMemory(m.Volume); err != nil {
		return err
	}

	tmp, err := os.CreateTemp(s.volumeDir(), s.tempNamePrefix)
	if err != nil {
		return wrapNoSpace(s.volumeDir(), err)
	}
	defer discard(tmp)
	if err := m.write(tmp, write); err != nil {
		return wrapNoSpace(s.volumeDir(), err)
	}
	return commit(tmp, sidecarPath(path, memoryExtension), 0o600)
}

// write writes the contents of the memory file to to: m.Name, and then the output of write, with checksums and
// encrypted if m has a passphrase.
func (m Memory) write(to io.Writer, write func(io.Writer) error) error {
	if _, err := io.WriteString(to, m.Name+"\n"); err != nil {
		return err
	}

	framed := func(to io.Writer) error {
		w := s2.NewWriter(to, s2.WriterUncompressed(), s2.WriterConcurrency(1))
		if err := write(w); err != nil {
			return err
		}
		return w.Close()
	}
	if m.Passphrase == "" {
		return framed(to)
	}

	key, err := age.NewScryptRecipient(m.Passphrase)
	if err != nil {
		return err
	}
	key.SetWorkFactor(1) // a random passphrase needs no slow key derivation
	sealed, err := age.Encrypt(to, key)
	if err != nil {
		return err
	}
	if err := framed(sealed); err != nil {
		return err
	}
	return sealed.Close()
}

// HasMemory reports whether a volume has saved memory with that name.
func (s *Store) HasMemory(volume, name string) (bool, error) {
	err := s.ReadMemory(Memory{Volume: volume, Name: name}, func(io.Reader) error { return nil })
	if errors.Is(err, ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}

// ReadMemory calls read with the saved memory, or returns ErrNotFound. If the data is damaged, the reader returns an
// error.
func (s *Store) ReadMemory(m Memory, read func(io.Reader) error) error {
	path, err := s.volumePath(m.Volume)
	if err != nil {
		return err
	}

	missing := fmt.Errorf("memory %s of volume %s: %w", m.Name, m.Volume, ErrNotFound)
	f, err := os.Open(sidecarPath(path, memoryExtension))
	if errors.Is(err, fs.ErrNotExist) {
		return missing
	} else if err != nil {
		return err
	}
	defer f.Close()

	name, err := io.ReadAll(io.LimitReader(f, int64(len(m.Name))+1))
	if err != nil {
		return err
	} else if string(name) != m.Name+"\n" {
		return missing
	}

	var in io.Reader = f
	if m.Passphrase != "" {
		key, err := age.NewScryptIdentity(m.Passphrase)
		if err != nil {
			return err
		}
		if in, err = age.Decrypt(f, key); err != nil {
			return err
		}
	}
	return read(s2.NewReader(in))
}

// ForgetMemory durably removes a volume's saved memory.
func (s *Store) ForgetMemory(volume string) error {
	path, err := s.volumePath(volume)
	if err != nil {
		return err
	}
	return removeSidecar(path, memoryExtension)
}

// Clone creates the volume id as a copy of the volume from, including its saved memory. No guest may be using from. If
// id already exists, it is not changed. The memory file is hard-linked last, so that it never exists without its
// matching disk.
func (s *Store) Clone(from, id string) error {
	source, err := s.readVolume(from)
	if err != nil {
		return err
	}
	if _, err := s.volumePath(id); err != nil {
		return err
	}

	defer s.lockVolume(id)()
	if _, err := s.readVolume(id); !errors.Is(err, ErrNotFound) {
		return err
	}
	in, err := os.Open(source.Path)
	if err != nil {
		return err
	}
	defer in.Close()

	d, err := s.createDisk(id)
	if err != nil {
		return err
	}
	defer discard(d.File)
	// io.Copy uses copy_file_range, with which XFS and Btrfs share the blocks instead of copying them.
	if _, err := io.Copy(d.File, in); err != nil {
		return wrapNoSpace(d.dir, err)
	}
	if err := d.commit(); err != nil {
		return err
	}
	return os.Link(s.volumeFile(from, memoryExtension), s.volumeFile(id, memoryExtension))
}
