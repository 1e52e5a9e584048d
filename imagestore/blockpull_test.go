package imagestore

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// pulls has QEMU stream a volume from a block server's socket, as it does under a running guest, and kills QEMU as soon
// as it is done.
func pulls(t *testing.T, path, socket string) {
	t.Helper()
	monitor := filepath.Join(t.TempDir(), "monitor")
	daemon := exec.Command("qemu-storage-daemon", "--chardev", "socket,server=on,wait=off,id=monitor,path="+monitor, "--monitor", "chardev=monitor",
		"--blockdev", "driver=raw,node-name=source,read-only=on,file.driver=nbd,file.export=snap,file.server.type=unix,file.server.path="+socket,
		"--blockdev", "driver=qcow2,node-name=volume,backing=source,file.driver=file,file.filename="+path)
	daemon.Stderr = os.Stderr
	require.NoError(t, daemon.Start())
	defer func() { _ = daemon.Process.Kill(); _ = daemon.Wait() }()
	var c net.Conn
	testkit.Wait(t, time.Minute, "QEMU to listen", func() (ok bool) {
		var err error
		c, err = net.Dial("unix", monitor)
		return err == nil
	})
	defer c.Close()
	in := bufio.NewScanner(c)
	in.Scan()
	ask := func(command string) (answer string) {
		t.Helper()
		_, _ = fmt.Fprintln(c, command)
		for in.Scan() {
			var said struct {
				Event         string
				Return, Error json.RawMessage
			}
			if err := json.Unmarshal(in.Bytes(), &said); err != nil || said.Error != nil {
				t.Fatalf("%s: %s, %v", command, in.Text(), err)
			}
			if said.Event == "" {
				return string(said.Return)
			}
		}
		t.Fatal("QEMU ended")
		return ""
	}
	ask(`{"execute": "qmp_capabilities"}`)
	ask(`{"execute": "block-stream", "arguments": {"device": "volume", "job-id": "pull"}}`)
	testkit.Wait(t, time.Minute, "all to be here", func() bool { return ask(`{"execute": "query-jobs"}`) == "[]" })
}

// No data is lost if QEMU is killed right after streaming a volume, although QEMU drops the backing file before it has
// flushed its metadata.
func TestKilledAfterAllWasBroughtOver(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "qemu-io", "qemu-nbd", "qemu-storage-daemon")
	s, dir := open(t), t.TempDir()
	disk, socket := filepath.Join(dir, "disk"), filepath.Join(dir, "socket")
	run(t, "qemu-img", "create", "-q", "-f", "raw", disk, "1G")
	run(t, "qemu-io", "-f", "raw", "-c", "write -P 7 0 4k", "-c", "write -P 8 1048572k 4k", disk)
	server := exec.Command("qemu-nbd", "--read-only", "--persistent", "--shared=8", "-f", "raw", "-x", "snap", "-k", socket, disk)
	require.NoError(t, server.Start())
	end := func() { _ = server.Process.Kill(); _ = server.Wait() }
	t.Cleanup(end)
	testkit.Wait(t, time.Minute, "qemu-nbd", func() bool { _, err := os.Stat(socket); return err == nil })
	const id = "vol-00000000000000001"
	require.NoError(t, s.CreateBacked(t.Context(), id, "nbd+unix:///snap?socket="+socket, 2))
	if err := s.SyncAndForgetSource(id); err == nil {
		t.Error("it lacks all, and is settled")
	}
	require.NoError(t, s.RecordSource(id))
	path := filepath.Join(s.volumeDir(), id+extension)
	run(t, "qemu-io", "-f", "qcow2", "-c", "write -P 9 512M 4k", path) // by its guest
	pulls(t, path, socket)
	if v, err := s.Volume(id); err != nil || v.Source == "" || !v.SourceDetached {
		t.Fatalf("%+v, %v", v, err)
	}
	require.NoError(t, s.ReattachSource(t.Context(), id))
	if v, err := s.Volume(id); err != nil || v.Source == "" || v.SourceDetached {
		t.Fatalf("%+v, %v", v, err)
	}
	whole := []string{"-f", "qcow2", "-c", "read -P 7 0 4k", "-c", "read -P 9 512M 4k", "-c", "read -P 8 1048572k 4k", "-c", "read -P 0 1G 1G", path}
	run(t, "qemu-io", whole...)
	pulls(t, path, socket)
	require.NoError(t, s.Complete(t.Context(), id))
	end()
	if v, err := s.Volume(id); err != nil || v.Source != "" || v.SourceDetached {
		t.Errorf("%+v, %v", v, err)
	}
	run(t, "qemu-io", whole...)
}
