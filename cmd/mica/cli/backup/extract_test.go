package backup

import (
	"archive/tar"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/micacloud/mica/internal/test/require"
)

func archiveOf(t *testing.T, headers ...tar.Header) io.Reader {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, h := range headers {
		require.NoError(t, w.WriteHeader(&h))
	}
	require.NoError(t, w.Close())
	return &b
}

func TestExtractionStaysInItsFolder(t *testing.T) {
	outside := t.TempDir()
	kept := filepath.Join(outside, "kept")
	require.NoError(t, os.WriteFile(kept, []byte("kept"), 0o600))
	link := func(kind byte, target string) tar.Header {
		return tar.Header{Name: "link", Typeflag: kind, Linkname: target}
	}

	for reason, headers := range map[string][]tar.Header{
		"a parent":                 {{Name: "../new"}},
		"an absolute path":         {{Name: outside + "/new"}},
		"through an absolute link": {link(tar.TypeSymlink, outside), {Name: "link/new"}},
		"through a relative link":  {link(tar.TypeSymlink, ".."), {Name: "link/new/", Typeflag: tar.TypeDir}},
		"over a link":              {link(tar.TypeSymlink, kept), {Name: "link"}},
		"a hard link":              {link(tar.TypeLink, "../kept")},
	} {
		to := filepath.Join(outside, "to")
		_, err := extractFolder(archiveOf(t, headers...), to)
		require.NoError(t, os.RemoveAll(to))
		entries, _ := os.ReadDir(outside)
		if content, _ := os.ReadFile(kept); err == nil || len(entries) != 1 || string(content) != "kept" {
			t.Errorf("%s: %v, with %v and %q outside", reason, err, entries, content)
		}
	}
}

func TestExtractionGrantsNoPrivileges(t *testing.T) {
	to := filepath.Join(t.TempDir(), "to")
	notes, err := extractFolder(archiveOf(t,
		tar.Header{Name: "./", Typeflag: tar.TypeDir, Mode: 0o777},
		tar.Header{Name: "./su", Mode: 0o6700},
		tar.Header{Name: "./disk", Typeflag: tar.TypeBlock}), to)
	require.NoError(t, err)

	for name, want := range map[string]os.FileMode{".": os.ModeDir | 0o700, "su": 0o700} {
		info, err := os.Stat(filepath.Join(to, name))
		require.NoError(t, err)
		if info.Mode() != want {
			t.Errorf("%s has the mode %v", name, info.Mode())
		}
	}
	if _, err := os.Lstat(to + "/disk"); err == nil || len(notes) != 1 {
		t.Errorf("the device was not skipped: %v", notes)
	}
}

func TestABrokenDownloadFails(t *testing.T) {
	dir, broken := t.TempDir(), iotest.ErrReader(io.ErrUnexpectedEOF)
	if _, err := extractFolder(io.MultiReader(archiveOf(t), broken), dir+"/folder"); err == nil {
		t.Error("an error after the archive was ignored")
	}

	err := extractFile(io.MultiReader(strings.NewReader("half"), broken), dir+"/file")
	if _, missing := os.Stat(dir + "/file"); err == nil || missing == nil {
		t.Errorf("half of a file was kept: %v", err)
	}
}
