// Package simdisk is the disk of a simulated host: small files in memory, and every change added to one real file,
// so that the next process finds them. A launch on such a host writes a few hundred bytes to an open file, where a real
// one makes files, renames and syncs them. What a power cut takes is no loss: nothing of a simulated guest is real.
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

// Disk has files by name. Make it with Open.
type Disk struct {
	path string // of the real file; empty: there is none

	mu    sync.Mutex
	files map[string]File
	live  int64 // bytes that the files take in the real one
	size  int64 // of the real file
	real  *os.File
	holds int
	late  []change // that are in memory alone while somebody holds the disk
}

// File is a file's content and when it was written. Nobody changes the content.
type File struct {
	Content []byte
	Changed time.Time
}

// least is how large the real file gets before it is written again without what has been replaced.
const least = 1 << 20

// Open returns the disk that is kept in the file path, which is made by the first change. An empty path is a disk that
// is forgotten with the process.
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
		if n == 0 { // the end, or what a process that was killed had begun
			return d, nil
		}
		d.apply(c)
		d.size += int64(n)
	}
}

// Read returns a file, and whether there is one.
func (d *Disk) Read(name string) (File, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	f, ok := d.files[name]
	return f, ok
}

// Names returns the names that begin so, without that beginning, in order.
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

// Remove removes files; one that is not there is no error.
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

// Hold has changes gather in memory until the first that holds the disk lets go of it: all that were made by then
// are one write. Of a file that was changed again and again the last content is written.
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

// flush writes what waits. It still does if that fails.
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

// Close gives back what the disk has open. A later change opens it again.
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

// length is what a change takes in the real file, except its numbers.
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

// apply has the files in memory follow a change.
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

// add writes changes behind the others, which are written again when most of them say nothing any more.
func (d *Disk) add(all ...change) error {
	if d.real == nil {
		if err := os.MkdirAll(filepath.Dir(d.path), 0o711); err != nil {
			return err
		}
		f, err := os.OpenFile(d.path, os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			return err
		}
		if err := f.Truncate(d.size); err != nil { // what a killed process had begun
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
	n, err := d.real.WriteAt(b, d.size) // over what a failed one has left
	if err == nil {
		d.size += int64(n)
	}
	return err
}

// shrink replaces the real file by one that has each file once.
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

// append adds the change as the real file has it: its length and checksum, whether the file is gone, when it was
// written, and its name and content.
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

// parse returns the first change of b and the bytes that it takes: 0 if there is no whole one.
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
