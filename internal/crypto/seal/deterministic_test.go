package seal

import (
	"bytes"
	"errors"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// A deterministically sealed value opens like any other, and only in its own context. It counts as old after a key
// rotation.
func TestSealSame(t *testing.T) {
	r := New()
	seal := func(secret, place string) []byte {
		t.Helper()
		out, err := r.SealSame([]byte(secret), place)
		require.NoError(t, err)
		return out
	}
	a := seal("secret", "a")
	if !bytes.Equal(a, seal("secret", "a")) || bytes.Equal(a, seal("secret", "b")) || bytes.Contains(a, []byte("secret")) {
		t.Error("the same secret in the same place, and nothing else, is sealed the same")
	}
	if got, err := r.Open(a, "a"); string(got) != "secret" || err != nil {
		t.Errorf("opened: %q, %v", got, err)
	}
	if _, err := r.Open(a, "b"); !errors.Is(err, ErrDamaged) {
		t.Errorf("in another place: %v", err)
	}
	if _, err := r.Make(); err != nil || !r.Old(a) || r.Old(seal("secret", "a")) {
		t.Errorf("after another key was made: %v", err)
	}
	if _, err := new(Keyring).SealSame([]byte("x"), "a"); !errors.Is(err, ErrNoKey) {
		t.Errorf("without a key: %v", err)
	}
}
