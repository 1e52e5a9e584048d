package agent

import (
	"log/slog"
	"net/netip"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/network/hostnet"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// networkItems returns the items that a guest of bootItem needs besides its boot.
func networkItems() []*agentpb.Item {
	return []*agentpb.Item{
		{Key: "vpc/vpc-1", Value: &agentpb.Item_Vpc{Vpc: &agentpb.VPC{Id: "vpc-1", Cidrs: []string{"10.0.0.0/16"}, Subnets: []*agentpb.Subnet{{Id: "subnet-1", Cidr: "10.0.0.0/24"}}}}},
		{Key: "group/sg-1", Value: &agentpb.Item_Group{Group: &agentpb.Group{Id: "sg-1", VpcId: "vpc-1", Members: []string{"10.0.0.5"}, Rules: []*agentpb.Rule{{Id: "sgr-1", Protocol: -1, Group: "sg-2"}}}}},
		{Key: "group/sg-2", Value: &agentpb.Item_Group{Group: &agentpb.Group{Id: "sg-2", VpcId: "vpc-1"}}},
		{Key: "remote/eni-2", Value: &agentpb.Item_Remote{Remote: &agentpb.Remote{Id: "eni-2", VpcId: "vpc-1", SubnetId: "subnet-1", Mac: "02:00:00:00:00:02", PrivateIp: "10.0.0.6", Host: "192.168.7.2"}}},
	}
}

func inGroup() *agentpb.Item {
	b := bootItem(1, agentpb.Boot_WANT_RUNNING)
	b.GetBoot().Interfaces[0].Groups = []string{"sg-1"}
	return b
}

// assigned loads what an agent of this world has saved.
func (w *world) assigned() *assigned.Set {
	w.t.Helper()
	a, err := assigned.Open(assigned.Options{Path: assigned.File(w.dir)})
	require.NoError(w.t, err)
	return a
}

func (w *world) reportedKept() []*agentpb.KeptGuest {
	w.servers.mu.Lock()
	defer w.servers.mu.Unlock()
	return w.servers.kept.GetGuests()
}

// TestAServerThatForgotTakesNothing checks that a running guest keeps its resources when a server sends an empty
// assignment. The agent reports the guest, and stops it only on an explicit instruction.
func TestAServerThatForgotTakesNothing(t *testing.T) {
	w := newWorld(t)
	all := append(networkItems(), inGroup(), volumeItem(false))
	w.servers.send(t, 1, true, nil, all...)
	w.servers.waitPhase(t, 1, boot.PhaseRunning)

	w.servers.send(t, 1, true, nil) // a full update with no items
	runs := func() bool {
		kept := w.reportedKept()
		return len(kept) == 1 && kept[0].Boot.InstanceId == instance && kept[0].Phase == boot.PhaseRunning && kept[0].Volume.GetId() == "vol-1"
	}
	testkit.Wait(t, 10*time.Second, "the guest to be reported", runs)
	w.stop()
	w.servers.forget()
	w.start()
	testkit.Wait(t, 10*time.Second, "it to be reported after a restart", runs)

	if all, err := assigned.KeptInstances(w.dir); err != nil || len(all) != 1 || all[0] != instance {
		t.Errorf("kept: %v %v", all, err)
	}
	a := w.assigned()
	host, errs := hostnet.Input(a.All(), "t", netip.Prefix{})
	if len(errs) > 0 || len(host.VPCs) != 1 || len(host.VPCs[0].Interfaces) != 1 || len(host.VPCs[0].Groups) != 2 || len(host.VPCs[0].Remotes) != 1 {
		t.Fatalf("its network: %+v, %v", host.VPCs, errs)
	}
	if a.Boot(instance) != nil || a.Index().ByAddress["vpc-1/10.0.0.5"] == nil {
		t.Error("it is wanted, or is not served")
	}

	w.servers.command(t, &agentpb.Command{Id: 1, Kind: &agentpb.Command_EndKept{EndKept: &agentpb.EndKept{InstanceId: instance, DeleteVolume: true}}})
	testkit.Wait(t, 10*time.Second, "the guest and its volume to go", func() bool {
		guests, err := w.hyper.Observe(t.Context(), "")
		return err == nil && len(guests) == 0 && len(w.volumes(t)) == 0 && len(w.reportedKept()) == 0
	})
	if left := w.assigned().All(); len(left) != 0 {
		t.Errorf("left: %v", left)
	}
}

// TestWhatIsKept checks that only guests that have run and not ended are kept, with the items that they need. The
// servers take back any item that they assign again.
func TestWhatIsKept(t *testing.T) {
	runs := true
	a, err := assigned.Open(assigned.Options{Path: assigned.File(t.TempDir()), IsRunning: func(*agentpb.Boot) bool { return runs }})
	require.NoError(t, err)
	seq := uint64(0)
	apply := func(complete bool, del []string, put ...*agentpb.Item) {
		t.Helper()
		seq++
		if complete {
			seq = 1
		}
		if _, err := a.Apply(&agentpb.Update{Complete: complete, Seq: seq, Put: put, Del: del}); err != nil {
			t.Fatal(err)
		}
	}
	all := append(networkItems(), inGroup(), volumeItem(false))
	apply(true, nil, all...)
	apply(true, nil, networkItems()[0]) // a backup from before the launch: the VPC, and nothing in it
	for _, key := range []string{"boot/" + instance, "volume/vol-1", "group/sg-1", "group/sg-2"} {
		if !a.Item(key).GetKept() {
			t.Errorf("%s is not kept", key)
		}
	}
	if a.Item("vpc/vpc-1").Kept || a.Item("remote/eni-2") != nil {
		t.Error("of a VPC that is served the servers know what is in it")
	}
	older := networkItems()[1]
	older.GetGroup().Members = nil
	apply(false, nil, older)
	host, _ := hostnet.Input(a.All(), "t", netip.Prefix{})
	if m := host.VPCs[0].Groups[0].Members; len(m) != 1 || m[0].String() != "10.0.0.5" {
		t.Errorf("members of its group: %v", m)
	}
	apply(false, nil, all...) // adopted
	for key, item := range a.All() {
		if item.Kept {
			t.Errorf("%s is kept, though it is assigned", key)
		}
	}
	runs = false // the guest was stopped, and that was reported
	apply(false, []string{"boot/" + instance, "volume/vol-1", "vpc/vpc-1", "group/sg-1", "group/sg-2", "remote/eni-2"})
	if len(a.All()) != 0 {
		t.Errorf("left: %v", a.All())
	}
}

// TestWhoIsFollowed checks that a host follows a server whose history is at least as new as its own, or that sends no
// history. The operator can make it follow any server once.
func TestWhoIsFollowed(t *testing.T) {
	w := newWorld(t)
	w.stop()
	a := &Agent{cfg: Config{DataDir: w.dir, Log: slog.New(slog.DiscardHandler)}, assignments: w.assigned()}
	at := func(cluster string, epoch, rev int64) *agentpb.History {
		return &agentpb.History{Cluster: cluster, Epoch: epoch, Rev: rev}
	}
	if err := a.checkServerHistory(at("", 3, 1)); err != nil {
		t.Errorf("a new host refuses a new cluster: %v", err)
	}
	for _, h := range []*agentpb.History{at("", 3, 2), at("a", 3, 9), nil} { // the last is of an old server
		if _, err := a.assignments.Apply(&agentpb.Update{Complete: true, Seq: 1, History: h}); err != nil {
			t.Fatal(err)
		}
	}
	a.assignments = w.assigned()
	for _, c := range []struct {
		who  string
		h    *agentpb.History
		good bool
	}{
		{"the same", at("a", 3, 9), true}, {"a newer one", at("a", 7, 12), true}, {"a restored one", at("a", 1<<32, 4), true}, {"an old program", nil, true},
		{"one that lost its last changes", at("a", 3, 8), false}, {"one of an older time", at("a", 2, 70), false},
		{"another cloud", at("b", 9, 90), false}, {"one that begins", at("", 9, 90), false},
	} {
		if err := a.checkServerHistory(c.h); (err == nil) != c.good {
			t.Errorf("%s: %v", c.who, err)
		}
	}
	require.NoError(t, Follow(w.dir))
	if err := a.checkServerHistory(at("b", 1, 1)); err != nil {
		t.Errorf("what the operator said does not count: %v", err)
	}
	if _, err := a.assignments.Apply(&agentpb.Update{Complete: true, Seq: 1, History: at("b", 1, 1)}); err != nil {
		t.Fatal(err)
	}
	if err := a.checkServerHistory(at("a", 3, 9)); err == nil {
		t.Error("it counts for ever")
	}
}
