package seal

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestSealedSecretsOpenInTheirPlaceAlone(t *testing.T) {
	r := New()
	sealed, err := r.Seal([]byte("hunter2"), "access-key/AKIA1")
	require.NoError(t, err)
	if bytes.Contains(sealed, []byte("hunter2")) {
		t.Error("the secret is readable")
	}
	if got, err := r.Open(sealed, "access-key/AKIA1"); err != nil || string(got) != "hunter2" {
		t.Errorf("opened: %q, %v", got, err)
	}
	if _, err := r.Open(sealed, "access-key/AKIA2"); !errors.Is(err, ErrDamaged) {
		t.Errorf("in another place: %v", err)
	}
	for i := range sealed {
		changed := bytes.Clone(sealed)
		changed[i] ^= 1
		if _, err := r.Open(changed, "access-key/AKIA1"); err == nil {
			t.Errorf("opened with byte %d changed", i)
		}
	}
	for n := range sealed {
		if _, err := r.Open(sealed[:n], "access-key/AKIA1"); err == nil {
			t.Errorf("opened when cut to %d bytes", n)
		}
	}
	if _, err := New().Open(sealed, "access-key/AKIA1"); !errors.Is(err, ErrNoKey) {
		t.Errorf("with another cluster's key: %v", err)
	}
}

func TestKeysRotate(t *testing.T) {
	path := filepath.Join(t.TempDir(), "keys", "mica.key")
	r, err := Load(path)
	require.NoError(t, err)
	if _, err := r.Seal(nil, "x"); !errors.Is(err, ErrNoKey) || !strings.Contains(err.Error(), path) {
		t.Errorf("without a key: %v", err)
	}
	first, err := r.Make()
	require.NoError(t, err)
	old, err := r.Seal([]byte("a"), "x")
	require.NoError(t, err)
	r.Use(first)
	second, err := r.Make()
	require.NoError(t, err)
	if r.Old(old) {
		t.Error("a key that is not in use yet makes older ones old")
	}
	r.Use(second)
	if !r.Old(old) {
		t.Error("what the first key sealed is not old after the second is in use")
	}

	// Another server gets the keys, and so does this one when it starts again.
	other, err := Load(filepath.Join(t.TempDir(), "other.key"))
	require.NoError(t, err)
	for range 2 {
		require.NoError(t, other.Add(r.Text()))
	}
	again, err := Load(path)
	require.NoError(t, err)
	for _, r := range []*Keyring{r, other, again} {
		if got, err := r.Open(old, "x"); err != nil || string(got) != "a" {
			t.Errorf("after the rotation: %q, %v", got, err)
		}
		if names := r.Names(); len(names) != 2 || names[0] != first || names[1] != second {
			t.Errorf("keys: %v", names)
		}
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the key file: %v, %v", info.Mode(), err)
	}
}

func TestKeyFilesThatAreRefused(t *testing.T) {
	r := New()
	line := strings.TrimPrefix(string(r.Text()), heading)
	secret := strings.Fields(line)[1]
	for _, c := range []struct {
		name, text, want string
		mode             os.FileMode
	}{
		{"others may read it", string(r.Text()), "chmod 600", 0o640},
		{"a digit changed", strings.Replace(line, line[:1], string(line[0]^1), 1), "damaged", 0o600},
		{"a key cut short", "0011223344556677 aGVsbG8=", "32 bytes", 0o600},
		{"no key at all", "hello", "line 1", 0o600},
	} {
		path := filepath.Join(t.TempDir(), "k")
		require.NoError(t, os.WriteFile(path, []byte(c.text), c.mode))
		_, err := Load(path)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v", c.name, err)
		}
		if err != nil && strings.Contains(err.Error(), secret) {
			t.Errorf("%s: the message has the key", c.name)
		}
	}
}
