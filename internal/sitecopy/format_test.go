package sitecopy

import (
	"bytes"
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestNamesThatLeadOutOfADirectoryAreRefused(t *testing.T) {
	for _, name := range []string{"../x", "/etc/passwd", "a/../../b", "", "a//b", `..\x`, "c:x", "a\x00"} {
		if _, err := DecodeIndex(Index{{Name: name}}.Encode()); !errors.Is(err, ErrInvalid) {
			t.Errorf("the entry %q: %v", name, err)
		}
		blob, err := (&Root{Groups: []Group{{Path: name}}}).Encode()
		require.NoError(t, err)
		if _, err := DecodeRoot(blob); !errors.Is(err, ErrInvalid) {
			t.Errorf("the group %q: %v", name, err)
		}
	}
}

func TestANewerFormatAsksForAnUpgrade(t *testing.T) {
	if _, err := DecodeRoot([]byte(`{"format": 2}`)); err == nil || !strings.Contains(err.Error(), "upgrade") {
		t.Error(err)
	}
}

// Copies stay at other sites for years, so the digests of an index and of a root must never change.
func TestTheEncodingIsStable(t *testing.T) {
	index := Index{{Name: "b", Size: 258, Digest: Digest{1}}, {Name: "a", Size: 1}}.Encode()
	want := "\x01a\x00\x00\x00\x01" + strings.Repeat("\x00", 32) + "\x01b\x00\x00\x01\x02\x01" + strings.Repeat("\x00", 31)
	if string(index) != want {
		t.Errorf("the index is %q", index)
	}

	zeros := strings.Repeat("0", 64)
	root, err := DecodeRoot([]byte(`{"format":1,"made":"2027-01-08T03:00:00Z","description":{"digest":"` + zeros + `","size":5},` +
		`"groups":[{"path":"snap-1/b/0000","index":{"digest":"` + zeros + `","size":76},"bytes":8192}]}`))
	if err != nil || root.Bytes() != 4*minCharge || root.Groups[0].Path != "snap-1/b/0000" || root.Made.Hour() != 3 {
		t.Errorf("the root is %+v: %v", root, err)
	}
}

type blobs map[Digest][]byte

func (b blobs) Get(_ context.Context, ref Ref) ([]byte, error) { return b[ref.Digest], nil }

func TestAnIndexCannotBeLargerThanItsRootSays(t *testing.T) {
	index := Index{{Name: "a", Size: MaxBlob}}.Encode()
	g := Group{Path: "snap-1", Index: RefTo(index), Bytes: minCharge}
	if _, err := ReadIndex(t.Context(), blobs{Sum(index): index}, g); !errors.Is(err, ErrInvalid) {
		t.Error(err)
	}
}

// asking is a target that always wants the same blob.
type asking struct {
	wants Ref
	got   [][]byte
}

func (a *asking) Missing(context.Context, Digest) (Missing, error) {
	return Missing{Refs: []Ref{a.wants}}, nil
}

func (a *asking) Put(_ context.Context, blob []byte) error {
	a.got = append(a.got, blob)
	return nil
}

func TestATargetThatKeepsNothingEndsTheTransfer(t *testing.T) {
	blob := []byte("data")
	to := &asking{wants: RefTo(blob)}
	if err := Transfer(t.Context(), blobs{Sum(blob): blob}, to, Digest{}, nil); err == nil || len(to.got) != maxRepeats {
		t.Errorf("%d attempts: %v", len(to.got), err)
	}
}

func TestATargetGetsNoFileWhoseDigestItLacks(t *testing.T) {
	to := &asking{wants: Ref{Digest: Digest{1}, Path: "snap-other/manifest"}}
	if err := Transfer(t.Context(), blobs{{1}: []byte("secret")}, to, Digest{}, nil); err == nil || len(to.got) > 0 {
		t.Errorf("the target has got %q: %v", to.got, err)
	}
}

func FuzzDecodeIndex(f *testing.F) {
	f.Add(Index{{Name: "manifest", Size: 1}, {Name: "p/0000", Size: 2}}.Encode())
	f.Fuzz(func(t *testing.T, blob []byte) {
		index, err := DecodeIndex(blob)
		if err != nil {
			return
		}
		if !bytes.Equal(index.Encode(), blob) {
			t.Error("the index has two encodings")
		}
		for _, e := range index {
			if !filepath.IsLocal(e.Name) {
				t.Errorf("%q was accepted", e.Name)
			}
		}
	})
}
