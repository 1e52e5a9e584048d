// Package simdisk is the disk of a simulated host. It keeps small files in memory, and appends every change to one real
// file for the next process. A launch therefore writes a few hundred bytes to an open file, instead of creating,
// renaming and syncing files. A power cut can lose data, which is acceptable for simulated guests.
package simdisk

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// Disk stores files by name. Create it with Open.
type Disk struct {
	path string // of the real file; empty for a disk that is only in memory

	mu    sync.Mutex
	files map[string]File
	live  int64 // bytes of current data in the real file
	size  int64 // of the real file
	real  *os.File
	holds int
	late  []change // changes that are buffered in memory during a Hold
}

// File is a file's content and modification time. The content must not be modified.
type File struct {
	Content []byte
	Changed time.Time
}

// least is the minimum size at which the real file is compacted.
const least = 1 << 20

// Open returns the disk that is stored in the file at path. The first change creates that file. With an empty path, the
// disk is only in memory.
func Open(path string) (*Disk, error) {
	d := &Disk{path: path, files: map[string]File{}}
	if path == "" {
		return d, nil
	}
	b, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("a simulated host's disk: %w", err)
	}
	for {
		c, n := parse(b[d.size:])
		if n == 0 { // the end, or a partial write of a killed process
			return d, nil
		}
		d.apply(c)
		d.size += int64(n)
	}
}

// Read returns a file, and whether it exists.
func (d *Disk) Read(name string) (File, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	f, ok := d.files[name]
	return f, ok
}

// Names returns the names with a prefix, sorted and without the prefix.
func (d *Disk) Names(beginning string) []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	var out []string
	for name := range d.files {
		if rest, ok := strings.CutPrefix(name, beginning); ok {
			out = append(out, rest)
		}
	}
	slices.Sort(out)
	return out
}

// Write makes or replaces a file. The disk keeps the content.
func (d *Disk) Write(name string, content []byte) error {
	return d.change(change{name: name, file: File{content, time.Now()}})
}

// Remove removes files. It ignores files that do not exist.
func (d *Disk) Remove(names ...string) error {
	for _, name := range names {
		if _, ok := d.Read(name); !ok {
			continue
		}
		if err := d.change(change{name: name, gone: true}); err != nil {
			return err
		}
	}
	return nil
}

// Hold buffers changes in memory. When any holder calls letGo, all changes so far are flushed in one write. Only the
// last content of each file is written.
func (d *Disk) Hold() (letGo func() error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.holds++
	return func() error {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.holds--
		if err := d.flush(); err != nil {
			return fmt.Errorf("a simulated host's disk: %w", err)
		}
		return nil
	}
}

// flush writes the buffered changes. After a failure, they stay buffered.
func (d *Disk) flush() error {
	if len(d.late) == 0 {
		return nil
	}
	if err := d.add(d.late...); err != nil {
		return err
	}
	clear(d.late)
	d.late = d.late[:0]
	return nil
}

// Close closes the real file. A later change reopens it.
func (d *Disk) Close() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.real == nil {
		return nil
	}
	err := d.real.Close()
	d.real = nil
	return err
}

// change is one file written or removed.
type change struct {
	name string
	file File
	gone bool
}

// length returns a change's size in the real file, without its numeric fields.
func (c change) length() int64 { return int64(len(c.name) + len(c.file.Content)) }

func (d *Disk) change(c change) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case d.path == "":
	case d.holds > 0:
		if i := slices.IndexFunc(d.late, func(was change) bool { return was.name == c.name }); i >= 0 {
			d.late = slices.Delete(d.late, i, i+1)
		}
		d.late = append(d.late, c)
	default:
		if err := errors.Join(d.flush(), d.add(c)); err != nil {
			return fmt.Errorf("a simulated host's disk: %w", err)
		}
	}
	d.apply(c)
	return nil
}

// apply applies a change to the files in memory.
func (d *Disk) apply(c change) {
	if old, ok := d.files[c.name]; ok {
		d.live -= change{name: c.name, file: old}.length()
	}
	if c.gone {
		delete(d.files, c.name)
		return
	}
	d.files[c.name] = c.file
	d.live += c.length()
}

// add appends changes to the real file, and compacts it when most of its records are obsolete.
func (d *Disk) add(all ...change) error {
	if d.real == nil {
		if err := os.MkdirAll(filepath.Dir(d.path), 0o711); err != nil {
			return err
		}
		f, err := os.OpenFile(d.path, os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			return err
		}
		if err := f.Truncate(d.size); err != nil { // drop a killed process's partial write
			return errors.Join(err, f.Close())
		}
		d.real = f
	}
	if d.size > least && d.size > 4*d.live {
		if err := d.shrink(); err != nil {
			return err
		}
	}
	var b []byte
	for _, c := range all {
		b = c.append(b)
	}
	n, err := d.real.WriteAt(b, d.size) // overwrites the remains of a failed write
	if err == nil {
		d.size += int64(n)
	}
	return err
}

// shrink compacts the real file to one record for each file.
func (d *Disk) shrink() error {
	var all []byte
	for name, f := range d.files {
		all = change{name: name, file: f}.append(all)
	}
	f, err := os.OpenFile(d.path+".new", os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(all)
	if err == nil {
		err = os.Rename(f.Name(), d.path)
	}
	if err != nil {
		return errors.Join(err, f.Close(), os.Remove(f.Name()))
	}
	old := d.real
	d.real, d.size = f, int64(len(all))
	if old == nil {
		return nil
	}
	return old.Close()
}

// append encodes a change as a record of the real file: length, checksum, deletion flag, time, name and content.
func (c change) append(b []byte) []byte {
	const head = 8
	at := len(b)
	b = append(b, make([]byte, head)...)
	if c.gone {
		b = append(b, 1)
	} else {
		b = append(b, 0)
	}
	b = binary.AppendVarint(b, c.file.Changed.UnixNano())
	b = binary.AppendUvarint(b, uint64(len(c.name)))
	b = append(append(b, c.name...), c.file.Content...)
	binary.BigEndian.PutUint32(b[at:], uint32(len(b)-at-head))
	binary.BigEndian.PutUint32(b[at+4:], crc32.ChecksumIEEE(b[at+head:]))
	return b
}

// parse decodes the first change in b, and returns its size in bytes. The size is 0 if b has no complete record.
func parse(b []byte) (change, int) {
	if len(b) < 8 {
		return change{}, 0
	}
	n := int(binary.BigEndian.Uint32(b))
	if n == 0 || n > len(b)-8 || crc32.ChecksumIEEE(b[8:8+n]) != binary.BigEndian.Uint32(b[4:]) {
		return change{}, 0
	}
	r := bytes.NewReader(b[8 : 8+n])
	gone, _ := r.ReadByte()
	changed, _ := binary.ReadVarint(r)
	length, err := binary.ReadUvarint(r)
	if err != nil || length > uint64(r.Len()) {
		return change{}, 0
	}
	rest, _ := io.ReadAll(r)
	return change{name: string(rest[:length]), file: File{rest[length:], time.Unix(0, changed)}, gone: gone == 1}, 8 + n
}
