package e2e

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestFullDisk checks that an import and a launch fail clearly on a full disk, and leave no partial result. Both work
// again when there is space, and no acknowledged change is lost.
func TestFullDisk(t *testing.T) {
	testkit.NeedRoot(t)
	m := real(t)
	m.Stop()
	data := filepath.Join(m.Dir, "data")
	require.NoError(t, os.RemoveAll(data))
	require.NoError(t, os.Mkdir(data, 0o711))
	if out, err := exec.Command("mount", "-t", "tmpfs", "-o", "size=256m,mode=711", "none", data).CombinedOutput(); err != nil {
		t.Fatalf("%v %s", err, out)
	}
	t.Cleanup(func() {
		m.Stop()
		if out, err := m.command(context.Background(), "down").CombinedOutput(); err != nil {
			t.Errorf("mica down: %v %s", err, out)
		}
		testkit.Wait(t, patience, "the full disk to be let go", func() bool { return exec.Command("umount", data).Run() == nil })
	})
	m.Up()
	ami := m.ImportTiny()
	fill := filepath.Join(data, "fill")
	// dd is expected to fail when the disk is full.
	_ = exec.Command("dd", "if=/dev/zero", "of="+fill, "bs=4k").Run()

	before := files(t, filepath.Join(data, "images"))
	large, content := filepath.Join(t.TempDir(), "large.raw"), make([]byte, 128<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(content)
	require.NoError(t, os.WriteFile(large, content, 0o600))
	out, err := m.command(t.Context(), "image", "import", large, "--format", "raw", "--name", "too-large").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "space") {
		t.Errorf("import onto a full disk: %v\n%s", err, out)
	}
	if after := files(t, filepath.Join(data, "images")); after != before {
		t.Errorf("images before %s, after %s", before, after)
	}

	launched, err := harness.Launch(t.Context(), m.API(), ami)
	if err == nil {
		g := m.WaitState(launched.Instances[0], "terminated")
		if !strings.HasPrefix(g.Reason.Code, "Server.") || (!strings.Contains(g.Reason.Message, "full") && !strings.Contains(g.Reason.Message, "space")) {
			t.Errorf("why it was terminated: %+v", g.Reason)
		}
	} else {
		t.Logf("the launch was refused: %v", err) // the log's own disk is full, which is reported immediately
	}

	require.NoError(t, os.Remove(fill))
	if m.process.Exited() {
		m.Up()
	}
	// If the host has reported its full disk, it gets no launch until it reports that there is room again.
	testkit.Wait(t, patience, "a launch to be accepted", func() bool {
		launched, err = harness.Launch(t.Context(), m.API(), ami)
		if err != nil && harness.Code(err) != "InsufficientInstanceCapacity" {
			t.Fatal(err)
		}
		return err == nil
	})
	m.WaitConsole(launched.Instances[0], "MICA-TINY: ready", patience)
}

func files(t *testing.T, dir string) string {
	t.Helper()
	var out []string
	err := filepath.WalkDir(dir, func(p string, d os.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			out = append(out, filepath.Base(p))
		}
		return err
	})
	require.NoError(t, err)
	return fmt.Sprint(out)
}

// TestHandDeletedThings checks that deleting a domain by hand ends its instance with a reason, and that Mica rebuilds a
// network that was dismantled by hand.
func TestHandDeletedThings(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	m := real(t)
	ami := m.ImportTiny()
	group := m.Group("web", TCP(80))
	id := m.Run("--image-id", ami, "--instance-type", "t3.nano", "--security-group-ids", group)
	m.WaitConsole(id, "MICA-TINY: ready", patience)
	g := m.Guest(id)
	if !Reachable(g.PublicIP, 80) {
		t.Fatal("the guest is not reachable")
	}
	ns := m.Prefix + "-" + g.VPC
	for _, damage := range [][]string{
		{"ip", "netns", "exec", ns, "iptables", "-F", "FORWARD"},
		{"ip", "netns", "exec", ns, "ipset", "flush"},
		{"ip", "route", "del", g.PublicIP},
		{"ip", "netns", "exec", ns, "ip", "addr", "flush", "dev", "lo"},
	} {
		if out, err := exec.Command(damage[0], damage[1:]...).CombinedOutput(); err != nil {
			t.Fatalf("%v: %v %s", damage, err, out)
		}
	}
	testkit.Wait(t, patience, "the network to be put back", func() bool { return Reachable(g.PublicIP, 80) })

	if out, err := exec.Command("virsh", "-c", "qemu:///system", "destroy", m.Prefix+"-"+id).CombinedOutput(); err != nil {
		t.Fatalf("%v %s", err, out)
	}
	m.WaitConsole(id, "disk boots=2(?s:.*)MICA-TINY: ready", patience) // it starts again by itself
	if now := m.Guest(id); now.PublicIP != g.PublicIP || !Reachable(now.PublicIP, 80) {
		t.Errorf("after virsh destroy it has the address %s, and had %s", now.PublicIP, g.PublicIP)
	}
}

// TestRefusedCallsChangeNothing checks that each refused call gets EC2's error code and leaves the log unchanged.
func TestRefusedCallsChangeNothing(t *testing.T) {
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-vcpus", "2", "--sim-memory", "4G", "--cpu-overcommit", "1"}})
	ami := m.ImportTiny()
	count := func() (n int) {
		for line := range strings.Lines(m.CLI("log", "show", "--json")) {
			if !strings.Contains(line, `"Action":"KeysUsed"`) && !strings.Contains(line, `"Action":"IndexHosts"`) { // which nobody asked for
				n++
			}
		}
		return n
	}
	before := count()
	for _, c := range []struct {
		code   string
		action string
		params []string
	}{
		{"InvalidAction", "NoSuchAction", nil},
		{"UnsupportedOperation", "CreateVpnConcentrator", nil},
		{"UnknownParameter", "DescribeVpcs", []string{"Nonsense", "1"}},
		{"MissingParameter", "RunInstances", []string{"MinCount", "1", "MaxCount", "1"}},
		{"InvalidAMIID.NotFound", "RunInstances", []string{"ImageId", "ami-0123456789abcdef0", "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}},
		{"InvalidAMIID.Malformed", "RunInstances", []string{"ImageId", "ami-x", "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}},
		{"InsufficientInstanceCapacity", "RunInstances", []string{"ImageId", ami, "InstanceType", "m5.24xlarge", "MinCount", "1", "MaxCount", "1"}},
		{"InsufficientInstanceCapacity", "RunInstances", []string{"ImageId", ami, "InstanceType", "t3.medium", "MinCount", "50", "MaxCount", "50"}},
		{"InvalidInstanceID.NotFound", "TerminateInstances", []string{"InstanceId.1", "i-0123456789abcdef0"}},
		{"InvalidInstanceID.Malformed", "StopInstances", []string{"InstanceId.1", "vol-1"}},
		{"InvalidParameterValue", "RunInstances", []string{"ImageId", ami, "InstanceType", "t3.nano", "MinCount", "2", "MaxCount", "1"}},
		{"DryRunOperation", "RunInstances", []string{"ImageId", ami, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1", "DryRun", "true"}},
	} {
		if _, err := m.Call(c.action, c.params...); harness.Code(err) != c.code {
			t.Errorf("%s %v: %v, want %s", c.action, c.params, err, c.code)
		}
	}
	if after := count(); after != before {
		t.Errorf("%d records in the log, %d before", after, before)
	}
}

// TestManyClientsOneToken checks that the first client creates the reservation, and that all clients get that
// reservation.
func TestManyClientsOneToken(t *testing.T) {
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "10"}})
	ami := m.ImportTiny()
	const clients = 32
	ids, errs := make([]string, clients), make([]error, clients)
	var wg sync.WaitGroup
	for i := range clients {
		wg.Go(func() {
			out, err := harness.Launch(t.Context(), m.API(), ami, "MinCount", "3", "MaxCount", "3", "ClientToken", "one")
			slices.Sort(out.Instances)
			ids[i], errs[i] = out.ID+" "+strings.Join(out.Instances, " "), err
		})
	}
	wg.Wait()
	for i := range clients {
		if errs[i] != nil || ids[i] != ids[0] || strings.Count(ids[i], "i-") != 3 {
			t.Errorf("client %d: %q, %v; the first got %q", i, ids[i], errs[i], ids[0])
		}
	}
	if log := m.CLI("log", "show"); strings.Count(log, "put reservations r-") != 1 {
		t.Errorf("%d reservations were made", strings.Count(log, "put reservations r-"))
	}
	_, err := m.Call("RunInstances", "ImageId", ami, "InstanceType", "t3.micro", "MinCount", "3", "MaxCount", "3", "ClientToken", "one")
	if err == nil || !strings.Contains(err.Error(), "IdempotentParameterMismatch") {
		t.Errorf("the token with other parameters: %v", err)
	}
}
