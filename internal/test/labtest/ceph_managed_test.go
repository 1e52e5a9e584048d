package labtest

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/lifetime"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// cephLab is a lab in which Mica sets up Ceph on loop devices.
type cephLab struct {
	*labWorld
	objects int // in the bucket
}

func newCephLab(t *testing.T, servers, hosts int) *cephLab {
	need(t)
	testkit.NeedProgram(t, "ceph-mon", "ceph-mgr", "ceph-osd", "ceph-mds", "ceph-fuse", "radosgw", "swtpm")

	return raiseCephLab(t, func(s *lab.Spec) { s.Servers, s.Hosts = servers, hosts })
}

func raiseCephLab(t *testing.T, change func(*lab.Spec)) *cephLab {
	w := &cephLab{labWorld: newLabWorld(t, func(s *lab.Spec) {
		s.HostDiskMiB = 0
		change(s)
	})}
	t.Cleanup(func() {
		if t.Failed() {
			out, err := w.Mica(context.Background(), "s1", "storage", "ceph", "status")
			t.Log(out, err)
			w.logMounts(t)
		}
	})
	return w
}

// logMounts logs the state and the last messages of each host's ceph-fuse, which are not in the lab's logs.
func (w *cephLab) logMounts(t *testing.T) {
	const script = `ps -C ceph-fuse -o pid,stat,etime,wchan; grep ceph-fuse /proc/mounts; tail -c 3000 /run/mica/ceph/fuse-*/messages /var/log/ceph/ceph-client.*.log`
	for _, host := range w.hosts() {
		c, err := w.Command(context.Background(), host, "timeout", "10", "sh", "-c", script)
		if err != nil {
			t.Logf("%s: %v", host, err)
			continue
		}
		out, _ := c.CombinedOutput() // any of the three can be missing
		t.Logf("ceph-fuse of %s:\n%s", host, out)
	}
}

// NewDisk implements lifetime.CephDisks.
func (w *cephLab) NewDisk() string { return testkit.LoopDisk(w.t, 10) }

// HasSetAside implements lifetime.Machines.
func (w *cephLab) HasSetAside(volume string) bool {
	return strings.Contains(w.output(w.t, "h1", "rbd ls mica-volumes"), volume+".before-restore-")
}

func (w *cephLab) output(t *testing.T, node, script string) string {
	t.Helper()
	c, err := w.Command(t.Context(), node, "timeout", "300", "sh", "-ec", script)
	require.NoError(t, err)
	out, err := c.CombinedOutput()
	if err != nil {
		t.Fatalf("%s on %s: %v: %s", script, node, err, out)
	}
	return strings.TrimSpace(string(out))
}

// try runs a command of mica, whose words contain no spaces.
func (w *cephLab) try(t *testing.T, command string) (string, error) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*deadline)
	defer cancel()
	out, err := w.Mica(ctx, "s1", strings.Fields(command)...)
	t.Logf("%s mica %s: %v\n%s", time.Now().Format(time.TimeOnly), command, err, out)
	return out, err
}

func (w *cephLab) run(t *testing.T, command string) string {
	t.Helper()
	out, err := w.try(t, command)
	require.NoError(t, err)
	return out
}

func (w *cephLab) refused(t *testing.T, command, reason string) {
	t.Helper()
	if out, err := w.try(t, command); err == nil || !strings.Contains(out+err.Error(), reason) {
		t.Fatalf("mica %s: want a refusal with %q", command, reason)
	}
}

func (w *cephLab) await(t *testing.T, what string, done func(cephcluster.Status) bool) (s cephcluster.Status) {
	t.Helper()
	seconds := time.Tick(time.Second)
	testkit.Wait(t, 2*deadline, what, func() bool {
		<-seconds
		s = cephcluster.Status{}
		return w.Admin(t.Context(), "GET "+adminapi.PathCeph, nil, &s) == nil && done(s)
	})
	return s
}

// awaitRedundancy waits until any one host may fail.
func (w *cephLab) awaitRedundancy(t *testing.T) {
	t.Helper()
	w.await(t, "Ceph to be redundant", func(s cephcluster.Status) bool {
		return s.Ready && s.Health == "HEALTH_OK" && len(s.Pending)+len(s.Problems) == 0 &&
			!slices.ContainsFunc(s.Members, func(m cephcluster.MemberStatus) bool { return m.Essential || !m.InCeph })
	})
}

// useBucket adds an object, and reads all of them.
func (w *cephLab) useBucket(t *testing.T) {
	t.Helper()
	request := func(method, path, body, want string) {
		seconds := time.Tick(time.Second)
		testkit.Wait(t, deadline, method+" "+path, func() bool {
			status, answer, err := w.S3(t.Context(), method, path, body)
			if err != nil || status >= 500 {
				t.Log(status, answer, err)
				<-seconds
				return false
			} else if status != http.StatusOK || answer != want {
				t.Fatalf("%s %s: %d %s", method, path, status, answer)
			}
			return true
		})
	}
	if w.objects == 0 {
		request(http.MethodPut, "/photos", "<CreateBucketConfiguration><LocationConstraint>"+region+"</LocationConstraint></CreateBucketConfiguration>", "")
		if !strings.Contains(w.run(t, "bucket list"), "ceph-") {
			t.Error("the new bucket is not in Ceph")
		}
	}

	request(http.MethodPut, fmt.Sprint("/photos/", w.objects), fmt.Sprint("photo ", w.objects), "")
	w.objects++
	for n := range w.objects {
		request(http.MethodGet, fmt.Sprint("/photos/", n), "", fmt.Sprint("photo ", n))
	}
}

// TestManagedCephFromSetupToRemoval changes the disks and hosts of a Ceph that has data.
//
//testrun:takes 11m
func TestManagedCephFromSetupToRemoval(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	armed := filepath.Join(t.TempDir(), "failpoint")
	t.Setenv("MICA_FAILPOINT", "@"+armed)
	w := newCephLab(t, 3, 4)
	const add, remove = "storage ceph add --yes ", "storage ceph remove --yes "
	first, second, data := w.NewDisk(), w.NewDisk(), filepath.Join(w.tmp, "data")
	intact := func(t *testing.T) {
		w.output(t, "h2", "rbd export --no-progress mica-volumes/data - | cmp - "+data)
		w.useBucket(t)
	}

	_ = t.Run("refusals", func(t *testing.T) {
		w.output(t, "h1", "mkfs.ext4 -q -L photos "+first+"; mkdir /run/disk; mount "+first+" /run/disk; echo mine > /etc/ceph/ceph.conf")
		w.refused(t, add+"h1 "+second, "does not change an existing Ceph")
		w.output(t, "h1", "grep -x mine /etc/ceph/ceph.conf; rm /etc/ceph/ceph.conf")
		w.refused(t, add+"--erase h1 "+first, "is mounted at /run/disk")
		w.output(t, "h1", "umount /run/disk")
		w.refused(t, add+"h1 "+first, `ext4 with the label "photos"`)
		w.refused(t, "storage ceph add --erase h1 "+first, "no terminal")
		w.run(t, add+"--erase --dry-run h1 "+first)
		w.output(t, "h1", "e2fsck -fn "+first+`; [ -z "$(ls /etc/ceph)" ]`)
	}) && t.Run("setup with crashes", func(t *testing.T) {
		require.NoError(t, os.WriteFile(armed, []byte("ceph.prepared"), 0o600))
		w.run(t, add+"--erase h1 "+first)
		if _, err := os.Stat(armed); err == nil {
			t.Error("the agent has not crashed")
		}
		w.run(t, add+"--wait=false h2 "+w.NewDisk())
		w.run(t, add+"--wait=false h3 "+w.NewDisk())
		for _, step := range []string{"set up an OSD", "create the pools"} {
			w.await(t, step, func(s cephcluster.Status) bool { return s.Ready || strings.Contains(fmt.Sprint(s.Pending), step) })
			require.NoError(t, w.Kill(w.leader(""), "server"))
		}
		w.awaitRedundancy(t)
		w.output(t, "h1", `[ $(ceph osd ls | wc -l) = 3 ]; head -c 48M /dev/urandom > `+data+"; rbd import --no-progress "+data+" mica-volumes/data")
		intact(t)
		w.refused(t, remove+"h1 "+first, "three hosts")
		w.refused(t, remove+"--lost h1 "+first, "not lost")
		w.refused(t, remove+"--all", "the bucket photos")
	}) && t.Run("replace", func(t *testing.T) {
		w.run(t, "storage ceph replace --yes h1 "+first+" "+second)
		w.output(t, "h1", "pid=$(cat /run/mica/ceph/osd-3/pid); rm /var/lib/ceph/osd/ceph-3/block; kill -9 $pid")
		w.await(t, "the disk to fail", func(s cephcluster.Status) bool {
			return s.Member("h1").Disks[0].State == "down" && s.Member("h2").Essential
		})
		if doctor, _ := w.try(t, "doctor"); !strings.Contains(doctor, "1 osds down") || !strings.Contains(w.run(t, "status"), "If h2 dies now") {
			t.Error("doctor or status is silent about the failed disk")
		}
		w.run(t, "storage ceph replace --yes --erase h1 osd.3 "+second) // a new disk often gets the failed disk's name
		w.awaitRedundancy(t)
		intact(t)
	}) && t.Run("drain", func(t *testing.T) {
		if out := w.run(t, "host drain h3 --wait"); !strings.Contains(out, "Ceph can do without h3 now") {
			t.Errorf("the drain printed %q", out)
		}
		w.output(t, "h1", "ceph health detail | grep 'h3 has flags noout'")
		w.run(t, "host drain h2")
		powerOn := w.Begin(lifetime.Power, "h3")
		intact(t)
		w.await(t, "h2 to wait for its turn", func(s cephcluster.Status) bool { return strings.Contains(s.WhyNotStop("h2"), "uncordon h3") })
		powerOn()
		w.run(t, "host uncordon h2")
		w.run(t, "host uncordon h3")
		w.awaitRedundancy(t)
	}) && t.Run("another host takes over", func(t *testing.T) {
		w.run(t, add+"h4 "+w.NewDisk())
		w.refused(t, remove+"h1", "mica host retire h1")
		w.run(t, "host retire h1")
		w.refused(t, "host remove h1", "member of Ceph")
		w.run(t, remove+"h1")
		w.run(t, "host remove h1")
		w.awaitRedundancy(t)
		intact(t)
	}) && t.Run("remove all", func(t *testing.T) {
		w.run(t, "bucket move photos --to "+filepath.Join(w.data("s1"), "buckets"))
		w.run(t, remove+"--all")
		w.useBucket(t)
		for _, h := range w.hosts() {
			if left := w.output(t, h, "find /etc/ceph /var/lib/ceph -type f; grep cephfs /proc/mounts || :; pgrep -a '^(ceph-|rados)' || :"); left != "" {
				t.Errorf("%s still has %s", h, left)
			}

			// A query that the agent began before the monitors stopped, such as `ceph df`, runs until its time limit.
			testkit.Wait(t, deadline, "the agent's queries on "+h+" to end", func() bool {
				left := w.output(t, h, "pgrep -ax ceph && sleep 5 || :")
				if left != "" {
					t.Log(h, left)
				}
				return left == ""
			})
		}
	})
}

// TestLifetimeInCeph moves a cloud with local volumes into Ceph, and goes on there.
//
//testrun:takes 26m
func TestLifetimeInCeph(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	playInCeph(t, "testdata/ceph.txt")
}

//testrun:takes 12m
func TestVolumesAreReplacedInCeph(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	playInCeph(t, "testdata/ceph-replaced.txt")
}

func playInCeph(t *testing.T, script string) {
	w := newCephLab(t, 1, 3)
	w.play(w, func(o *lifetime.Owner) error {
		o.Patience = 2 * deadline
		return o.PlayWhole(readScript(t, script))
	})
}
