package labtest

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// outageLease is the hosts' lease. The slow guest takes longer than that to shut down.
const outageLease = 20 * time.Second

// User data, for a guest that is slow to shut down and for a guest that never does. The slow guest's last write shows that
// it was not killed.
const (
	deafGuest = shell + "kill $(cat /run/power_button.pid)\n"
	slowGuest = deafGuest + `button=$(grep -l 'Power Button' /sys/class/input/event*/device/name | head -1 | cut -d/ -f5)
{ head -c 24 /dev/input/$button >/dev/null; echo SLOW: begun; sleep 25; cp /disk/flushed /disk/last; umount /disk; sync; poweroff -f; } &
`
)

// outage is a lab whose nodes lose power when they run their poweroff-command.
type outage struct {
	*cluster
	switches string // a node creates the file with its name here
	written  string // the last text that each guest has flushed
}

// powerOffCommand records the node's QEMU and Ceph processes, none of which should be left.
func (o *outage) powerOffCommand(node string) string {
	return fmt.Sprintf("pgrep -l '^(qemu-system|ceph-|radosgw)' > %s.new; mv %[1]s.new %[1]s", filepath.Join(o.switches, node))
}

func (o *outage) connect(s *lab.Spec) {
	s.NodeFlags = map[string][]string{}
	for _, n := range s.Nodes() {
		s.NodeFlags[n.Name] = []string{"--poweroff-command", o.powerOffCommand(n.Name)}
	}
}

// launch starts a guest that would be terminated if Mica thought that it had turned itself off.
func (o *outage) launch(t *testing.T, userData, startOrder string) guest {
	args := []string{
		"ImageId", o.ami, "InstanceType", smallest, "MinCount", "1", "MaxCount", "1", "ClientToken", rand.Text(),
		"InstanceInitiatedShutdownBehavior", "terminate", "UserData", base64.StdEncoding.EncodeToString([]byte(userData)),
	}
	if startOrder != "" {
		args = append(args, "TagSpecification.1.ResourceType", "instance",
			"TagSpecification.1.Tag.1.Key", model.TagStartOrder, "TagSpecification.1.Tag.1.Value", startOrder)
	}

	g := o.settled(t, ids(o.ask(t, "RunInstances", args...))[0])
	o.Guests = append(o.Guests, g)
	return g
}

// write has each guest flush a new text. The tiny guest needs two syncs; see its init.
func (o *outage) write(t *testing.T) {
	o.written = rand.Text()
	for _, g := range o.Guests {
		out, err := g.sh("echo " + o.written + " > /disk/flushed; sync; sync")
		if err != nil || out != "" {
			t.Fatalf("%s cannot write: %v %s", g.ID, err, out)
		}
	}
}

func (o *outage) wantWritten(t *testing.T, g guest, file string) {
	t.Helper()
	if out, err := g.sh("cat " + file); out != o.written {
		t.Errorf("%s of %s has %q (%v), want %q", file, g.ID, out, err, o.written)
	}
}

// shutDown runs the command on some nodes at once, and returns a function that waits for their outputs.
func (o *outage) shutDown(t *testing.T, nodes []string, flags ...string) (wait func() string) {
	outputs := make([]string, len(nodes))
	var all sync.WaitGroup
	for n, node := range nodes {
		c, err := o.Command(t.Context(), node, append([]string{o.Spec.Binary, "cluster", "shutdown", "--yes"}, flags...)...)
		require.NoError(t, err)
		c.Env = append(os.Environ(), "MICA_DATA_DIR="+filepath.Join(o.Dir, node, "data"), "MICA_POWEROFF_COMMAND="+o.powerOffCommand(node))

		all.Go(func() {
			out, err := c.CombinedOutput() // it fails if its node loses power first
			outputs[n] = fmt.Sprintf("on %s: %v\n%s", node, err, out)
		})
	}

	return func() string {
		all.Wait()
		text := strings.Join(outputs, "")
		t.Log(text)
		return text
	}
}

// awaitOff cuts each node's power when the node asks for it.
func (o *outage) awaitOff(t *testing.T, nodes ...string) {
	began, on := time.Now(), slices.Clone(nodes)
	testkit.Wait(t, deadline, fmt.Sprint(nodes, " to turn off"), func() bool {
		on = slices.DeleteFunc(on, func(node string) bool {
			file := filepath.Join(o.switches, node)
			left, err := os.ReadFile(file)
			if err != nil {
				return false
			}

			t.Logf("%s turns off after %v", node, time.Since(began).Round(time.Second))
			if len(left) > 0 {
				t.Errorf("%s turns off while it runs %q", node, left)
			}
			require.NoError(t, os.Remove(file))
			require.NoError(t, o.PowerOff(t.Context(), node))
			return true
		})
		return len(on) == 0
	})
}

func (o *outage) powerOn(t *testing.T, nodes ...string) {
	for _, node := range nodes {
		require.NoError(t, o.PowerOn(t.Context(), node))
	}
}

// awaitOnS1 repeats a command until its output is as wanted.
func (o *outage) awaitOnS1(t *testing.T, command string, wanted func(out string) bool) {
	seconds := time.Tick(time.Second)
	testkit.Wait(t, deadline, command, func() bool {
		<-seconds
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		out, err := o.Mica(ctx, "s1", strings.Fields(command)...)
		return err == nil && wanted(out)
	})
}

// awaitJob waits until the newest job is as wanted.
func (o *outage) awaitJob(t *testing.T, wanted func(maintenance.Job) bool) {
	var all []maintenance.Job
	o.awaitOnS1(t, "cluster job list --json", func(out string) bool {
		all = nil
		return json.Unmarshal([]byte(out), &all) == nil && wanted(all[0])
	})
	t.Logf("%+v", all[0])
}

// awaitReturn checks that the job ends, and that each guest runs again on its host with its address and its data.
func (o *outage) awaitReturn(t *testing.T) {
	o.awaitJob(t, func(j maintenance.Job) bool { return j.State == model.JobSucceeded })
	for n, was := range o.Guests {
		o.Guests[n] = o.settled(t, was.ID)
		if now := o.Guests[n]; now.Host != was.Host || now.Address != was.Address || now.Pid == was.Pid {
			t.Errorf("the guest was %+v, and is %+v", was, now)
		}
		o.wantWritten(t, o.Guests[n], "/disk/flushed")
	}
	if again, _ := filepath.Glob(filepath.Join(o.switches, "*")); len(again) > 0 {
		t.Errorf("machines were turned off again: %q", again)
	}
}

// awaitGuarded waits until each guardian would kill its host's guests.
func (o *outage) awaitGuarded(t *testing.T) {
	testkit.Wait(t, deadline, "the guests to be guarded", func() bool {
		return !slices.ContainsFunc(o.Guests, func(g guest) bool {
			marks, _ := filepath.Glob(o.guardianFile(g.Host, "guests/"+g.ID+"*"))
			return len(marks) == 0
		})
	})
}

// TestClusterShutdown turns three hosts with shared storage off and on. Each guest would fail over if its host were missed.
//
//testrun:covers controlplane/maintenance internal/upkeep hostagent/guest/stopall
//testrun:takes 7m
func TestClusterShutdown(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	need(t)
	o := &outage{cluster: new(cluster), switches: t.TempDir()}
	t.Cleanup(func() { require.NoError(t, o.end()) })
	o.logsOf(t)
	require.NoError(t, o.raiseEmpty(t, 3, outageLease, o.connect))

	ami, err := o.Mica(t.Context(), "s1", "image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1")
	require.NoError(t, err)
	o.ami = strings.TrimSpace(ami)
	o.ask(t, "AuthorizeSecurityGroupIngress", "GroupName", "default", "IpProtocol", "-1", "CidrIp", "0.0.0.0/0")

	// Without the tags, the oldest instance would start first.
	last, deaf, slow := o.launch(t, shell, ""), o.launch(t, deafGuest, "20"), o.launch(t, slowGuest, "10")
	hosts := slices.Sorted(maps.Keys(map[string]bool{last.Host: true, deaf.Host: true, slow.Host: true}))
	if len(hosts) != 3 {
		t.Fatalf("the guests share a host: %+v", o.Guests)
	}
	all := slices.Concat(hosts, o.servers())
	o.onceAtMost(t, slices.Clone(o.Guests))

	_ = t.Run("the hosts return one by one", func(t *testing.T) {
		o.write(t)
		o.awaitGuarded(t)
		output := o.shutDown(t, []string{"s2"}, "--within", "1m")
		o.awaitOff(t, all...)
		if out := output(); !strings.Contains(out, "killed at the time limit: "+deaf.ID+"\n") || !strings.Contains(out, "are turning off") {
			t.Error("the command has not followed the shutdown")
		}

		// The host of the first instance stays off until the servers could have recovered that instance twice over.
		o.powerOn(t, append(o.servers(), last.Host, deaf.Host)...)
		o.awaitJob(t, func(j maintenance.Job) bool { return strings.HasSuffix(j.Progress, "waiting for "+slow.Host) })
		<-time.After(2 * outageLease)
		for _, g := range o.Guests {
			if on := o.processes(t, g.ID); len(on) > 0 {
				t.Errorf("%s runs on %v before the first instance's host has returned", g.ID, on)
			}
		}

		o.powerOn(t, slow.Host)
		o.wantStartOrder(t, slow, deaf, last)
		o.awaitReturn(t)
		o.wantWritten(t, slow, "/disk/last")
	}) && t.Run("the quorum is lost halfway", func(t *testing.T) {
		o.write(t)
		o.awaitGuarded(t)
		output := o.shutDown(t, all, "--within", "1m", "--or-this-machine")
		testkit.Wait(t, deadline, "the guests to shut down", func() bool { return len(o.processes(t, last.ID)) == 0 })
		require.NoError(t, o.PowerOff(t.Context(), "s2"))
		require.NoError(t, o.PowerOff(t.Context(), "s3"))
		o.awaitOff(t, append(hosts, "s1")...)
		if strings.Contains(output(), "only this machine") {
			t.Error("a machine has not taken part in the cloud's shutdown")
		}

		o.powerOn(t, all...)
		o.wantStartOrder(t, slow, deaf, last)
		o.awaitReturn(t)
		o.wantWritten(t, slow, "/disk/last")
	}) && t.Run("there is no quorum", func(t *testing.T) {
		o.write(t)
		require.NoError(t, o.PowerOff(t.Context(), "s2"))
		require.NoError(t, o.PowerOff(t.Context(), "s3"))
		output := o.shutDown(t, append(hosts, "s1"), "--within", "30s", "--or-this-machine")
		o.awaitOff(t, append(hosts, "s1")...)
		if strings.Count(output(), "Turning off only this machine") != 4 {
			t.Error("a machine has not said that it turns off by itself")
		}

		// No job has released the guests, so they may return on any host.
		o.powerOn(t, all...)
		for _, g := range o.Guests {
			o.wantWritten(t, o.settled(t, g.ID), "/disk/flushed")
		}
	})
}

// wantStartOrder waits until guests run, and checks that no guest runs before those that precede it.
func (o *outage) wantStartOrder(t *testing.T, guests ...guest) {
	testkit.Wait(t, deadline, "the guests to start", func() bool {
		// The later guests are looked at first, so that the earlier guests cannot have been missed.
		later, running := "", 0
		for _, g := range slices.Backward(guests) {
			if len(o.processes(t, g.ID)) > 0 {
				later = g.ID
				running++
			} else if later != "" {
				t.Fatalf("%s runs before %s", later, g.ID)
			}
		}
		return running == len(guests)
	})
}

// TestClusterShutdownWithCeph stops a Ceph that Mica manages, on hosts that are also the servers.
//
//testrun:covers hostagent/storage/cephnode
//testrun:takes 6m
func TestClusterShutdownWithCeph(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	need(t)
	testkit.NeedProgram(t, "ceph-mon", "ceph-mgr", "ceph-osd", "ceph-mds", "ceph-fuse", "radosgw", "swtpm")
	o := &outage{switches: t.TempDir()}
	w := raiseCephLab(t, func(s *lab.Spec) {
		s.Servers, s.Hosts, s.Witness = 1, 3, true
		o.connect(s)
	})
	o.cluster = w.cluster
	o.ami = w.images[false]

	for _, h := range w.hosts() {
		w.run(t, "storage ceph add --yes --wait=false "+h+" "+w.NewDisk())
	}
	w.await(t, "Ceph to be set up", func(s cephcluster.Status) bool { return s.Ready })
	w.awaitRedundancy(t)
	o.launch(t, shell, "")
	o.write(t)
	w.useBucket(t)

	all := append(w.hosts(), "s1")
	output := o.shutDown(t, []string{"h1"}, "--within", "3m")
	o.awaitOff(t, all...)
	output()

	o.powerOn(t, all...)
	o.awaitReturn(t)
	w.useBucket(t)
	w.awaitRedundancy(t)
}
