package labtest

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// dialShell connects to the guest's shell. User data starts it in the background, so it may not listen yet when the guest
// first answers on port 80.
func (g guest) dialShell() (net.Conn, error) {
	retry := time.Tick(200 * time.Millisecond)
	for end := time.Now().Add(time.Minute); ; <-retry {
		c, err := net.DialTimeout("tcp", g.Address+":2323", 10*time.Second)
		if !errors.Is(err, syscall.ECONNREFUSED) || time.Now().After(end) {
			return c, err
		}
	}
}

// sh runs a command in one of the guests that were launched first, and returns what it printed.
func (g guest) sh(command string) (string, error) {
	c, err := g.dialShell()
	if err != nil {
		return "", err
	}
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(time.Minute))
	if _, err := fmt.Fprintf(c, "{ %s; } 2>&1; exit\n", command); err != nil {
		return "", err
	}
	out, err := io.ReadAll(c)
	return strings.TrimSpace(string(out)), err
}

// volume is a guest's data volume, and the last line that was written to it.
type volume struct {
	c       *cluster
	id      string
	written string
}

// volume creates a volume and attaches it to a guest.
func (c *cluster) volume(t *testing.T, to guest) *volume {
	t.Helper()
	zone := member(c.ask(t, "DescribeInstances", "InstanceId.1", to.ID), "availabilityZone")
	out := c.ask(t, "CreateVolume", "AvailabilityZone", zone, "Size", "1", "ClientToken", t.Name()+to.ID)
	v := &volume{c: c, id: member(out, "volumeId")}
	v.attach(t, to)
	v.write(t, to)
	return v
}

func (v *volume) state(t *testing.T) string {
	t.Helper()
	out := v.c.ask(t, "DescribeVolumes", "VolumeId.1", v.id)
	if set := member(out, "attachmentSet"); set != "" {
		return member(set, "status")
	}
	return member(out, "status")
}

func (v *volume) attach(t *testing.T, to guest) {
	t.Helper()
	testkit.Wait(t, deadline, v.id+" to be free", func() bool { return v.state(t) == "available" })
	v.c.ask(t, "AttachVolume", "VolumeId", v.id, "InstanceId", to.ID, "Device", "/dev/sdf")
	testkit.Wait(t, deadline, v.id+" to be attached", func() bool { return v.state(t) == "attached" })
}

// in returns a guest command in which $d is the volume's disk. A newly attached disk appears only after the guest's
// kernel has probed it.
func (v *volume) in(command string) string {
	serial := strings.ReplaceAll(v.id, "-", "")
	return "for i in $(seq 300); do d=$(cd /sys/class/block && grep -l '^" + serial + "' */serial 2>/dev/null | cut -d/ -f1); [ -b \"/dev/$d\" ] && break; usleep 100000; done; d=/dev/$d; " + command
}

// write leaves a new line at the volume's start and at its end.
func (v *volume) write(t *testing.T, from guest) {
	t.Helper()
	v.written = fmt.Sprintf("%s %d", v.id, time.Now().UnixNano())
	out, err := from.sh(v.in("for at in 0 262143; do echo '" + v.written + "' | dd of=$d bs=4096 seek=$at conv=fsync,notrunc 2>/dev/null || echo failed; done"))
	if err != nil || out != "" {
		t.Fatalf("writing to %s: %q, %v", v.id, out, err)
	}
}

// read fails unless the volume has the last line that was written.
func (v *volume) read(t *testing.T, from guest) {
	t.Helper()
	out, err := from.sh(v.in("for at in 0 262143; do dd if=$d bs=4096 count=1 skip=$at 2>/dev/null | head -n 1; done"))
	if want := v.written + "\n" + v.written; err != nil || out != want {
		t.Errorf("%s has %q, %v; want %q", v.id, out, err, want)
	}
}

// hosts returns the hosts that have a file of the volume.
func (v *volume) hosts() (names []string) {
	files, _ := filepath.Glob(filepath.Join(v.c.Dir, "h*", "data", "volumes", v.id+".qcow2"))
	for _, f := range files {
		names = append(names, strings.Split(strings.TrimPrefix(f, v.c.Dir+"/"), "/")[0])
	}
	return names
}

// changesHands moves the volume from one guest to a guest on the other host, and kills the agents meanwhile.
func (v *volume) changesHands(t *testing.T, from, to guest, point string) {
	if from.Host == to.Host {
		v.c.migrate(t, from.ID, v.c.other(to.Host))
		from = v.c.settled(t, from.ID)
	}
	for _, p := range []string{"", "volume.given", "volume.before.take", "volume.after.take"} {
		t.Run("volume changes hands "+p, func(t *testing.T) {
			v.write(t, from)
			if p != "" {
				require.NoError(t, os.WriteFile(point, []byte(p), 0o600))
			}
			v.c.ask(t, "DetachVolume", "VolumeId", v.id)
			v.attach(t, to)
			if _, err := os.Stat(point); err == nil {
				t.Errorf("no agent ended at %s", p)
			}
			v.read(t, to)
			testkit.Wait(t, deadline, "the volume to be on one host", func() bool { return slices.Equal(v.hosts(), []string{to.Host}) })
		})
		from, to = to, from
	}
}
