package daemon

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestFilesOfDeregisteredImages: a file is deleted when its image is deregistered, no volume was created from it, and
// it is not in the recycle bin. A new file is kept, because its image is not registered yet.
func TestFilesOfDeregisteredImages(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img")
	images, err := imagestore.Open(t.TempDir())
	require.NoError(t, err)
	defer images.Close()
	digest := map[string]string{}
	for n, name := range []string{"launched", "binned", "of a volume", "of a stray", "gone", "new"} {
		path := filepath.Join(t.TempDir(), "disk")
		if out, err := exec.Command("qemu-img", "create", "-q", "-f", "qcow2", path, []string{"1M", "2M", "3M", "4M", "5M", "6M"}[n]).CombinedOutput(); err != nil {
			t.Fatalf("%v %s", err, out)
		}
		info, err := images.ImportFile(t.Context(), path, imagestore.Options{})
		require.NoError(t, err)
		digest[name] = info.Digest
		if name != "new" {
			require.NoError(t, os.Chtimes(info.Path, time.Time{}, time.Now().Add(-2*sweepAfter)))
		}
	}
	if _, err := images.CreateRoot(t.Context(), "vol-0123456789abcdef0", digest["of a stray"], 1); err != nil {
		t.Fatal(err)
	}
	db := store.NewMemory()
	err = db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		for name, state := range map[string]string{"launched": "available", "binned": "deregistered", "of a volume": "deregistered", "of a stray": "deregistered", "gone": "deregistered"} {
			i := &model.Image{ID: "ami-" + name, Name: name, Digest: digest[name], State: state}
			if name == "binned" {
				i.Bin = model.Bin{Entered: time.Now(), Leaves: time.Now().Add(time.Hour)}
			}
			if err := store.Images.Put(tx, i); err != nil {
				return err
			}
		}
		return store.Volumes.Put(tx, &model.Volume{ID: "vol-1", ImageDigest: digest["of a volume"]})
	})
	require.NoError(t, err)
	gone, err := sweepFiles(images, db.Stale(), time.Now())
	if err != nil || !slices.Equal(gone, []string{digest["gone"]}) {
		t.Errorf("gone are %v, %v; want %s alone", gone, err, digest["gone"])
	}
	// A host that is not a server keeps the images that its volumes were created from.
	if _, err := dropCopies(images, time.Now().Add(2*copiesStay)); err != nil {
		t.Error(err)
	}
	if left, err := images.List(); err != nil || len(left) != 1 || left[0].Digest != digest["of a stray"] {
		t.Errorf("left are %v, %v", left, err)
	}
}
