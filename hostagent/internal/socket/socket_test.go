package socket

import (
	"net"
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// In a directory owned by QEMU's user, root must change the mode only of its own socket, and not of a file that has
// replaced the socket.
func TestAdmitChangesOurSocketAlone(t *testing.T) {
	dir := t.TempDir()
	socket, file, link := filepath.Join(dir, "socket"), filepath.Join(dir, "file"), filepath.Join(dir, "link")
	l, err := net.Listen("unix", socket)
	require.NoError(t, err)
	defer l.Close()
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	require.NoError(t, os.Symlink(file, link))
	for path, mine := range map[string]bool{socket: true, file: false, link: false, filepath.Join(dir, "none"): false} {
		if err := Admit(path); (err == nil) != mine {
			t.Errorf("%s: %v", filepath.Base(path), err)
		}
	}
	for path, want := range map[string]os.FileMode{socket: 0o666, file: 0o600} {
		info, err := os.Stat(path)
		require.NoError(t, err)
		if got := info.Mode().Perm(); got != want {
			t.Errorf("%s has mode %v, want %v", filepath.Base(path), got, want)
		}
	}
}
