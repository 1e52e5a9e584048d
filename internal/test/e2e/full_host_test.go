package e2e

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// fullHost keeps a number of real guests running, and replaces the oldest again and again.
type fullHost struct {
	*Mica
	image   string
	running chan tenantGuest // the oldest is first
}

type tenantGuest struct {
	owner Keys
	id    string
}

// TestAFullHostLeaksNothing compares a host before and after many accounts' launches, snapshots and terminations. `make soak` sets
// its variables to 100 guests and an hour.
//
//testrun:takes 3m
func TestAFullHostLeaksNothing(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	guests, _ := strconv.Atoi(os.Getenv("MICA_FULL_GUESTS"))
	minutes, _ := strconv.Atoi(os.Getenv("MICA_FULL_MINUTES"))
	guests = max(guests, 4)

	m := real(t, "--pprof", "--cpu-overcommit", "100", "--memory-overcommit", "2")
	h := &fullHost{m, m.ImportTiny(), make(chan tenantGuest, guests)}
	var accounts []Keys
	for n := range min(guests, 30) {
		accounts = append(accounts, m.NewAccount(fmt.Sprint("team", n)).Keys)
	}

	// The first guest starts what Mica starts only once.
	h.launch(t, m.Keys)
	h.retire(t)
	before := m.idleFootprint()
	t.Logf("before: %v", before)

	inThreeWorkers(t, "fill", func(t *testing.T, worker int) {
		for n := worker; n < guests; n += 3 {
			h.launch(t, accounts[n%len(accounts)])
		}
	})
	full := m.footprint()
	t.Logf("with %d guests: %v", guests, full)
	if len(full.objects) < len(before.objects)+2*guests || full.goroutines <= before.goroutines {
		t.Fatal("the comparison does not see the guests")
	}

	end := time.Now().Add(time.Duration(minutes) * time.Minute)
	inThreeWorkers(t, "replace", func(t *testing.T, _ int) {
		n := 0
		for ; time.Now().Before(end); n++ {
			h.launch(t, h.retire(t))
		}
		t.Logf("replaced %d guests", n)
	})
	inThreeWorkers(t, "empty", func(t *testing.T, worker int) {
		for n := worker; n < guests; n += 3 {
			h.retire(t)
		}
	})

	var after footprint
	defer func() {
		t.Logf("after: %v", after)
		if t.Failed() {
			t.Logf("too much: %q\n%s", after.beyond(before), m.debugPage("goroutine?debug=1"))
		}
	}()
	testkit.Wait(t, patience, "the host to return to where it began", func() bool {
		after = m.footprint()
		return len(after.beyond(before)) == 0
	})
}

// inThreeWorkers bounds the boots at one time, because emulated guests that boot together starve each other.
func inThreeWorkers(t *testing.T, name string, work func(t *testing.T, worker int)) {
	var all sync.WaitGroup
	for worker := range 3 {
		all.Go(func() { t.Run(name, func(t *testing.T) { work(t, worker) }) })
	}
	all.Wait()
	if t.Failed() {
		t.FailNow()
	}
}

func (h *fullHost) as(t *testing.T, owner Keys) *Mica {
	user := *h.Mica
	user.t, user.Keys = t, owner
	return &user
}

func (h *fullHost) launch(t *testing.T, owner Keys) {
	user := h.as(t, owner)
	id := member(user.must("RunInstances", "ImageId", h.image, "InstanceType", "custom.1cpu-128mib", "MinCount", "1", "MaxCount", "1"), "instanceId")
	user.WaitConsole(id, "MICA-TINY: ready", patience)
	h.running <- tenantGuest{owner, id}
}

// retire takes a snapshot of the oldest guest, deletes both, and returns the guest's account.
func (h *fullHost) retire(t *testing.T) Keys {
	g := <-h.running
	user := h.as(t, g.owner)
	described := user.must("DescribeInstances", "InstanceId.1", g.id)
	if !strings.Contains(described, "<name>running<") {
		t.Fatalf("a guest has ended: %s", described)
	}

	snapshot := member(user.must("CreateSnapshot", "VolumeId", member(described, "volumeId")), "snapshotId")
	user.until("<status>completed<", "DescribeSnapshots", "SnapshotId.1", snapshot)
	user.must("TerminateInstances", "InstanceId.1", g.id)
	user.until("<name>terminated<", "DescribeInstances", "InstanceId.1", g.id)
	user.must("DeleteSnapshot", "SnapshotId", snapshot)
	return g.owner
}

// footprint is what `mica up` holds.
type footprint struct {
	goroutines, descriptors int
	heapMiB, residentMiB    int
	objects                 []string // links, namespaces, firewall rules, routes, domains, and the files of resources
}

func (f footprint) String() string {
	return fmt.Sprintf("%d goroutines, %d descriptors, %d MiB of heap, %d MiB resident, %d objects",
		f.goroutines, f.descriptors, f.heapMiB, f.residentMiB, len(f.objects))
}

// beyond returns what has grown. The margins are for libvirt's idle connections, the metrics engine, and the rows of terminated
// instances and of usage. Resident memory is not judged, because Go and the page cache return it slowly.
func (f footprint) beyond(before footprint) []string {
	grown := slices.DeleteFunc(slices.Clone(f.objects), func(o string) bool { return slices.Contains(before.objects, o) })
	for name, over := range map[string]bool{
		"goroutines": f.goroutines > before.goroutines+12, "descriptors": f.descriptors > before.descriptors+8, "heap": f.heapMiB > before.heapMiB+16,
	} {
		if over {
			grown = append(grown, name)
		}
	}
	return grown
}

// idleFootprint waits until the host has removed its last VPC.
func (m *Mica) idleFootprint() (f footprint) {
	testkit.Wait(m.t, patience, "an idle host", func() bool {
		f = m.footprint()
		return !strings.Contains(strings.Join(f.objects, "\n"), "vpc-")
	})
	return f
}

func (m *Mica) footprint() footprint {
	number := func(text, label string) int {
		n, err := strconv.Atoi(regexp.MustCompile(label + `\s*(\d+)`).FindStringSubmatch(text)[1])
		require.NoError(m.t, err)
		return n
	}
	proc := fmt.Sprint("/proc/", m.process.Pid())
	descriptors, err := os.ReadDir(proc + "/fd")
	require.NoError(m.t, err)
	status, err := os.ReadFile(proc + "/status")
	require.NoError(m.t, err)

	m.debugPage("heap?gc=1") // pools keep their buffers through one collection
	f := footprint{
		goroutines: number(m.debugPage("goroutine?debug=1"), "total"), descriptors: len(descriptors),
		heapMiB: number(m.debugPage("heap?gc=1&debug=1"), "# HeapAlloc =") >> 20, residentMiB: number(string(status), "VmRSS:") >> 10,
	}

	// Other tests share the host.
	for _, line := range HostObjects(m.t) {
		if strings.Contains(strings.ToLower(line), m.Prefix) {
			f.objects = append(f.objects, line)
		}
	}
	ofResource := regexp.MustCompile(`[a-z]-[0-9a-f]{17}`)
	f.objects = append(f.objects, slices.DeleteFunc(m.onHost(m.Dir), func(file string) bool { return !ofResource.MatchString(file) })...)
	return f
}

func (m *Mica) debugPage(name string) string {
	response, err := http.Get("http://" + m.HTTP + "/debug/pprof/" + name)
	require.NoError(m.t, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	require.NoError(m.t, err)
	return string(text)
}
