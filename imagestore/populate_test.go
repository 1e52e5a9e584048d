package imagestore

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A volume backed by a block server, encrypted or not, is usable at once, and needs no server after it is fully
// populated.
func TestBackedVolumes(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "qemu-io", "qemu-nbd")
	s, dir := open(t), t.TempDir()
	disk, socket := filepath.Join(dir, "disk"), filepath.Join(dir, "socket")
	run(t, "qemu-img", "create", "-q", "-f", "raw", disk, "64M")
	run(t, "qemu-io", "-f", "raw", "-c", "write -P 7 1M 1M", disk)
	server := exec.Command("qemu-nbd", "--read-only", "--persistent", "--shared=8", "-f", "raw", "-x", "snap", "-k", socket, disk)
	require.NoError(t, server.Start())
	end := func() { _ = server.Process.Kill(); _ = server.Wait() }
	t.Cleanup(end)
	testkit.Wait(t, time.Minute, "qemu-nbd", func() bool { _, err := os.Stat(socket); return err == nil })
	const plain, secret = "vol-00000000000000001", "vol-00000000000000002"
	url, sealed := "nbd+unix:///snap?socket="+socket, s.Encrypted("passphrase")
	require.NoError(t, errors.Join(s.CreateBacked(t.Context(), plain, url, 1), sealed.CreateBacked(t.Context(), secret, url, 1)))
	for _, id := range []string{plain, secret} {
		v, err := s.Volume(id)
		if err != nil || v.Source != url || v.VirtualSize != 1<<30 || v.Image != "" {
			t.Fatalf("%+v, %v", v, err)
		}
	}
	path := filepath.Join(s.volumeDir(), plain+extension)
	run(t, "qemu-io", "-f", "qcow2", "-c", "read -P 7 1M 1M", "-c", "write -P 8 1M 4k", "-c", "read -P 0 512M 1M", path)
	require.NoError(t, errors.Join(s.Complete(t.Context(), plain), sealed.Complete(t.Context(), secret), s.Complete(t.Context(), plain)))
	end()
	for _, id := range []string{plain, secret} {
		if v, err := s.Volume(id); err != nil || v.Source != "" {
			t.Errorf("%+v, %v", v, err)
		}
	}
	run(t, "qemu-io", "-f", "qcow2", "-c", "read -P 8 1M 4k", "-c", "read -P 7 1028k 1020k", "-c", "read -P 0 2M 1M", path)
}

func TestLUKSHeaderIsTriedAgain(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img")
	s := open(t)
	s.qemu = filepath.Join(t.TempDir(), "qemu-img")
	const failsOnce = `#!/bin/sh
mkdir "$0.ran" || exec qemu-img "$@"
echo "qemu-img: Unable to get accurate CPU usage"
exit 1
`
	require.NoError(t, os.WriteFile(s.qemu, []byte(failsOnce), 0o700))
	if _, err := s.Encrypted("passphrase").Create(t.Context(), "vol-00000000000000001", "", 1); err != nil {
		t.Fatal(err)
	}
}
