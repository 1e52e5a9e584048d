package repository

import (
	"bytes"
	"encoding/hex"
	"slices"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// Both kinds of stored hashes find an unchanged block and a changed one. The values are from Python and OpenSSL.
func TestCompareWithStoredHashes(t *testing.T) {
	const legacy, gmac = "68564f5ed69e17677d5a74e1f6fae02b", "10961371da5ca9b8ae0e1a2317203178"
	for name, records := range map[string]string{"HMAC": "0000" + legacy + "0100" + legacy, "GMAC": "0080" + gmac + "0180" + gmac} {
		t.Run(name, func(t *testing.T) {
			l, data := small(t, t.TempDir()), bytes.Repeat([]byte("x"), 2*4096)
			_, err := l.Write(t.Context(), WriteOptions{Snapshot: "a", Size: int64(len(data))}, disk(data))
			require.NoError(t, err)
			stored, err := hex.DecodeString(records)
			require.NoError(t, err)
			require.NoError(t, l.blobs.Delete(t.Context(), hashName("a", 0)))
			_, err = l.put(t.Context(), hashName("a", 0), stored)
			require.NoError(t, err)

			data[len(data)-1]++
			for _, step := range [][2]string{{"a", "b"}, {"b", "c"}} {
				m, err := l.Write(t.Context(), WriteOptions{Parent: step[0], Snapshot: step[1], Size: int64(len(data)), Compare: true}, disk(data))
				require.NoError(t, err)
				if !slices.Equal(m.Owners, []string{"a", "b"}) {
					t.Errorf("%s has the blocks of %v, want one of a and one of b", step[1], m.Owners)
				}
				wantDisk(t, l, step[1], data)
			}
		})
	}
}
