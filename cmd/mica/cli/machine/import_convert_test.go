package machine

import (
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestAVMXFileGivesTheUUIDAndTheLock(t *testing.T) {
	dir := t.TempDir()
	file := dir + "/it's web.vmx"
	require.NoError(t, os.WriteFile(file, []byte(`uuid.bios = "56 4d 01 02 03 04 05 06-07 08 09 0a 0b 0c 0d 0e"`), 0o600))

	// This ssh records its arguments, and runs the command here.
	require.NoError(t, os.WriteFile(dir+"/ssh", []byte("#!/bin/sh\necho \"$@\" > \"$0.log\"; for last; do :; done; eval \"$last\""), 0o700))
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))

	for _, from := range []string{file, "ssh://root@esxi1.invalid" + strings.ReplaceAll(file, " ", "%20")} {
		opened, _, err := (&importer{host: &sourceHost{dir: dir}}).openSource(from)
		require.NoError(t, err)
		s := opened.(*v2vSource)
		if id, err := s.uuid(t.Context(), from); id != "564d0102-0304-0506-0708-090a0b0c0d0e" {
			t.Errorf("%s has the UUID %q: %v", from, id, err)
		}

		require.NoError(t, s.stopped(t.Context(), from))
		require.NoError(t, os.Mkdir(file+".lck", 0o700))
		if err := s.stopped(t.Context(), from); !errors.Is(err, errRunning) {
			t.Errorf("%s is locked: %v", from, err)
		}
		require.NoError(t, os.Remove(file+".lck"))
	}
	if log, _ := os.ReadFile(dir + "/ssh.log"); !strings.Contains(string(log), "-l root -- esxi1.invalid") {
		t.Errorf("ssh ran with %q", log)
	}
}
