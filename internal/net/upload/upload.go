// Package upload keeps the disk files that browsers send to a server, until a host has imported them.
//
// The server only stores the bytes. A host reads them by the upload's ID and validates them as it does any other import.
// An ID has a random part and names the account that sent the file. Only that account can import it.
package upload

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/lazy"
)

const (
	// MaxSize is the largest file in bytes, as for every import.
	MaxSize = 256 << 30
	// perAccount is how many files an account can send to one server at a time.
	perAccount = 2
	// copies is how many times a file may be on the disk of a server that is also a host: as uploaded, validated and stored.
	copies = 3
	// Uploads leave 5% of the file system free for guests and the state, within these bounds.
	minReserve, maxReserve = 1 << 30, 20 << 30
)

// ErrLimit means that an upload exceeds a limit. The text of the wrapping error is for the user.
var ErrLimit = errors.New("cannot accept the upload")

// NewID returns an unused ID for an account's upload. It never looks like the digest of an image.
func NewID(account string) string { return "upload-" + account + "-" + rand.Text() }

var idPattern = lazy.Regexp(`^upload-([0-9]{12})-[A-Z2-7]{26,64}$`)

// Owner returns the account that an upload belongs to, or "" if the text is not an ID.
func Owner(id string) string {
	if match := idPattern().FindStringSubmatch(id); match != nil {
		return match[1]
	}
	return ""
}

// Spool is a directory of uploaded files. It is safe for concurrent use.
type Spool struct {
	dir      string
	operator string // the account that may use all the room
	space    func() (free, total int64, err error)

	mu   sync.Mutex
	held map[string]*File // by ID
}

// NewSpool creates the directory if it does not exist. Files of an earlier process stay until Sweep removes them.
func NewSpool(dir, operator string) (*Spool, error) {
	space := func() (free, total int64, err error) {
		var stat unix.Statfs_t
		err = unix.Statfs(dir, &stat)
		return int64(stat.Bavail) * stat.Bsize, int64(stat.Blocks) * stat.Bsize, err
	}
	return &Spool{dir: dir, operator: operator, space: space, held: map[string]*File{}}, os.MkdirAll(dir, 0o700)
}

// File is an upload that has room reserved for it. Sweep keeps it until Release is called.
type File struct {
	ID    string
	spool *Spool
	size  int64
}

// Reserve admits an account's upload of size bytes, or returns ErrLimit.
func (s *Spool) Reserve(account string, size int64) (*File, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	room, err := s.room(account)
	if err != nil {
		return nil, fmt.Errorf("find the free space for uploads: %w", err)
	}
	running := 0
	for id := range s.held {
		if Owner(id) == account {
			running++
		}
	}
	switch {
	case size > MaxSize:
		return nil, fmt.Errorf("%w: the file is larger than %d GiB", ErrLimit, MaxSize>>30)
	case running >= perAccount:
		return nil, fmt.Errorf("%w: your account is already uploading %d files; wait until one has finished", ErrLimit, running)
	case size > room:
		return nil, fmt.Errorf("%w: the file has %d MiB, but the server has room for only %d MiB from your account; "+
			"compress the file, wait for running imports, or ask the operator to free disk space", ErrLimit, size>>20, room>>20)
	}
	f := &File{ID: NewID(account), spool: s, size: size}
	s.held[f.ID] = f
	return f, nil
}

// room returns how many more bytes an account may upload. A file counts from its reservation until Sweep removes it. An account
// other than the operator's gets at most half of the spool's capacity, so it cannot keep the others out. The caller holds s.mu.
func (s *Spool) room(account string) (int64, error) {
	free, total, err := s.space()
	if err != nil {
		return 0, err
	}
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return 0, err
	}
	sizes := map[string]int64{}
	for _, e := range entries {
		if info, err := e.Info(); err == nil { // otherwise the file has just been removed
			sizes[e.Name()] = info.Size()
			free += info.Size()
		}
	}
	for id, f := range s.held {
		sizes[id] = f.size
	}
	capacity := (free - min(max(total/20, minReserve), maxReserve)) / copies
	left, share := capacity, capacity/2
	if account == s.operator {
		share = capacity
	}
	for id, size := range sizes {
		left -= size
		if Owner(id) == account {
			share -= size
		}
	}
	return max(min(left, share), 0), nil
}

// Receive stores the reserved number of bytes, and returns their SHA-256 in hexadecimal. After an error the file does not exist.
func (f *File) Receive(r io.Reader) (checksum string, err error) {
	out, err := os.OpenFile(filepath.Join(f.spool.dir, f.ID), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return "", err
	}
	hash := sha256.New()
	_, err = io.CopyN(io.MultiWriter(out, hash), r, f.size)
	if err := errors.Join(err, out.Close()); err != nil {
		return "", errors.Join(err, os.Remove(out.Name()))
	}
	return fmt.Sprintf("%x", hash.Sum(nil)), nil
}

// Release ends the reservation. From then on, Sweep removes the file unless an import needs it.
func (f *File) Release() {
	f.spool.mu.Lock()
	defer f.spool.mu.Unlock()
	delete(f.spool.held, f.ID)
}

// Open opens an uploaded file. The error is fs.ErrNotExist if this spool does not have it.
func (s *Spool) Open(id string) (*os.File, error) {
	if Owner(id) == "" {
		return nil, fs.ErrNotExist
	}
	return os.Open(filepath.Join(s.dir, id))
}

// Sweep removes the released files that no import needs. It calls needed only if there are released files, and only after it
// has listed them, so needed sees every import that was started before its file was released.
func (s *Spool) Sweep(needed func() (map[string]bool, error)) error {
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return err
	}
	var released []string
	s.mu.Lock()
	for _, e := range entries {
		if Owner(e.Name()) != "" && s.held[e.Name()] == nil {
			released = append(released, e.Name())
		}
	}
	s.mu.Unlock()
	if len(released) == 0 {
		return nil
	}
	keep, err := needed()
	if err != nil {
		return err
	}
	for _, id := range released {
		if !keep[id] {
			err = errors.Join(err, os.RemoveAll(filepath.Join(s.dir, id)))
		}
	}
	return err
}
