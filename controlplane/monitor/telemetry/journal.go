package telemetry

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// journal has the batches that the engine may not have written yet, each after its length and checksum.
type journal struct {
	dir string
	// file is open for appending. recent has the file names of the current turn, and older has the file names of the
	// previous turn.
	file          *os.File
	recent, older []string
}

// journalFiles returns the paths of the journal's files in a store's folder, from the oldest.
func journalFiles(dir string) (names []string, err error) {
	entries, err := readDir(dir)
	for _, e := range entries {
		if filepath.Ext(e.Name()) == ".journal" && e.Type().IsRegular() {
			names = append(names, filepath.Join(dir, e.Name()))
		}
	}
	return names, err
}

// readJournal returns the intact batches of a file. A torn batch at the end is normal after a crash. damaged reports
// that a batch before the end has a wrong checksum.
func readJournal(name string) (batches [][]byte, damaged bool, err error) {
	b, err := os.ReadFile(name)
	for len(b) > 8 {
		n := 8 + int(binary.BigEndian.Uint32(b))
		if n == 8 || n > len(b) {
			break
		}
		if crc32.ChecksumIEEE(b[8:n]) == binary.BigEndian.Uint32(b[4:]) {
			batches = append(batches, b[8:n])
		} else if n < len(b) {
			damaged = true
		}
		b = b[n:]
	}
	return batches, damaged, err
}

func (j *journal) append(batch []byte, durable bool) (err error) {
	if j.file == nil {
		name := filepath.Join(j.dir, fmt.Sprintf("%d.journal", time.Now().UnixNano()))
		if err := atomicfile.Write(name, nil, 0o600); err != nil {
			return err
		}
		j.recent = append(j.recent, name)
		if j.file, err = os.OpenFile(name, os.O_WRONLY|os.O_APPEND, 0); err != nil {
			return err
		}
	}
	head := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, uint32(len(batch))), crc32.ChecksumIEEE(batch))
	if _, err = j.file.Write(append(head, batch...)); err == nil && durable {
		err = j.file.Sync()
	}
	if err != nil {
		j.end() // nothing may follow a torn batch
	}
	return err
}

func (j *journal) end() {
	if j.file != nil {
		_ = j.file.Close() // what had to be durable was synced
		j.file = nil
	}
}

// turn drops what was appended before the last turn.
func (j *journal) turn() (err error) {
	j.end()
	for _, name := range j.older {
		err = errors.Join(err, os.Remove(name))
	}
	j.older, j.recent = j.recent, nil
	return err
}
