package assigned

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/proto/agentpb"
)

// journal is a file of the updates since the whole set of assignments was last written, so that a small update needs
// only a small write. It is stored next to the set's file. It begins with the checksum of the set's file, followed by
// one record per update: the update's length, its checksum, and the update. A journal that begins with a different
// checksum belongs to an older set, and is ignored.
type journal struct {
	path        string            // the path of the journal's file
	setChecksum [sha256.Size]byte // the checksum of the set's file
	file        *os.File          // nil if the file is not open
	size        int64             // the bytes of valid data in the file
	maxSize     int64             // above this size, the whole set is written again
}

const (
	recordHeaderSize = 4 + sha256.Size // an update's length and checksum
	minJournalLimit  = 1 << 20         // the journal may always grow to this size, even if the set is smaller
)

// journalPath returns the path of the journal that belongs to the set's file at the given path.
func journalPath(set string) string { return set + ".updates" }

// reset deletes the journal after the whole set has been written. set, base and size are the path, the checksum and the
// size of the set's new file.
func (j *journal) reset(set string, base [sha256.Size]byte, size int) error {
	j.close()
	*j = journal{path: journalPath(set), setChecksum: base, maxSize: max(int64(size), minJournalLimit)}
	if err := os.Remove(j.path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

func (j *journal) close() {
	if j.file != nil {
		_ = j.file.Close() // the data is already synced, or the host is simulated and needs no sync
		j.file = nil
	}
}

// load returns the updates since the set was written. set, base and size are the path, the checksum and the size of the
// set's file. An incomplete last record is ignored: a power cut can leave one, and the agent never acted on it.
func (j *journal) load(set string, base [sha256.Size]byte, size int) (out []*agentpb.Update, err error) {
	*j = journal{path: journalPath(set), setChecksum: base, maxSize: max(int64(size), minJournalLimit)}

	b, err := os.ReadFile(j.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	if len(b) < sha256.Size || [sha256.Size]byte(b) != base {
		return nil, nil
	}

	at := sha256.Size
	for len(b)-at >= recordHeaderSize {
		n, from := int(binary.BigEndian.Uint32(b[at:])), at+recordHeaderSize
		if n > len(b)-from {
			break
		}
		if sha256.Sum256(b[from:from+n]) != [sha256.Size]byte(b[at+4:]) {
			if from+n == len(b) {
				break
			}
			return nil, fmt.Errorf("%s is damaged: move it and %s away, and the servers will resend the assignments", j.path, set)
		}

		u := new(agentpb.Update)
		if err := proto.Unmarshal(b[from:from+n], u); err != nil {
			return nil, fmt.Errorf("%s: %w", j.path, err)
		}
		out, at = append(out, u), from+n
	}

	j.size = int64(at)
	return out, nil
}

// add appends an update and, if sync is set, flushes it to disk. If the journal is full or not set up, it returns false
// and writes nothing, and the caller must write the whole set instead.
func (j *journal) add(u *agentpb.Update, sync bool) (bool, error) {
	if j.path == "" || j.size > j.maxSize {
		return false, nil
	}

	b := make([]byte, recordHeaderSize, recordHeaderSize+256)
	b, err := proto.MarshalOptions{}.MarshalAppend(b, u)
	if err != nil {
		return false, err
	}
	binary.BigEndian.PutUint32(b, uint32(len(b)-recordHeaderSize))
	sum := sha256.Sum256(b[recordHeaderSize:])
	copy(b[4:], sum[:])

	if err := j.write(b, sync); err != nil {
		if j.file != nil { // remove a partial record, so that no later record follows it
			err = errors.Join(err, j.file.Truncate(j.size))
		}
		j.close()
		return false, err
	}
	return true, nil
}

// write appends bytes to the file, and creates the file if necessary.
func (j *journal) write(b []byte, sync bool) error {
	made := false
	if j.file == nil {
		f, err := os.OpenFile(j.path, os.O_CREATE|os.O_RDWR, 0o600)
		if err != nil {
			return err
		}
		j.file = f
		if j.size == 0 {
			b, made = append(j.setChecksum[:], b...), true
		}
		// Cut off an incomplete last record, or the contents of an outdated journal.
		if err := f.Truncate(j.size); err != nil {
			return err
		}
	}

	if _, err := j.file.WriteAt(b, j.size); err != nil {
		return err
	}

	if sync {
		if err := j.file.Sync(); err != nil {
			return err
		}
		if made {
			// A new file survives a power cut only if its directory is synced too.
			if err := atomicfile.SyncDir(filepath.Dir(j.path)); err != nil {
				return err
			}
		}
	}

	j.size += int64(len(b))
	return nil
}
