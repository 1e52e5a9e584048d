package local

import (
	"context"
	"errors"
	"fmt"
	"hash"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

const (
	// scrubBytes and scrubEntries limit one step of a scrub.
	scrubBytes, scrubEntries = 256 << 20, 20_000
	// maxReported is how many damaged objects a status names.
	maxReported = 20
	// indexDamage is the key in tableDamage for the index itself. No content has that number.
	indexDamage = 0
)

// scrubState is the position of a scrub, which reads all tables in turn.
type scrubState struct {
	Finished int64  `cbor:"1,keyasint,omitempty"` // the end of the last complete scrub, in milliseconds
	Running  bool   `cbor:"2,keyasint,omitempty"`
	Table    int    `cbor:"3,keyasint,omitempty"`
	From     []byte `cbor:"4,keyasint,omitempty"`
}

// Status returns the bucket's totals and its known damage.
func (b *Bucket) Status() (s objects.Status, err error) {
	err = b.View(func(tx *Tx) error {
		var scrub scrubState
		tx.get(tableMeta, metaScrub, &scrub)
		if scrub.Finished != 0 {
			s.Scrubbed = time.UnixMilli(scrub.Finished).UTC()
		}
		u := tx.Usage()
		s.Charged, s.Versions, s.Scrubbing = u.Charged, u.Versions, scrub.Running
		return tx.table(tableDamage).ForEach(func(key, value []byte) error {
			s.Damaged++
			if s.Damaged <= maxReported {
				var text string
				decode(key, value, &text)
				s.Damage = append(s.Damage, text)
			}
			return nil
		})
	})
	s.Full = errors.Is(b.store.CheckSpace(0), ErrFull)
	return s, err
}

// noteDamage records the result of reading a content. A nil cause says that all of it is good.
func (b *Bucket) noteDamage(content uint64, name string, cause error) {
	_ = b.Update(func(tx *Tx) error { // the next read or scrub finds the damage again
		switch key := number(content); {
		case cause == nil:
			tx.delete(tableDamage, key)
		case !tx.has(tableDamage, key) && (content == indexDamage || tx.has(tableContents, key)):
			tx.put(tableDamage, key, name+": "+cause.Error())
		}
		return nil
	})
}

// Scrub does one step of the running scrub. It begins a new scrub if the last one finished before since.
func (b *Bucket) Scrub(ctx context.Context, since time.Time) error {
	var state scrubState
	if err := b.View(func(tx *Tx) error { tx.get(tableMeta, metaScrub, &state); return nil }); err != nil {
		return err
	}
	if !state.Running {
		if state.Finished > since.UnixMilli() {
			return b.compact()
		}
		state = scrubState{Finished: state.Finished, Running: true}
		b.noteDamage(indexDamage, "", nil)
	}

	for bytes, entries := int64(0), 0; state.Running && bytes < scrubBytes && entries < scrubEntries; entries++ {
		size, err := b.scrubNext(ctx, &state)
		bytes += size
		if err != nil {
			return err
		}
	}
	return b.Update(func(tx *Tx) error { tx.put(tableMeta, metaScrub, state); return nil })
}

// scrubNext checks the next entry and the data that it names, and returns the size of that data.
func (b *Bucket) scrubNext(ctx context.Context, state *scrubState) (size int64, err error) {
	var v *Version
	var wasDamaged bool
	t := tables[state.Table]
	err = b.View(func(tx *Tx) error {
		from := state.From
		state.Table, state.From = state.Table+1, nil // if the table's pages are damaged, the scrub goes on with the next table
		key, value := tx.table(t).Cursor().Seek(from)
		if key == nil || string(key) < string(from) {
			return nil
		}
		state.Table, state.From = state.Table-1, append([]byte(string(key)), 0)
		switch {
		case t == tableContents: // its version has led to it
		case !isIntact(key, value):
			return fmt.Errorf("%w: the entry %.100q of the table %s does not match its checksum", ErrDamaged, key, t)
		case t == tableCurrent || t == tableOlder:
			name, _, _ := strings.Cut(string(key), "\x00")
			v = &Version{Key: name}
			decode(key, value, v)
			wasDamaged = tx.IsDamaged(v)
		}
		return nil
	})
	if state.Table == len(tables) {
		*state = scrubState{Finished: time.Now().UnixMilli()}
	}
	if errors.Is(err, ErrDamaged) {
		b.noteDamage(indexDamage, "the index", err)
		return 0, nil
	}
	if !v.Exists() || err != nil {
		return 0, err
	}
	return b.scrubContent(ctx, v, wasDamaged)
}

var errDeletedMeanwhile = errors.New("the version was deleted")

func (b *Bucket) scrubContent(ctx context.Context, v *Version, wasDamaged bool) (size int64, err error) {
	d, err := b.Open(func(tx *Tx) (*Version, error) {
		if !tx.has(tableContents, number(v.Content)) {
			return nil, errDeletedMeanwhile
		}
		return v, nil
	})
	if err == errDeletedMeanwhile || errors.Is(err, ErrDamaged) { // Open has recorded the damage
		return 0, nil
	} else if err != nil {
		return 0, err
	}
	defer d.Close()

	for _, blob := range d.Blobs {
		if blob.isFile() && err == nil {
			err = b.scrubBlob(ctx, blob)
		}
	}
	if errors.Is(err, ErrDamaged) || (err == nil && wasDamaged) {
		b.noteDamage(v.Content, d.Name, err)
		err = nil
	}
	return d.StoredSize(), err
}

// scrubBlob reads a file from the disk. It gives a converted file its checksums.
func (b *Bucket) scrubBlob(ctx context.Context, blob Blob) error {
	f, err := b.openBlob(blob)
	if err != nil {
		return err
	}
	defer f.close()
	uncache := func() { _ = unix.Fadvise(int(f.data.Fd()), 0, 0, unix.FADV_DONTNEED) } // only a hint
	uncache()
	defer uncache()

	var sums []byte
	var whole hash.Hash
	if f.sums == nil && blob.Expected.Algorithm.Known() {
		whole = blob.Expected.Algorithm.New()
	}
	buffer := buffers.Get().(*[4 * blockSize]byte)
	defer buffers.Put(buffer)
	for offset := int64(0); offset < blob.Size; offset += int64(len(buffer)) {
		data := buffer[:min(int64(len(buffer)), blob.Size-offset)]
		if err := errors.Join(f.read(data, offset), ctx.Err()); err != nil {
			return err
		}
		if f.sums == nil {
			sums = appendSums(sums, blob.ID, offset, data)
		}
		if whole != nil {
			whole.Write(data)
		}
	}
	if f.sums != nil {
		return nil
	}

	var damage error
	if whole != nil && blob.Expected.Algorithm.Of(whole) != blob.Expected {
		damage = fmt.Errorf("%w: %s does not match its %s", ErrDamaged, f.data.Name(), blob.Expected.Algorithm)
		sums = nil // without checksums, every read of the file fails from now on
	}
	return errors.Join(damage, atomicfile.Write(f.data.Name()+sumsSuffix, sums, 0o600))
}
