package imagestore

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/diskfile"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// lure is what hostile files try to reach: a file and a web server of the test's own.
type lure struct {
	file, server string
}

// A hostileFile tries to have another file or a server read, or to keep its reader busy.
type hostileFile struct {
	name, rule string
	b          []byte
}

// edit returns a copy of b after changes.
func edit(b []byte, changes ...func([]byte) []byte) []byte { return both(changes...)(bytes.Clone(b)) }

func le32(at int, v uint32) func([]byte) []byte {
	return func(b []byte) []byte { binary.LittleEndian.PutUint32(b[at:], v); return b }
}

func le64(at int, v uint64) func([]byte) []byte {
	return func(b []byte) []byte { binary.LittleEndian.PutUint64(b[at:], v); return b }
}

func text(at int, s string) func([]byte) []byte {
	return func(b []byte) []byte { copy(b[at:], s); return b }
}

// resum gives a VHD's header a right checksum again.
func resum(at, length, own int) func([]byte) []byte {
	return func(b []byte) []byte {
		binary.BigEndian.PutUint32(b[at+own:], vhdChecksum(b[at:at+length], own))
		return b
	}
}

// vmdkText returns a VMDK descriptor that refers to external data files.
func vmdkText(kind, extents string) string {
	return "# Disk DescriptorFile\nversion=1\nCID=12345678\nparentCID=ffffffff\ncreateType=\"" + kind + "\"\n" + extents + "\n"
}

// withFooter returns a stream-optimized VMDK as VMware writes it. Only a second header at the end gives the location of
// its tables.
func withFooter(stream []byte, changes ...func([]byte) []byte) []byte {
	footer := make([]byte, 3*sector)
	le32(12, 3)(footer) // a marker for what follows
	copy(footer[sector:], edit(stream[:sector], changes...))
	return append(le64(56, vmdkAtEnd)(bytes.Clone(stream)), footer...)
}

func hostileFiles(t *testing.T, l lure) []hostileFile {
	raw := disk(t, 2<<20)
	made := func(format string, options ...string) []byte {
		out := filepath.Join(t.TempDir(), "disk")
		run(t, "qemu-img", append(append([]string{"convert", "-f", "raw", "-O", format}, options...), raw, out)...)
		b, err := os.ReadFile(out)
		require.NoError(t, err)
		return b
	}
	over := func(format, parent string) []byte { // an overlay that QEMU creates on a backing file
		out := filepath.Join(t.TempDir(), "disk")
		run(t, "qemu-img", "create", "-q", "-u", "-f", format, "-b", parent, "-F", "raw", out, "1M")
		b, err := os.ReadFile(out)
		require.NoError(t, err)
		return b
	}
	rawBytes, err := os.ReadFile(raw)
	require.NoError(t, err)
	qcow, vmdk, stream := made("qcow2"), made("vmdk"), made("vmdk", "-o", "subformat=streamOptimized")
	vhd, vhdx, vdi := made("vpc", "-o", "subformat=dynamic"), made("vhdx"), made("vdi")
	fixed := made("vpc", "-o", "subformat=fixed")
	flat := fmt.Sprintf("RW 2048 FLAT %q 0", l.file)
	asJSON := fmt.Sprintf(`json:{"driver":"raw","file":{"driver":"file","filename":%q}}`, l.file)
	wide := strings.Repeat("\x00", 20*sector)
	parameters := bytes.Index(vhdx, []byte("\x37\x67\xa1\xca\x36\xfa\x43\x4d")) // the entry of the file's parameters
	items := bytes.Index(vhdx, []byte(vhdxMetaMagic))
	values := items + int(binary.LittleEndian.Uint32(vhdx[parameters+16:]))
	sectors := bytes.Index(vhdx, []byte("\x1d\xbf\x41\x81\x6f\xa9\x09\x47"))
	sectorSize := items + int(binary.LittleEndian.Uint32(vhdx[sectors+16:]))
	zipOf := func(h func(*zip.Writer) error) []byte {
		var out bytes.Buffer
		z := zip.NewWriter(&out)
		require.NoError(t, errors.Join(h(z), z.Close()))
		return out.Bytes()
	}
	linked := func(kind byte) []byte {
		var out bytes.Buffer
		w := tar.NewWriter(&out)
		require.NoError(t, errors.Join(w.WriteHeader(&tar.Header{Name: "disk.qcow2", Typeflag: kind, Linkname: l.file}), w.Close()))
		return out.Bytes()
	}
	return []hostileFile{
		{"qcow2 over a file", "backing file", over("qcow2", l.file)},
		{"qcow2 over a file, by JSON", "backing file", edit(qcow, backing(asJSON))},
		{"qcow2 over a relative path", "backing file", edit(qcow, backing("../../"+filepath.Base(l.file)))},
		{"qcow2 over a web server", "backing file", edit(qcow, backing(l.server+"/disk"))},
		{"qcow2 over a network block device", "backing file", edit(qcow, backing(strings.Replace(l.server, "http", "nbd", 1)+"/disk"))},
		{"qcow2 over itself", "backing file", edit(qcow, backing("/proc/self/fd/3"))},
		{"qcow2 with its data elsewhere", "external data file", edit(qcow, patch(72, uint64(incompatDataFile)), extendWith(extDataFile, l.file))},
		{"qcow2 with raw data elsewhere", "external data file", edit(qcow, patch(88, uint64(autoclearRawData)), extendWith(extDataFile, asJSON))},
		{"qcow2 with a LUKS header", "encryption", edit(qcow, patch(32, uint32(2)))},
		{"qcow2 with a table of its own header", "L1 table", edit(qcow, patch(40, uint64(0)))},
		{"the older qcow over a file", "version", over("qcow", l.file)},
		{"qed over a file", "format", over("qed", l.file)},
		{"VMDK that describes a flat file", "format", []byte(vmdkText("monolithicFlat", flat))},
		{"VMDK that describes parts", "format", []byte(vmdkText("twoGbMaxExtentFlat", flat+"\n"+flat))},
		{"VMDK of an ESX host", "format", append([]byte("COWD\x01\x00\x00\x00"), make([]byte, 4096)...)},
		{"VMDK without a size, which has QEMU read its description", "size", edit(vmdk, le64(12, 0), text(sector, wide), text(sector, vmdkText("monolithicFlat", flat)))},
		{"VMDK whose second header has no size", "size", withFooter(stream, le64(12, 0))},
		{"VMDK with a parent", "backing file", edit(vmdk, text(sector+850, "parentFileNameHint=\""+l.file+"\"\n"))},
		{"VMDK with a parent where only QEMU looks", "backing file", edit(append(vmdk, vmdk[sector:21*sector]...), le64(28, uint64(len(vmdk)/sector)), text(sector+850, "parentFileNameHint=\""+l.file+"\"\n"))},
		{"VMDK with a parent's id", "backing file", edit(vmdk, func(b []byte) []byte {
			return bytes.Replace(b, []byte("parentCID=ffffffff"), []byte("parentCID=0badcafe"), 1)
		})},
		{"VMDK with a second extent", "external data file", edit(vmdk, text(sector+850, flat+"\n"))},
		{"VMDK without a description", "backing file", edit(vmdk, le64(28, 0))},
		{"VMDK with tables outside", "truncated", edit(vmdk, le64(56, 1<<40))},
		{"VHD over another", "backing file", edit(vhd, patch(60, uint32(vhdDifferencing)), resum(0, vhdFooterSize, 64))},
		{"VHD with a parent's name", "backing file", edit(vhd, text(sector+64, l.file), resum(sector, vhdHeaderSize, 36))},
		{"VHD with a parent's place", "backing file", edit(vhd, text(sector+576, "W2ku"), resum(sector, vhdHeaderSize, 36))},
		{"VHD of 2^63 bytes", "tables", edit(vhd, patch(48, uint64(1<<63)), resum(0, vhdFooterSize, 64))},
		{"VHD that ends before its disk", "truncated", edit(fixed, func(b []byte) []byte { return b[len(b)-vhdFooterSize-sector:] })},
		{"VHDX with a parent", "backing file", edit(vhdx, le32(values+4, vhdxHasParent))},
		{"VHDX with a parent's place", "backing file", edit(vhdx, text(sectors, "\x2d\x5f\xd3\xa8\x0b\xb3\x4d\x45\xab\xf7\xd3\xd8\x48\x34\xab\x0c"))},
		{"VHDX with sectors of 4096 bytes", "sector size", edit(vhdx, le32(sectorSize, 4096))},
		{"VHDX with two tables of regions", "corrupt", edit(vhdx, le64(vhdxRegionTableOffset+vhdxTableSize+vhdxRegionHeaderSize+16, 1<<20))},
		{"VHDX with metadata outside", "truncated", edit(vhdx, le64(vhdxRegionTableOffset+vhdxRegionHeaderSize+16, 1<<50), le64(vhdxRegionTableOffset+vhdxTableSize+vhdxRegionHeaderSize+16, 1<<50))},
		{"VDI over another", "backing file", edit(vdi, text(440, "parent's own UUID"))},
		{"VDI that is a snapshot", "backing file", edit(vdi, le32(76, 4))},
		{"VDI with a table outside", "truncated", edit(vdi, le32(340, 1<<31))},
		{"tar with a symbolic link", "contents", linked(tar.TypeSymlink)},
		{"tar with a hard link", "contents", linked(tar.TypeLink)},
		{"tar that would write elsewhere", "backing file", tarred(t, member{"../../.." + l.file, edit(qcow, backing(l.file))})},
		{"OVA whose disk is described", "format", tarred(t, member{"box.ovf", []byte("<Envelope/>")}, member{"box.vmdk", []byte(vmdkText("monolithicFlat", flat))})},
		{"zip with a symbolic link", "contents", zipOf(func(z *zip.Writer) error {
			h := &zip.FileHeader{Name: "disk.qcow2"}
			h.SetMode(fs.ModeSymlink | 0o777)
			w, err := z.CreateHeader(h)
			if err == nil {
				_, err = w.Write([]byte(l.file))
			}
			return err
		})},
		{"zip that would write elsewhere", "backing file", zipped(t, member{l.file, edit(qcow, backing(l.file))})},
		{"gz of a file over another", "backing file", gzipped(t, edit(qcow, backing(asJSON)))},
		{"gz of nothing without end", "contents", gzipped(t, make([]byte, 256<<20))},
		{"gz in gz in gz in gz in gz", "packed", gzipped(t, gzipped(t, gzipped(t, gzipped(t, gzipped(t, rawBytes)))))},
		{"xz that needs 1.5 GiB", "packed", filtered(t, rawBytes, "xz", "--lzma2=dict=1536MiB,mf=hc3,nice=16")},
		{"raw that ends as a VHD over another", "backing file", edit(append(rawBytes, fixed[len(fixed)-vhdFooterSize:]...), func(b []byte) []byte {
			at := len(b) - vhdFooterSize
			return resum(at, vhdFooterSize, 64)(patch(at+60, uint32(vhdDifferencing))(b))
		})},
		{"a page", "contents", []byte("<html>" + l.file + "</html>")},
	}
}

// extendWith is extend for a name that is longer than what QEMU leaves free.
func extendWith(kind uint32, name string) func([]byte) []byte {
	return func(b []byte) []byte {
		clear(b[binary.BigEndian.Uint32(b[100:]):4096])
		return extend(kind, name)(b)
	}
}

// importAll imports every file of a folder, and says what became of each.
func importAll(dir, files string) error {
	s, err := Open(dir)
	if err != nil {
		return err
	}
	defer s.Close()
	names, err := os.ReadDir(files)
	if err != nil {
		return err
	}
	rules := map[string]string{}
	for _, n := range names {
		_, err := s.ImportFile(context.Background(), filepath.Join(files, n.Name()), Options{Bootable: true})
		refused, _ := errors.AsType[*RefusedError](err)
		switch {
		case err == nil:
			rules[n.Name()] = "imported"
		case refused == nil:
			rules[n.Name()] = "failed: " + err.Error()
		default:
			rules[n.Name()] = refused.Rule
		}
	}
	return json.NewEncoder(os.Stdout).Encode(rules)
}

// Each hostile file is refused by the intended rule. Meanwhile, nothing is read except those files, the store, and the
// files that programs need to start.
func TestHostileFilesReadNothingElse(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "strace", "xz")
	base, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	at := func(name string) string { return filepath.Join(base, name) }
	calls := 0
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	web := &http.Server{Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) { calls++ })}
	go web.Serve(l)
	defer web.Close()
	bait := lure{file: at("secret"), server: "http://" + l.Addr().String()}
	require.NoError(t, errors.Join(os.WriteFile(bait.file, make([]byte, 1<<20), 0o644), os.Mkdir(at("files"), 0o755), os.Mkdir(at("trace"), 0o755)))
	want := map[string]string{}
	for i, f := range hostileFiles(t, bait) {
		name := fmt.Sprintf("%02d %s", i, f.name)
		want[name] = f.rule
		require.NoError(t, os.WriteFile(at("files/"+name), f.b, 0o600))
	}
	// Valid files are included, so that the trace shows the programs at work.
	for _, f := range diskfile.Formats {
		file, err := f.Make(disk(t, 1<<20), "raw", t.TempDir())
		if err == nil {
			err = os.Rename(file, at("files/sound "+f.Name))
		}
		require.NoError(t, err)
		want["sound "+f.Name] = "imported"
	}

	c := exec.Command("strace", "-ff", "--seccomp-bpf", "-y", "-s", "4096", "-e", "trace=open,openat,openat2,creat", "-e", "signal=none", "-o", at("trace/t"), os.Args[0])
	c.Env = append(os.Environ(), "MICA_CRASH_OP=import all", "MICA_CRASH_DIR="+at("store"), "MICA_CRASH_ARG="+at("files"))
	var said bytes.Buffer
	c.Stderr = &said
	out, err := c.Output()
	var got map[string]string
	if err := errors.Join(err, json.Unmarshal(out, &got)); err != nil {
		t.Fatalf("%v: %s%s", err, out, said.Bytes())
	}
	hostile := 0
	for name, rule := range want {
		if rule != "imported" {
			hostile++
		}
		if got[name] != rule {
			t.Errorf("%s: %q, want %q", name, got[name], rule)
		}
	}
	if hostile < 40 || calls > 0 {
		t.Errorf("%d hostile files, %d calls of the web server", hostile, calls)
	}
	opened := openedFiles(t, at("trace"))
	for _, path := range opened {
		if !slices.ContainsFunc([]string{at("store"), at("files")}, func(d string) bool { return path == d || strings.HasPrefix(path, d+"/") }) && !forPrograms.MatchString(path) {
			t.Errorf("opened %s", path)
		}
	}
	if !slices.ContainsFunc(opened, func(p string) bool { return strings.HasPrefix(p, at("store/images/")) }) {
		t.Errorf("the trace lacks the store's files: %v", opened)
	}
}

// forPrograms are files that the dynamic linker, the C library and Go's runtime read when a
// program starts.
var forPrograms = regexp.MustCompile(`^(/usr/lib(64)?/.*|/lib(64)?/.*|/usr/share/locale/.*|/etc/(ld\.so\.(cache|preload)|locale\.alias|gnutls/config|nsswitch\.conf|passwd|localtime)|/usr/lib/ssl/openssl\.cnf|/etc/ssl/openssl\.cnf|/sys/.*|/proc/.*|/dev/null|/dev/urandom)$`)

var (
	openCall = regexp.MustCompile(`^(?:open|openat|openat2|creat)\((?:AT_FDCWD(?:<[^>]*>)?, |\d+<[^>]*>, )?"((?:[^"\\]|\\.)*)"`)
	openedAs = regexp.MustCompile(`\) = \d+<(.*)>$`)
)

// openedFiles lists the files that the traced processes opened, by their resolved paths, or by the requested path if
// the open failed.
func openedFiles(t *testing.T, dir string) []string {
	t.Helper()
	names, err := os.ReadDir(dir)
	require.NoError(t, err)
	seen := map[string]bool{}
	for _, n := range names {
		b, err := os.ReadFile(filepath.Join(dir, n.Name()))
		require.NoError(t, err)
		for _, line := range strings.Split(string(b), "\n") {
			call := openCall.FindStringSubmatch(line)
			if call == nil {
				continue
			}
			if as := openedAs.FindStringSubmatch(line); as != nil {
				call[1] = as[1]
			}
			seen[call[1]] = true
		}
	}
	var out []string
	for path := range seen {
		out = append(out, path)
	}
	slices.Sort(out)
	return out
}

// FuzzForeign demands that nothing panics, and that what is accepted has a sensible size.
func FuzzForeign(f *testing.F) {
	for _, magic := range []string{"KDMV", vhdMagic, "vhdxfile"} {
		f.Add([]byte(magic), 0, uint64(0), 4096)
	}
	for _, format := range []string{"vmdk", "vpc", "vhdx", "vdi"} {
		path := filepath.Join(f.TempDir(), format)
		run(f, "qemu-img", "create", "-q", "-f", format, path, "1M")
		b, err := os.ReadFile(path)
		if err != nil {
			f.Fatal(err)
		}
		if format == "vhdx" {
			b = b[:2<<20+128<<10] // with the metadata
		}
		for _, at := range []int{12, 28, 56, 340, 368, vhdxRegionTableOffset + 16, 2<<20 + 32} {
			f.Add(b, at, ^uint64(0), len(b))
		}
	}
	f.Fuzz(func(t *testing.T, b []byte, at int, v uint64, size int) {
		b = bytes.Clone(b)
		if at >= 0 && at+8 <= len(b) {
			le64(at, v)(b)
		}
		size = min(max(size, 0), len(b))
		for format, how := range foreignFormats {
			virtual, err := how.check(bytes.NewReader(b[:size]), int64(size))
			if err == nil && format != FormatRaw && virtual > 1<<63 {
				t.Errorf("%s of %d bytes", format, virtual)
			}
		}
		if name := detectPacking(b); name != "" {
			_ = isDisk(b)
		}
	})
}
