package repository

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"testing"

	"github.com/klauspost/compress/zstd"

	"github.com/micacloud/mica/internal/test/require"
)

// Every release must read the blobs of every other: a nonce, then zstd under AES-GCM with the name as additional data.
func TestSealedFormat(t *testing.T) {
	l := small(t, t.TempDir())
	c, err := aes.NewCipher(make([]byte, 32))
	require.NoError(t, err)
	gcm, err := cipher.NewGCM(c)
	require.NoError(t, err)
	const name = "a/b/0000/0000"
	for _, plain := range [][]byte{[]byte("short"), randomBytes(BlockSize), randomBytes(2 * BlockSize)} {
		sealed := l.seal(name, plain, newBuffer()[:])
		z, err := gcm.Open(nil, sealed[:12], sealed[12:], []byte(name))
		require.NoError(t, err)
		if got, err := zstd.DecodeTo(nil, z); err != nil || !bytes.Equal(got, plain) {
			t.Errorf("%d bytes were sealed wrongly: %v", len(plain), err)
		}
		nonce := randomBytes(12)
		require.NoError(t, l.blobs.Put(t.Context(), name, gcm.Seal(nonce, nonce, zstd.EncodeTo(nil, plain), []byte(name))))
		for _, l.uncached = range []bool{false, true} {
			if got, err := l.readRequired(t.Context(), name); err != nil || !bytes.Equal(got, plain) {
				t.Errorf("%d bytes were unsealed wrongly: %v", len(plain), err)
			}
		}
	}
}
