package imagestore

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/diskfile"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

type member struct {
	name    string
	content []byte
}

func written(t testing.TB, packer func(io.Writer) io.WriteCloser, b []byte) []byte {
	t.Helper()
	var out bytes.Buffer
	w := packer(&out)
	if _, err := w.Write(b); err != nil {
		t.Fatal(err)
	}
	require.NoError(t, w.Close())
	return out.Bytes()
}

func gzipped(t testing.TB, b []byte) []byte {
	return written(t, func(w io.Writer) io.WriteCloser { return gzip.NewWriter(w) }, b)
}

func filtered(t testing.TB, b []byte, program string, args ...string) []byte {
	t.Helper()
	testkit.NeedProgram(t, program)
	cmd := exec.Command(program, append(args, "-c")...)
	cmd.Stdin = bytes.NewReader(b)
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v", program, err)
	}
	return out
}

func zipped(t testing.TB, members ...member) []byte {
	t.Helper()
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, m := range members {
		w, err := z.Create(m.name)
		if err == nil {
			_, err = w.Write(m.content)
		}
		require.NoError(t, err)
	}
	require.NoError(t, z.Close())
	return out.Bytes()
}

func tarred(t testing.TB, members ...member) []byte {
	t.Helper()
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, m := range members {
		err := w.WriteHeader(&tar.Header{Name: m.name, Mode: 0o644, Size: int64(len(m.content))})
		if err == nil {
			_, err = w.Write(m.content)
		}
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	return out.Bytes()
}

// disk creates a raw disk with a boot signature, scattered data, and data at its end.
func disk(t testing.TB, size int64) string {
	t.Helper()
	b := make([]byte, size)
	rng := rand.NewChaCha8([32]byte{1})
	for _, at := range []int64{512, size / 3, size - 70000} {
		_, _ = rng.Read(b[at : at+60000])
	}
	copy(b[size-512:], "the last sector")
	copy(b[510:], "\x55\xaa")
	path := filepath.Join(t.TempDir(), "disk.raw")
	require.NoError(t, os.WriteFile(path, b, 0o600))
	return path
}

// Every format, with every kind of compression or archive, is imported as the original disk.
func TestEveryFormatInEveryPacking(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "xz", "bzip2")
	raw := disk(t, 1<<20+512) // not a number of cylinders, blocks or clusters
	s := open(t)
	for _, f := range diskfile.Formats {
		file, err := f.Make(raw, "raw", t.TempDir())
		require.NoError(t, err)
		stored := map[string]bool{}
		for _, p := range diskfile.Packings {
			t.Run(f.Name+string(p), func(t *testing.T) {
				packed, err := p.Pack(file)
				require.NoError(t, err)
				info, err := s.ImportFile(t.Context(), packed, Options{Bootable: true, AllDisks: true})
				require.NoError(t, err)
				if !stored[info.Digest] {
					run(t, "qemu-img", "compare", "-f", "raw", "-F", "qcow2", raw, info.Path)
				}
				stored[info.Digest] = true
			})
		}
		if len(stored) != 1 {
			t.Errorf("%s: %d different images", f.Name, len(stored))
		}
	}
	if left := leftovers(t, s); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

// VMware's own files have a second header at their end.
func TestStreamOptimizedWithAFooter(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img")
	raw, file := disk(t, 1<<20), filepath.Join(t.TempDir(), "disk")
	run(t, "qemu-img", "convert", "-f", "raw", "-O", "vmdk", "-o", "subformat=streamOptimized", raw, file)
	b, err := os.ReadFile(file)
	require.NoError(t, err)
	info, err := open(t).Import(t.Context(), bytes.NewReader(withFooter(b)), Options{})
	require.NoError(t, err)
	run(t, "qemu-img", "compare", "-f", "raw", "-F", "qcow2", raw, info.Path)
}

// An unsupported archive, or one that does not contain exactly one disk, is refused with advice.
func TestPackedFilesThatAreNoDisk(t *testing.T) {
	raw, err := os.ReadFile(disk(t, 1<<20))
	require.NoError(t, err)
	gz := func(b []byte) []byte { return gzipped(t, b) }
	kernel := bytes.Clone(raw)
	copy(kernel[0x202:], "HdrS")
	many := make([]member, maxMembers+1)
	for i := range many {
		many[i] = member{fmt.Sprint("etc/", i), []byte("x")}
	}
	locked := zipped(t, member{"disk", raw})
	locked[6] |= 1                                               // of the member's own header
	locked[bytes.LastIndex(locked, []byte("PK\x01\x02"))+8] |= 1 // and of the directory
	for _, c := range []struct {
		name, want string
		b          []byte
	}{
		{"a page", "looks like text/html", gz([]byte("<html>404</html>"))},
		{"zeros without end", "only zeros", gz(make([]byte, 64<<20))},
		{"two disks", `several disks (including "a.vmdk" and "b.vmdk"`, tarred(t, member{"a.vmdk", raw}, member{"b.vmdk", raw})},
		{"no disk", `it has "README, vmlinuz"`, tarred(t, member{"README", []byte("hello")}, member{"vmlinuz", kernel})},
		{"an empty archive", "no files", zipped(t)},
		{"a system's files", "more than 1000 files", tarred(t, many...)},
		{"too many layers", "more than 4 layers", gz(gz(gz(gz(gz(raw)))))},
		{"a zip in a tar", "unpack the outer file first", tarred(t, member{"a.zip", zipped(t, member{"disk", raw})})},
		{"an encrypted zip", `"disk" in this zip file is encrypted`, locked},
		{"half a gz", "damaged or truncated", gz(raw)[:2000]},
		{"half a tar", "damaged or truncated", tarred(t, member{"disk", raw})[:2000]},
		{"a damaged xz", "damaged or truncated", append(filtered(t, raw, "xz")[:500], make([]byte, 500)...)},
		{"a wide xz", "smaller window", filtered(t, raw, "xz", "--lzma2=dict=1536MiB,mf=hc3,nice=16")},
		{"7z", "the file is 7z", append([]byte("7z\xbc\xaf\x27\x1c"), raw...)},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := open(t)
			s.qemu = "/nonexistent/qemu-img"
			_, err := s.Import(t.Context(), bytes.NewReader(c.b), Options{Bootable: true})
			if !refused(err) || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
			if left := leftovers(t, s); len(left) > 0 {
				t.Errorf("left behind: %v", left)
			}
		})
	}
}

// The size limit for uploads also applies to unpacked data.
func TestUnpackedSizeIsBounded(t *testing.T) {
	raw, err := os.ReadFile(disk(t, 1<<20))
	require.NoError(t, err)
	bomb := gzipped(t, append(raw, make([]byte, 64<<20)...))
	if _, err := open(t).Import(t.Context(), bytes.NewReader(bomb), Options{MaxFile: 32 << 20, Bootable: true}); err == nil || !strings.Contains(err.Error(), "exceeds the limit") {
		t.Errorf("%d bytes of gz: %v", len(bomb), err)
	}
}

// A source that fails midway does not become an image, even if no digest was given.
func TestABrokenSourceIsNoImage(t *testing.T) {
	raw, err := os.ReadFile(disk(t, 1<<20))
	require.NoError(t, err)
	broken := io.MultiReader(bytes.NewReader(raw), readerFunc(func([]byte) (int, error) { return 0, io.ErrUnexpectedEOF }))
	if _, err := open(t).Import(t.Context(), broken, Options{}); err == nil || !strings.Contains(err.Error(), "truncated") {
		t.Errorf("got %v", err)
	}
}
