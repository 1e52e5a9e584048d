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

// memoryExtension ends the name of the file with the saved memory of the guest that has a volume as its root. The file
// begins with a line that names the memory. The rest is an S2 stream, for its checksums, inside age's encryption if the
// volume is encrypted. It is not compressed: QEMU leaves out empty pages, and a fast launch waits for the rest.
const memoryExtension = ".memory"

// Memory is a guest's saved memory. It is good only as long as nothing writes to the guest's disks.
type Memory struct {
	Volume     string // the guest's root
	Name       string // tells it from memory that was saved at another time
	Passphrase string // the volume's; empty if it is not encrypted
}

// SaveMemory stores what write writes. Memory that was saved before is removed first.
func (s *Store) SaveMemory(m Memory, write func(io.Writer) error) error {
	path, err := s.volumePath(m.Volume)
	if err != nil {
		return err
	}
	if err := s.ForgetMemory(m.Volume); err != nil {
		return err
	}
	tmp, err := os.CreateTemp(s.volumeDir(), s.temp)
	if err != nil {
		return full(s.volumeDir(), err)
	}
	defer discard(tmp)
	if err := m.write(tmp, write); err != nil {
		return full(s.volumeDir(), err)
	}
	return commit(tmp, beside(path, memoryExtension), 0o600)
}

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
	key.SetWorkFactor(1) // the passphrase is random
	sealed, err := age.Encrypt(to, key)
	if err != nil {
		return err
	}
	if err := framed(sealed); err != nil {
		return err
	}
	return sealed.Close()
}

// HasMemory reports whether memory of that name is saved beside a volume.
func (s *Store) HasMemory(volume, name string) (bool, error) {
	err := s.ReadMemory(Memory{Volume: volume, Name: name}, func(io.Reader) error { return nil })
	if errors.Is(err, ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}

// ReadMemory calls read with what was saved, or returns ErrNotFound. Damage is an error of the reader.
func (s *Store) ReadMemory(m Memory, read func(io.Reader) error) error {
	path, err := s.volumePath(m.Volume)
	if err != nil {
		return err
	}
	missing := fmt.Errorf("memory %s of volume %s: %w", m.Name, m.Volume, ErrNotFound)
	f, err := os.Open(beside(path, memoryExtension))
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

// ForgetMemory removes what is saved beside a volume, durably.
func (s *Store) ForgetMemory(volume string) error {
	path, err := s.volumePath(volume)
	if err != nil {
		return err
	}
	return removeBeside(path, memoryExtension)
}

// Clone makes a volume as a copy of one that no guest has, with the memory that is saved beside that. A volume that is
// there stays as it is. The memory comes last, so that it is never beside another disk than its own.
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
	if _, err := io.Copy(d.File, in); err != nil { // copy_file_range: XFS and Btrfs share the blocks
		return full(d.dir, err)
	}
	if err := d.commit(); err != nil {
		return err
	}
	return os.Link(s.beside(from, memoryExtension), s.beside(id, memoryExtension))
}
