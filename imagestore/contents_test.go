package imagestore

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// This test imports valid disks and files that people import by mistake, each as raw and as qcow2.
func TestOnlyDisksAreImages(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "mke2fs", "sfdisk")
	s, dir := open(t), t.TempDir()
	for name, c := range map[string]struct {
		content string // of the file's start
		size    int64
		make    []string // a program that puts something on the disk
		want    string   // part of the reason, or "" if it is an image
	}{
		"a page":          {content: "<html><title>404 Not Found</title></html>\n", want: `text/html; charset=utf-8: "<html><title>404 Not Found`},
		"a longer page":   {content: "<html>" + strings.Repeat("<p>not here</p>\n", 5000), want: "text/html"},
		"a digest":        {content: strings.Repeat("0123456789abcdef", 4) + "  debian.qcow2\n", want: "text/plain"},
		"a blank disk":    {size: 1 << 20, want: "only zeros"},
		"noise":           {content: strings.Repeat("\x01\x9c\xfe\x12\x00", 4000), want: "01 9c fe 12 00"},
		"a GPT":           {size: 8 << 20, make: []string{"sh", "-c", `echo 'label: gpt' | sfdisk -q "$0"`}},
		"an MBR":          {size: 8 << 20, make: []string{"sh", "-c", `printf 'label: dos\n2048,,L\n' | sfdisk -q "$0"`}},
		"a file system":   {size: 8 << 20, make: []string{"mke2fs", "-q", "-t", "ext4"}},
		"boot code alone": {content: strings.Repeat("\x90", 510) + "\x55\xaa", size: 1 << 20},
	} {
		t.Run(name, func(t *testing.T) {
			raw := filepath.Join(dir, strings.ReplaceAll(name, " ", "-")+".raw")
			require.NoError(t, os.WriteFile(raw, []byte(c.content), 0o600))
			if c.size > 0 {
				require.NoError(t, os.Truncate(raw, c.size))
			}
			if c.make != nil {
				run(t, c.make[0], append(c.make[1:], raw)...)
			}
			packed := raw + ".qcow2"
			run(t, "qemu-img", "convert", "-c", "-f", "raw", "-O", "qcow2", raw, packed)
			for _, file := range []string{raw, packed, packed} { // the last import is a duplicate, if the file was accepted
				info, err := s.ImportFile(t.Context(), file, Options{Bootable: true})
				refused, is := errors.AsType[*RefusedError](err)
				switch {
				case c.want == "" && err != nil:
					t.Errorf("%s: %v", file, err)
				case info.ISO:
					t.Errorf("%s was taken for an ISO", file)
				case c.want != "" && (!is || refused.Rule != "contents" || !strings.Contains(refused.Reason, c.want)):
					t.Errorf("%s: got %v, want a refusal with %s", file, err, c.want)
				}
			}
			if c.want != "" { // copies of images that another server accepted earlier are kept
				if _, err := s.ImportFile(t.Context(), packed, Options{}); err != nil {
					t.Error(err)
				}
				if _, err := s.ImportFile(t.Context(), packed, Options{Bootable: true}); err == nil {
					t.Error("let in because it is there")
				}
				if _, err := s.ImportFile(t.Context(), packed, Options{Bootable: true, AllowBlank: true}); (err == nil) != (name == "a blank disk") {
					t.Errorf("for simulated guests: %v", err)
				}
			}
		})
	}
	if left := leftovers(t, s); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func TestNoRoomIsSaidBeforeReading(t *testing.T) {
	s := open(t)
	read := false
	_, err := s.Import(t.Context(), readerFunc(func([]byte) (int, error) { read = true; return 0, errors.New("read") }), Options{Size: 1 << 60})
	if !errors.Is(err, ErrNoSpace) || read {
		t.Errorf("got %v, read: %v", err, read)
	}
}
