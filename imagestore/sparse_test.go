package imagestore

import (
	"bytes"
	"os"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestLargeVariablesAreSparse(t *testing.T) {
	const volume = "vol-0123456789abcdef0"
	s := open(t)
	flash := make([]byte, 64<<20)
	copy(flash[100:], "variables")
	copy(flash[9<<20-3:], "across two blocks")
	require.NoError(t, s.RestoreFirmware(volume, map[string][]byte{FileVariables: flash}))
	path, _, err := s.VariablesFile(volume)
	require.NoError(t, err)
	if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, flash) {
		t.Errorf("read back %d bytes that differ: %v", len(got), err)
	}
	var stat syscall.Stat_t
	if err := syscall.Stat(path, &stat); err != nil || stat.Blocks*512 > 8<<20 {
		t.Errorf("the file takes %d bytes: %v", stat.Blocks*512, err)
	}
}
