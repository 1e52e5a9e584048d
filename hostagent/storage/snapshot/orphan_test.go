package snapshot

import (
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestAKilledAgentLeavesNoVolumeLocked(t *testing.T) {
	if path := os.Getenv("MICA_TEST_SERVE"); path != "" { // this process is the agent
		if _, _, err := serve(t.Context(), imagestore.Location{Path: path}, "disk", ""); err != nil {
			t.Fatal(err)
		}
		_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
		select {}
	}
	testkit.NeedProgram(t, "qemu-img", "qemu-io", "qemu-nbd")
	dir := t.TempDir()
	path := filepath.Join(dir, "vol-1.qcow2")
	run(t, "qemu-img", "create", "-q", "-f", "qcow2", path, "1M")
	agent := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	agent.Env = append(os.Environ(), "MICA_TEST_SERVE="+path, "TMPDIR="+dir)
	out, err := agent.CombinedOutput()
	if agent.ProcessState.ExitCode() != -1 {
		t.Fatalf("the agent was not killed: %v\n%s", err, out)
	}
	testkit.Wait(t, time.Minute, "the volume to be writable", func() bool {
		return exec.Command("qemu-io", "-f", "qcow2", "-c", "write 0 512", path).Run() == nil
	})
}
