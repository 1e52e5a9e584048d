package machine

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"sort"
	"strconv"

	"github.com/micacloud/mica/internal/guest/machine"
)

// fileMap reads a disk on this machine straight from its files, which takes much less processor time than qemu-nbd's socket.
// qemu-img says where the data is, so Mica parses no disk format. It is only a shortcut: qemu-nbd reads whatever it cannot.
type fileMap struct {
	files   []*os.File // by their depth in the backing chain; nil for a file that cannot be read in this way
	output  *json.Decoder
	extents []mappedExtent // of the current step, in order
	stop    func()
}

// mappedExtent is an element of the output of qemu-img map.
type mappedExtent struct {
	Start, Length int64
	Depth         int
	Zero          bool
	Offset        *int64 // in the file; nil for compressed data
}

func (e mappedExtent) end() int64 { return e.Start + e.Length }

// mapFiles starts to map a disk from an offset. The caller must keep writers out, as a running qemu-nbd does.
func (h *sourceHost) mapFiles(ctx context.Context, d machine.Disk, chain []imageInfo, from int64) *fileMap {
	m := &fileMap{stop: func() {}}
	if h.target != "" {
		return m
	}
	for _, image := range chain {
		var file *os.File
		// In other formats, and with a data file, an offset can refer to another file.
		if filepath.IsAbs(image.Filename) && image.Specific.Data.File == "" && (image.Format == "raw" || image.Format == "qcow2") {
			file, _ = os.Open(image.Filename)
		}
		m.files = append(m.files, file)
	}

	ctx, cancel := context.WithCancel(ctx)
	c := h.shell(ctx, "", `exec qemu-img map --output=json "$@"`, "--start-offset", strconv.FormatInt(from, 10), "-f", d.Format, "--", imageName(d))
	m.stop = func() { cancel(); _ = c.Wait() }
	if out, err := c.StdoutPipe(); err == nil && c.Start() == nil {
		m.output = json.NewDecoder(out)
		if _, err := m.output.Token(); err != nil { // the opening bracket
			m.output = nil
		}
	}
	return m
}

// advance keeps only the extents between two offsets, so that memory does not grow with the disk. It must not run
// concurrently with readAt.
func (m *fileMap) advance(from, to int64) {
	m.extents = m.extents[m.search(from):]
	for m.output != nil && (len(m.extents) == 0 || m.extents[len(m.extents)-1].end() < to) {
		var e mappedExtent
		if m.output.Decode(&e) != nil {
			m.output = nil
			return
		}
		m.extents = append(m.extents, e)
	}
}

// search returns the index of the first extent that ends after an offset.
func (m *fileMap) search(offset int64) int {
	return sort.Search(len(m.extents), func(n int) bool { return m.extents[n].end() > offset })
}

// readAt reports whether it has filled b.
func (m *fileMap) readAt(b []byte, offset int64) bool {
	for _, e := range m.extents[m.search(offset):] {
		if len(b) == 0 || e.Start > offset {
			break
		}
		part := b[:min(int64(len(b)), e.end()-offset)]
		switch {
		case e.Zero:
			clear(part)
		case e.Offset == nil || e.Depth >= len(m.files) || m.files[e.Depth] == nil:
			return false
		default:
			if _, err := m.files[e.Depth].ReadAt(part, *e.Offset+offset-e.Start); err != nil {
				return false
			}
		}
		b, offset = b[len(part):], offset+int64(len(part))
	}
	return len(b) == 0
}

func (m *fileMap) close() {
	m.stop()
	for _, file := range m.files {
		_ = file.Close() // it was only read, and may be nil
	}
}
