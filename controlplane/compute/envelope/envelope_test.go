package envelope

import (
	"bytes"
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

type world struct {
	*testing.T
	*store.Memory
	keys *seal.Keyring
}

func newWorld(t *testing.T) *world { return &world{t, store.NewMemory(), seal.New()} }

func (w *world) do(fn func(*store.Tx) error) {
	w.Helper()
	if err := w.Update(w.Context(), store.Meta{}, fn); err != nil {
		w.Fatal(err)
	}
}

func (w *world) key(k model.KMSKey) *model.KMSKey {
	w.Helper()
	var made *model.KMSKey
	w.do(func(tx *store.Tx) (err error) { made, err = NewKey(tx, w.keys, k); return err })
	return made
}

func TestWhatIsEncryptedOpensWithItsContextAlone(t *testing.T) {
	w := newWorld(t)
	k := w.key(model.KMSKey{})
	blob, err := Encrypt(w.keys, k, []byte("secret"), map[string]string{"b": "2", "a": "1"})
	if err != nil || bytes.Contains(blob, []byte("secret")) {
		t.Fatalf("%q, %v", blob, err)
	}
	if of := Of(w.Stale(), blob); of == nil || of.ID != k.ID {
		t.Errorf("it names %+v", of)
	}
	require.NoError(t, Rotate(w.keys, k, k.Created, true))
	if plain, err := Decrypt(w.keys, k, blob, map[string]string{"a": "1", "b": "2"}); err != nil || string(plain) != "secret" {
		t.Errorf("after a rotation: %q, %v", plain, err)
	}
	for _, context := range []map[string]string{nil, {"a": "1"}, {"a": "1", "b": "3"}} {
		if _, err := Decrypt(w.keys, k, blob, context); !errors.Is(err, ErrCiphertext) {
			t.Errorf("with %v: %v", context, err)
		}
	}
	for i := range blob {
		changed := bytes.Clone(blob)
		changed[i] ^= 1
		if _, err := Decrypt(w.keys, k, changed, map[string]string{"a": "1", "b": "2"}); err == nil {
			t.Errorf("it opens with byte %d changed", i)
		}
	}
	k.Disabled = true
	if _, err := Decrypt(w.keys, k, blob, nil); !apierr.Is(err, "DisabledException") {
		t.Errorf("by a disabled key: %v", err)
	}
}

// Over time, keys are deleted, rotated, and sealed again with the servers' newest key.
func TestTend(t *testing.T) {
	w := newWorld(t)
	long := w.Stale().Time()
	gone, stays := w.key(model.KMSKey{Deletion: long}), w.key(model.KMSKey{RotateDays: 90, Rotates: long.AddDate(0, 0, -91)})
	w.do(func(tx *store.Tx) error {
		return store.KMSAliases.Put(tx, &model.KMSAlias{ID: "alias", Key: gone.ID})
	})
	blob, err := Encrypt(w.keys, stays, []byte("x"), nil)
	require.NoError(t, err)
	if _, err := w.keys.Make(); err != nil {
		t.Fatal(err)
	}
	for range 2 { // the second time there is nothing left to do
		w.do(func(tx *store.Tx) error { return Maintain(tx, w.keys) })
	}
	if store.KMSKeys.Get(w.Stale(), gone.ID) != nil || store.KMSAliases.Get(w.Stale(), "alias") != nil {
		t.Error("a key whose wait is over is still there, or its alias")
	}
	now := store.KMSKeys.Get(w.Stale(), stays.ID)
	if len(now.Materials) != 2 {
		t.Errorf("%d materials after one rotation", len(now.Materials))
	}
	for _, m := range now.Materials {
		if w.keys.Old(m.Sealed) {
			t.Error("a material is sealed by the servers' old key")
		}
	}
	if plain, err := Decrypt(w.keys, now, blob, nil); err != nil || string(plain) != "x" {
		t.Errorf("%q, %v", plain, err)
	}
}
