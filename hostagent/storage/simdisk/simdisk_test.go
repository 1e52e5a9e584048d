package simdisk

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func open(t *testing.T, path string) *Disk {
	t.Helper()
	d, err := Open(path)
	require.NoError(t, err)
	t.Cleanup(func() { d.Close() })
	return d
}

// TestTheNextProcessFindsAll checks that the data survives both a clean exit and a kill during a change.
func TestTheNextProcessFindsAll(t *testing.T) {
	path := filepath.Join(t.TempDir(), "host", "disk")
	d := open(t, path)
	if _, err := os.Stat(path); err == nil {
		t.Error("a disk without a change has a file")
	}
	must := func(err error) {
		t.Helper()
		require.NoError(t, err)
	}
	must(d.Write("guests/a", []byte("one")))
	must(d.Write("guests/b", []byte("two")))
	must(d.Write("guests/a", []byte("three")))
	must(d.Write("taps/a", nil))
	must(d.Remove("guests/b", "guests/none"))
	whole, err := os.ReadFile(path)
	must(err)
	must(d.Write("guests/c", []byte("half")))
	all, err := os.ReadFile(path)
	must(err)
	for size := len(whole); size < len(all); size++ {
		must(os.WriteFile(path, all[:size], 0o600))
		next := open(t, path)
		if got := next.Names("guests/"); !reflect.DeepEqual(got, []string{"a"}) {
			t.Fatalf("with %d bytes of the last change: %v", size-len(whole), got)
		}
		was, _ := d.Read("guests/a")
		f, ok := next.Read("guests/a")
		if !ok || string(f.Content) != "three" || !f.Changed.Equal(was.Changed) {
			t.Errorf("%q at %v, %v", f.Content, f.Changed, ok)
		}
		must(next.Write("guests/d", []byte("d")))
		if got := open(t, path).Names(""); !reflect.DeepEqual(got, []string{"guests/a", "guests/d", "taps/a"}) {
			t.Fatalf("after a change that follows half a one: %v", got)
		}
	}
}

// TestTheFileStaysSmall checks that repeatedly replacing files does not grow the backing file without bound.
func TestTheFileStaysSmall(t *testing.T) {
	path := filepath.Join(t.TempDir(), "disk")
	d, content := open(t, path), make([]byte, 64<<10)
	for n := range 100 {
		require.NoError(t, d.Write(fmt.Sprint("guests/", n%3), append(content, byte(n))))
	}
	if info, err := os.Stat(path); err != nil || info.Size() > least+4*3*(64<<10) {
		t.Errorf("%v, %v", info.Size(), err)
	}
	for n := range 3 {
		if f, _ := open(t, path).Read(fmt.Sprint("guests/", (97+n)%3)); len(f.Content) != len(content)+1 || f.Content[len(content)] != byte(97+n) {
			t.Errorf("file %d is not as it was last written", n)
		}
	}
}

// TestHeldChangesAreOneWrite checks that held changes are written together when the first hold is released.
func TestHeldChangesAreOneWrite(t *testing.T) {
	path := filepath.Join(t.TempDir(), "disk")
	d := open(t, path)
	must := func(err error) {
		t.Helper()
		require.NoError(t, err)
	}
	must(d.Write("a", []byte("before")))
	first, second := d.Hold(), d.Hold()
	must(d.Write("a", []byte("one")))
	must(d.Write("b", []byte("two")))
	must(d.Write("a", []byte("three")))
	must(d.Remove("b"))
	if f, _ := d.Read("a"); string(f.Content) != "three" {
		t.Errorf("a is %q for those who hold the disk", f.Content)
	}
	if f, _ := open(t, path).Read("a"); string(f.Content) != "before" {
		t.Errorf("a is %q in the file of a disk that is held", f.Content)
	}
	must(first())
	if f, _ := open(t, path).Read("a"); string(f.Content) != "three" {
		t.Errorf("a is %q when one has let go", f.Content)
	}
	must(d.Write("c", nil))
	must(second())
	if got := open(t, path).Names(""); !reflect.DeepEqual(got, []string{"a", "c"}) {
		t.Errorf("in the end there are %v", got)
	}
}
