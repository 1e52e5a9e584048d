package imagestore

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

func TestASurvivingVolumeIsSetAsideWithItsFiles(t *testing.T) {
	const volume = "vol-0123456789abcdef0"
	s, ctx, now := open(t), t.Context(), time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	if _, err := s.CreateEmpty(ctx, volume, 1); err != nil {
		t.Fatal(err)
	}
	require.NoError(t, s.RestoreFirmware(volume, map[string][]byte{FileVariables: []byte("variables"), FileTPM: []byte("tpm"), "../other": nil}))
	if _, size, err := s.VariablesFile(volume); err != nil || size != int64(len("variables")) {
		t.Fatalf("the variables have %d bytes, %v", size, err)
	}
	for _, want := range []bool{true, false} {
		if found, err := s.SetAside(ctx, volume, now); err != nil || found != want {
			t.Fatalf("found %t, %v; want %t", found, err, want)
		}
	}
	if all, err := s.Volumes(); err != nil || len(all) > 0 {
		t.Errorf("the store still lists %v, %v", all, err)
	}
	if _, _, err := s.VariablesFile(volume); !errors.Is(err, ErrNotFound) {
		t.Errorf("the variables: %v", err)
	}
	kept, _ := filepath.Glob(filepath.Join(s.volumeDir(), volume+".*.before-restore-20260301T120000Z"))
	if all, _ := os.ReadDir(s.volumeDir()); len(kept) != 3 || len(all) != 3 {
		t.Errorf("set aside are %v of %v", kept, all)
	}
}
