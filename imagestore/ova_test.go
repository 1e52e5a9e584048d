package imagestore

import (
	"archive/tar"
	"encoding/xml"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestAnExportedOVAHasItsDisk(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img")
	s, raw := sharedStore(t, t.TempDir(), "one", Ceph{}), filepath.Join(t.TempDir(), "disk")
	require.NoError(t, os.WriteFile(raw, []byte(strings.Repeat("data", 1<<18)), 0o644))
	ova, err := s.Export(t.Context(), raw, FormatRaw, FormatOVA)
	require.NoError(t, err)
	defer ova.Close()
	var descriptor struct {
		Disk struct {
			Capacity int `xml:"capacity,attr"`
		} `xml:"DiskSection>Disk"`
	}
	archive := tar.NewReader(io.NewSectionReader(ova, 0, ova.Size))
	if _, err := archive.Next(); err != nil || xml.NewDecoder(archive).Decode(&descriptor) != nil || descriptor.Disk.Capacity != 1<<20 {
		t.Errorf("its first file describes %+v (%v)", descriptor, err)
	}
	image, err := s.Import(t.Context(), ova, Options{})
	require.NoError(t, err)
	if out, err := exec.Command("qemu-img", "compare", "-f", "raw", "-F", "qcow2", raw, image.Path).CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, out)
	}
}
