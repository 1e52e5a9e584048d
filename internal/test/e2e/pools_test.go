package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// poolCloud has a guest with an encrypted data volume, and the pool "bulk" on its own file system.
type poolCloud struct {
	*Mica
	t                       *testing.T
	host, guest, root, data string
	mount                   string
	questions               int
}

func newPoolCloud(t *testing.T) *poolCloud {
	c := &poolCloud{Mica: real(t), t: t}
	c.mount = c.mountDisk("hdd", "10g")
	c.guest = c.Run("--image-id", c.ImportTiny(), "--instance-type", "t3.nano",
		"--block-device-mappings", "DeviceName=/dev/sdf,Ebs={VolumeSize=1,VolumeType=gp3,Encrypted=true}")
	c.WaitConsole(c.guest, "disk boots=1(?s:.*)MICA-TINY: ready", patience)
	c.data = c.made("Volumes[?Encrypted].VolumeId | [0]", "describe-volumes")
	c.root = c.made("Volumes[?!Encrypted].VolumeId | [0]", "describe-volumes")

	pools, err := c.Admin("/v1/pools")
	require.NoError(t, err)
	_, rest, _ := strings.Cut(string(pools), `"host":"`)
	c.host, _, _ = strings.Cut(rest, `"`)
	c.CLI("storage", "add", c.host, "bulk", c.mount, "--types", "standard, ST1")
	return c
}

func (c *poolCloud) mountDisk(name, size string) string {
	dir := filepath.Join(c.Dir, name)
	require.NoError(c.t, os.Mkdir(dir, 0o755))
	require.NoError(c.t, syscall.Mount("tmpfs", dir, "tmpfs", 0, "mode=755,size="+size))
	c.t.Cleanup(func() { _ = syscall.Unmount(dir, syscall.MNT_DETACH) })
	return dir
}

// ask runs a command in the guest, and returns the value that it gives to y.
func (c *poolCloud) ask(command string) string {
	c.t.Helper()
	c.questions++
	c.console(c.t, c.guest, fmt.Sprintf("x=ans; %s; echo ${x}wer-%d $y.\n", command, c.questions))
	return c.WaitConsole(c.guest, fmt.Sprintf(`answer-%d (.*)\.`, c.questions), patience)[1]
}

// write flushes a text to the data volume, and to a part of the root volume that its file system does not use.
func (c *poolCloud) write(text string) {
	c.t.Helper()
	c.ask("for d in vda vdb; do echo " + text + "|dd of=/dev/$d bs=1M seek=1000 conv=fsync; done; y=ok")
}

func (c *poolCloud) expect(text string) {
	c.t.Helper()
	got := c.ask("echo 3 >/proc/sys/vm/drop_caches; y=$(for d in vda vdb; do dd if=/dev/$d bs=1M skip=1000 count=1|head -n1; done 2>/dev/null)")
	if got != text+" "+text {
		c.t.Fatalf("the disks have %q, want %q twice", got, text)
	}
}

func (c *poolCloud) equal(got, want string) {
	c.t.Helper()
	if got != want {
		c.t.Fatalf("got %q, want %q", got, want)
	}
}

// onlyIn waits until a volume has one disk, and checks that it is below a directory.
func (c *poolCloud) onlyIn(volume, dir string) {
	c.t.Helper()
	var disks []string
	testkit.Wait(c.t, patience, volume+" to have one disk", func() bool {
		out, _ := exec.Command("find", c.Dir, "-type", "f", "-name", volume+".qcow2*").Output()
		disks = strings.Fields(string(out))
		return len(disks) == 1
	})
	if !strings.HasPrefix(disks[0], dir+"/") {
		c.t.Fatalf("the disk is %s, want it in %s", disks[0], dir)
	}
}

func (c *poolCloud) refuses(want string, args ...string) {
	c.t.Helper()
	if out, err := c.tryCLI(args...); err == nil || !strings.Contains(out, want) {
		c.t.Errorf("mica %v: %v, want %q in:\n%s", args, err, want, out)
	}
}

// moveUntil moves the root volume, and returns when Mica was killed at a failpoint.
func (c *poolCloud) moveUntil(point, pool string) {
	c.Stop()
	c.arm(c.t, point)
	out, _ := c.tryCLI("volume", "move", c.root, "--pool", pool, "--wait=false") // its answer may be lost
	c.t.Log(out)
	c.WaitDeath()
}

func TestVolumesMoveBetweenPools(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	c := newPoolCloud(t)
	home := filepath.Join(c.Dir, "data")
	snapshot := func() string {
		id := c.made("SnapshotId", "create-snapshot", "--volume-id", c.data)
		testkit.Wait(t, patience, id, func() bool {
			return c.made("Snapshots[0].State", "describe-snapshots", "--snapshot-ids", id) == "completed"
		})
		return id
	}
	c.write("first")
	snapshot()

	// The guest numbers blocks while its volume grows and moves.
	c.write("second")
	c.ask("dd if=/dev/urandom of=/dev/vdb bs=1M seek=100 count=20 conv=fsync; y=ok")
	c.ask("(n=0; until [ -e /stop ]; do echo $n|dd of=/dev/vdb bs=4k seek=$n conv=fsync 2>/dev/null; n=$((n+1)); done; echo $n >/count) & y=ok")
	c.MustAWS(nil, "ec2", "modify-volume", "--volume-id", c.data, "--volume-type", "standard", "--size", "2")
	testkit.Wait(t, patience, "the modification", func() bool {
		out, _ := c.Call("DescribeVolumesModifications", "VolumeId.1", c.data)
		c.equal(harness.Member(string(out), "statusMessage"), "")
		return harness.Member(string(out), "modificationState") == "completed"
	})
	c.onlyIn(c.data, c.mount)
	const unbroken = "touch /stop; wait; echo 3 >/proc/sys/vm/drop_caches; n=$(cat /count); " +
		"y=$(dd if=/dev/vdb bs=4k count=$n 2>/dev/null|tr -d '\\0'|md5sum); [ $n -gt 1 -a \"$y\" = \"$(seq 0 $((n-1))|md5sum)\" ] && y=same"
	c.equal(c.ask(unbroken), "same")

	// A snapshot after the move has what was written before it, and a new volume of its type goes to the pool.
	zone := c.made("Volumes[0].AvailabilityZone", "describe-volumes")
	copied := c.made("VolumeId", "create-volume", "--availability-zone", zone, "--snapshot-id", snapshot(), "--volume-type", "standard")
	c.MustAWS(nil, "ec2", "attach-volume", "--volume-id", copied, "--instance-id", c.guest, "--device", "/dev/sdg")
	c.equal(c.ask("until [ -e /dev/vdc ]; do sleep 1; done; y=$(dd if=/dev/vdc bs=1M skip=1000 count=1 2>/dev/null|head -n1)"), "second")
	c.onlyIn(copied, c.mount)

	// A pool without room refuses a volume, which stays usable.
	c.CLI("storage", "add", c.host, "small", c.mountDisk("small", "240m"))
	require.NoError(t, os.WriteFile(filepath.Join(c.Dir, "small", "filler"), make([]byte, 220<<20), 0o600))
	c.refuses("the pool small", "volume", "move", c.data, "--pool", "small")
	c.CLI("storage", "remove", c.host, "small")

	// The root volume overlays an image. Mica is killed at each step of its moves, and the guest keeps running.
	places := map[string]string{"bulk": c.mount, "default": home}
	for n, point := range []string{"pool.before.copy", "pool.before.switch", "pool.after.switch", "pool.after.finish"} {
		pool := []string{"bulk", "default"}[n%2]
		c.write(point)
		c.moveUntil(point, pool)
		c.disarm(t)
		c.CLI("volume", "move", c.root, "--pool", pool)
		c.expect(point)
		c.onlyIn(c.root, places[pool])
	}
	c.equal(fmt.Sprint(strings.Count(c.Console(c.guest), "MICA-TINY: init")), "1")

	// QEMU dies too, after it has switched. The guest starts again from the old file.
	c.write("last")
	c.moveUntil("pool.after.switch", "bulk")
	require.NoError(t, exec.Command("pkill", "-9", "-f", "guest="+c.Prefix+"-"+c.guest+",").Run())
	c.disarm(t)
	c.CLI("volume", "move", c.root, "--pool", "bulk")
	c.WaitConsole(c.guest, "disk boots=2(?s:.*)MICA-TINY: ready", patience)
	c.MustAWS(nil, "ec2", "stop-instances", "--instance-ids", c.guest)
	c.WaitState(c.guest, "stopped")
	for _, pool := range []string{"default", "bulk"} {
		c.CLI("volume", "move", c.root, "--pool", pool)
		c.onlyIn(c.root, places[pool])
	}

	// The disk is mounted at another place. Nothing takes the empty mount point for the pool.
	elsewhere := c.mountDisk("elsewhere", "1m")
	require.NoError(t, syscall.Mount(c.mount, elsewhere, "", syscall.MS_BIND, ""))
	t.Cleanup(func() { _ = syscall.Unmount(elsewhere, syscall.MNT_DETACH) })
	require.NoError(t, syscall.Unmount(c.mount, 0))
	testkit.Wait(t, patience, "the volumes to be missing", func() bool {
		out, _ := c.Call("DescribeVolumeStatus", "VolumeId.1", c.root)
		return strings.Contains(string(out), "mount its disk")
	})
	c.refuses("has 3 volumes", "storage", "remove", c.host, "bulk")
	c.refuses("move the pool's directory there first", "storage", "set", c.host, "bulk", "--path", c.mount)
	c.CLI("storage", "set", c.host, "bulk", "--path", elsewhere)
	testkit.Wait(t, patience, "the volumes to return", func() bool {
		out, _ := c.Call("DescribeVolumeStatus")
		return !strings.Contains(string(out), "mount its disk")
	})
	c.MustAWS(nil, "ec2", "start-instances", "--instance-ids", c.guest)
	c.WaitConsole(c.guest, "disk boots=3(?s:.*)MICA-TINY: ready", patience)
	c.expect("last")
	if left, _ := os.ReadDir(c.mount); len(left) > 0 {
		t.Errorf("%s was written to the empty mount point", left[0].Name())
	}
}
