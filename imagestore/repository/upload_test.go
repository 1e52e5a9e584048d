package repository

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// A snapshot uploaded block by block reads as those blocks over its parent. A wrong checksum creates no snapshot.
func TestUpload(t *testing.T) {
	for name, location := range places(t) {
		t.Run(name, func(t *testing.T) {
			l := small(t, location)
			block := func(b byte) []byte { return bytes.Repeat([]byte{b}, 4096) }
			put := func(snapshot string, blocks map[int64]byte) Upload {
				t.Helper()
				u, sums := Upload{Snapshot: snapshot, Size: 40 * 4096, Blocks: int64(len(blocks))}, sha256.New()
				for i := range int64(64) {
					if b, ok := blocks[i]; ok {
						require.NoError(t, l.PutBlock(t.Context(), snapshot, i, block(b)))
						d := sha256.Sum256(block(b))
						sums.Write(d[:])
					}
				}
				u.Checksum = sums.Sum(nil)
				return u
			}
			first := put("first", map[int64]byte{1: 1, 20: 2, 39: 3, 5: 0})
			if _, err := l.Finish(t.Context(), first, nil); err != nil {
				t.Fatal(err)
			}
			second := put("second", map[int64]byte{1: 0, 20: 2, 21: 7, 39: 8})
			second.Parent = "first"
			wrong := second
			wrong.Blocks++
			if _, err := l.Finish(t.Context(), wrong, nil); !errors.Is(err, ErrIncomplete) {
				t.Errorf("a block less than was sent: %v", err)
			}
			wrong = second
			wrong.Checksum = make([]byte, 32)
			if _, err := l.Finish(t.Context(), wrong, nil); !errors.Is(err, ErrIncomplete) {
				t.Errorf("another checksum: %v", err)
			}
			m, err := l.Finish(t.Context(), second, nil)
			require.NoError(t, err)
			if m.Stored == 0 {
				t.Error("nothing is stored")
			}
			disk, err := l.Disk(t.Context(), "second", NewCache(1<<20))
			require.NoError(t, err)
			got := make([]byte, 40*4096)
			if _, err := disk.ReadAt(got, 0); err != nil {
				t.Fatal(err)
			}
			want := make([]byte, len(got))
			for i, b := range map[int]byte{20: 2, 21: 7, 39: 8} {
				copy(want[i*4096:], block(b))
			}
			if !bytes.Equal(got, want) {
				t.Error("it reads otherwise than it was put")
			}
			compare := func(a string, limit int) (out []Difference) {
				t.Helper()
				for next := int64(0); next >= 0; {
					some, more, err := Compare(t.Context(), Side{l, a}, Side{l, "second"}, next, limit)
					require.NoError(t, err)
					out, next = append(out, some...), more
				}
				return out
			}
			if got := fmt.Sprint(compare("", 2)); got != "[{20 false true} {21 false true} {39 false true}]" {
				t.Errorf("its blocks are %s", got)
			}
			if got := compare("first", 1); !slices.Equal(got, []Difference{{1, true, false}, {21, false, true}, {39, true, true}}) {
				t.Errorf("what changed is %v", got)
			}
			// The blocks that the snapshot does not need were deleted, and the snapshot outlives its parent.
			for _, name := range []string{blockName("second", 0, 1), blockName("second", 1, 4)} {
				if _, err := l.blobs.Get(t.Context(), name); !errors.Is(err, ErrNotFound) {
					t.Errorf("%s is still there: %v", name, err)
				}
			}
		})
	}
}

func TestTemporaryUpload(t *testing.T) {
	ctx, folder := t.Context(), Folder(t.TempDir())
	r, err := Open(ctx, folder, "")
	require.NoError(t, err)
	l, err := r.Lineage(make([]byte, 32))
	require.NoError(t, err)
	block := bytes.Repeat([]byte("seven b"), BlockSize)[:BlockSize]
	u := Upload{Snapshot: "s", Size: 4 * BlockSize, Blocks: 1, Temporary: true}
	if _, err := l.Finish(ctx, u, nil); !errors.Is(err, ErrIncomplete) {
		t.Errorf("a missing block: %v", err)
	}
	own := Upload{Snapshot: "own", Size: u.Size, Blocks: 2, Temporary: true, SameProcess: true}
	require.NoError(t, l.PutTemporaryBlock(ctx, "own", 1, block))
	if _, err := l.Finish(ctx, own, nil); !errors.Is(err, ErrIncomplete) {
		t.Errorf("a missing block of the process's own upload: %v", err)
	}
	own.Blocks = 1
	m, err := l.Finish(ctx, own, nil)
	require.NoError(t, err)
	if stored, _ := os.ReadFile(folder.path(blockName("own", 0, 1))); m.Stored != int64(len(stored)) || len(stored)%pageSize != 0 {
		t.Errorf("the manifest counts %d bytes, and the block has %d", m.Stored, len(stored))
	}

	require.NoError(t, l.PutTemporaryBlock(ctx, "s", 2, block))
	require.NoError(t, os.Truncate(folder.path(blockName("s", 0, 2)), 4096))
	if _, err := l.Finish(ctx, u, nil); !isErrorType[*DamagedError](err) {
		t.Errorf("a torn block: %v", err)
	}

	require.NoError(t, l.PutTemporaryBlock(ctx, "s", 2, block))
	_, err = l.Finish(ctx, u, nil)
	require.NoError(t, err)
	disk, err := l.Disk(ctx, "s", NewCache(0))
	require.NoError(t, err)
	got := make([]byte, 2*BlockSize)
	if _, err := disk.ReadAt(got, BlockSize); err != nil || !isZero(got[:BlockSize]) || !bytes.Equal(got[BlockSize:], block) {
		t.Errorf("the snapshot has other data: %v", err)
	}
}
