package imagestore

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// run runs a program on an encrypted volume's file.
func (e *Encrypted) run(t *testing.T, program string, args ...string) string {
	t.Helper()
	c := exec.Command(program, args...)
	done, err := PipePassphrase(c, e.passphrase)
	require.NoError(t, err)
	defer done()
	out, err := c.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %q: %v: %s", program, args, err, out)
	}
	return string(out)
}

// An encrypted volume can be created, filled, enlarged and received like any other, and its file contains no plaintext.
func TestEncryptedVolumes(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "qemu-io")
	s, err := Open(t.TempDir())
	require.NoError(t, err)
	defer s.Close()
	const empty, filled = "vol-0123456789abcdef0", "vol-0123456789abcdef1"
	e, other := s.Encrypted("0123456789abcdef"), s.Encrypted("another")
	for range 2 { // an existing volume is kept
		if _, err := e.Create(t.Context(), empty, "", 1); err != nil {
			t.Fatal(err)
		}
	}
	if gone, err := s.DeleteEmpty(empty); err != nil || !gone {
		t.Errorf("one that was never written to stays: %v", err)
	}
	words := []byte("words that nobody is to read")
	source := filepath.Join(t.TempDir(), "source")
	require.NoError(t, os.WriteFile(source, append(make([]byte, 1<<20), append(words, make([]byte, 1<<20-len(words))...)...), 0o600))
	require.NoError(t, e.Fill(t.Context(), filled, source, 1))
	require.NoError(t, e.Grow(t.Context(), filled, 2))
	if err := other.Grow(t.Context(), filled, 3); err == nil {
		t.Error("it opens with another passphrase")
	}
	v, err := s.Volume(filled)
	if err != nil || v.VirtualSize != 2<<30 {
		t.Fatalf("%+v, %v", v, err)
	}
	content, err := os.ReadFile(v.Path)
	if err != nil || bytes.Contains(content, words) {
		t.Errorf("the words are in the file: %v", err)
	}
	object, image := EncryptedFileOpts(v.Path)
	if out := e.run(t, "qemu-io", "--object", object, "--image-opts", image, "-c", "read -v 1M 32"); !strings.Contains(out, "words.that") {
		t.Errorf("the volume has %s", out)
	}
	if gone, err := s.DeleteEmpty(filled); err != nil || gone {
		t.Errorf("one with content was deleted: %v", err)
	}
}
