package boot

import (
	"errors"
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A kernel without SELinux keeps its labels all the same.
func TestAConsolesFolderIsLabelledForVirtlogd(t *testing.T) {
	testkit.NeedRoot(t)
	dir, err := os.MkdirTemp(".", "label") // not in a tmpfs, which has no such labels
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	if err := labelConsole(dir); errors.Is(err, unix.ENOTSUP) {
		testkit.Skip(t, "needs a file system with security labels")
	} else if err != nil {
		t.Fatal(err)
	}
	got := make([]byte, 100)
	n, err := unix.Lgetxattr(dir, "security.selinux", got)
	if err != nil || strings.TrimRight(string(got[:n]), "\x00") != "system_u:object_r:virt_log_t:s0" {
		t.Errorf("its label is %q: %v", got[:n], err)
	}
}
