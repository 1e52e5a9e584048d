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

// journal has the updates since the whole set was written, so that a small one writes little. It is
// a file beside the set's: the checksum of that, then each update with its length and checksum.
// One that belongs to another set says nothing.
type journal struct {
	path string
	base [sha256.Size]byte
	file *os.File // nil: not open
	size int64    // 0: there is none yet
	most int64    // before the whole set is written again
}

const (
	recordHead  = 4 + sha256.Size
	leastOfMost = 1 << 20
)

func journalOf(set string) string { return set + ".updates" }

// begin forgets the updates: the whole set was written, with that checksum and size.
func (j *journal) begin(set string, base [sha256.Size]byte, size int) error {
	j.close()
	*j = journal{path: journalOf(set), base: base, most: max(int64(size), leastOfMost)}
	if err := os.Remove(j.path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

func (j *journal) close() {
	if j.file != nil {
		_ = j.file.Close() // all in it was synced, or need not be
		j.file = nil
	}
}

// load returns the updates since a set was written. What a power cut has cut off was never acted on.
func (j *journal) load(set string, base [sha256.Size]byte, size int) (out []*agentpb.Update, err error) {
	*j = journal{path: journalOf(set), base: base, most: max(int64(size), leastOfMost)}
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
	for len(b)-at >= recordHead {
		n, from := int(binary.BigEndian.Uint32(b[at:])), at+recordHead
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

// add writes an update. It returns false, and has written nothing, when the whole set is to be
// written again.
func (j *journal) add(u *agentpb.Update, sync bool) (bool, error) {
	if j.path == "" || j.size > j.most {
		return false, nil
	}
	b := make([]byte, recordHead, recordHead+256)
	b, err := proto.MarshalOptions{}.MarshalAppend(b, u)
	if err != nil {
		return false, err
	}
	binary.BigEndian.PutUint32(b, uint32(len(b)-recordHead))
	sum := sha256.Sum256(b[recordHead:])
	copy(b[4:], sum[:])
	if err := j.write(b, sync); err != nil {
		if j.file != nil { // what is there of it must not be followed by another
			err = errors.Join(err, j.file.Truncate(j.size))
		}
		j.close()
		return false, err
	}
	return true, nil
}

func (j *journal) write(b []byte, sync bool) error {
	made := false
	if j.file == nil {
		f, err := os.OpenFile(j.path, os.O_CREATE|os.O_RDWR, 0o600)
		if err != nil {
			return err
		}
		j.file = f
		if j.size == 0 {
			b, made = append(j.base[:], b...), true
		}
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
			if err := atomicfile.SyncDir(filepath.Dir(j.path)); err != nil {
				return err
			}
		}
	}
	j.size += int64(len(b))
	return nil
}
