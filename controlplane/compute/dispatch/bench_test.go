package dispatch

import (
	"errors"
	"fmt"
	"net/netip"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/test/require"
)

// BenchmarkCommit measures the leader's CPU time for one change: updating the store, and computing the updates for the
// affected hosts. Each host has one instance, and each VPC has ten, so additional hosts are hosts that the change does
// not affect. internal/test/bench/DESIGN.md has the figures.
func BenchmarkCommit(b *testing.B) {
	for _, hosts := range []int{10, 1000, 10_000} {
		f := newBenchFleet(b, hosts)
		for _, c := range []struct {
			name   string
			change func(tx *store.Tx, n int) error
			told   int // hosts, at least
		}{
			{"a report", func(tx *store.Tx, n int) error {
				return change(tx, store.Boots, model.BootID(f.instances[n%hosts], 1), func(b *model.Boot) { b.LastChange = tx.Now() })
			}, 0},
			{"a launch", func(tx *store.Tx, n int) error { return f.launch(tx, ids.New(ids.Instance), n%hosts, 10+n) }, 10},
			{"an end", func(tx *store.Tx, n int) error {
				return change(tx, store.Instances, f.instances[n%hosts], func(i *model.Instance) {
					i.Desired = model.WantTerminated
					if n/hosts%2 == 1 {
						i.Desired = model.WantRunning
					}
				})
			}, 1},
			{"a group's rule", func(tx *store.Tx, n int) error {
				return store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-" + benchVPC(n%hosts), Owned: owner, Group: "sg-" + benchVPC(n%hosts), Protocol: "tcp", FromPort: n})
			}, 10},
			{"an address", func(tx *store.Tx, n int) error {
				return change(tx, store.Interfaces, store.Instances.Get(tx, f.instances[n%hosts]).Interfaces[0], func(e *model.Interface) {
					e.Secondary = []model.PrivateAddress{{IP: benchAddress(60_000 - n%10_000)}}
				})
			}, 10},
		} {
			b.Run(fmt.Sprintf("%s, %d hosts", c.name, hosts), func(b *testing.B) {
				began := used()
				for n := 0; b.Loop(); n++ {
					f.update(func(tx *store.Tx) error { return c.change(tx, n) })
					f.all.advance()
					if told := f.tell(f.hosts[n%hosts/10*10:][:10]); told < c.told || (c.told == 0 && told > 0) {
						b.Fatalf("%d hosts received it, want %d", told, c.told)
					}
				}
				b.ReportMetric(float64((used()-began).Microseconds())/float64(b.N), "cpu-us/op")
				if told := f.tell(f.hosts); told > 0 {
					b.Fatalf("%d hosts received what is not theirs", told)
				}
			})
		}
	}
}

// used is the processor time of this process.
func used() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u)
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

type benchFleet struct {
	b         *testing.B
	db        *store.Memory
	all       *assignmentCache
	hosts     []*hostAssignments
	instances []string // one a host
}

func benchHost(k int) string        { return fmt.Sprintf("host-%017x", k) }
func benchVPC(k int) string         { return fmt.Sprint("vpc-", k/10) }
func benchAddress(n int) netip.Addr { return netip.AddrFrom4([4]byte{10, 0, byte(n >> 8), byte(n)}) }

func newBenchFleet(b *testing.B, hosts int) *benchFleet {
	f := &benchFleet{b: b, db: store.NewMemory()}
	f.update(func(tx *store.Tx) error {
		for k := range hosts {
			vpc := benchVPC(k)
			f.instances = append(f.instances, ids.New(ids.Instance))
			errs := []error{
				store.Hosts.Put(tx, &model.Host{ID: benchHost(k), Name: benchHost(k), Up: true, Underlay: netip.AddrFrom4([4]byte{192, 168, byte(k >> 8), byte(k)})}),
				f.launch(tx, f.instances[k], k, k%10),
			}
			if k%10 == 0 {
				errs = append(errs,
					store.VPCs.Put(tx, &model.VPC{ID: vpc, Owned: owner, CIDR: netip.MustParsePrefix("10.0.0.0/16"), DNSSupport: true}),
					store.Subnets.Put(tx, &model.Subnet{ID: "subnet-" + vpc, Owned: owner, VPC: vpc, CIDR: netip.MustParsePrefix("10.0.0.0/16"), VNI: k + 1}),
					store.SecurityGroups.Put(tx, &model.SecurityGroup{ID: "sg-" + vpc, Owned: owner, VPC: vpc, Name: "default"}))
			}
			if err := errors.Join(errs...); err != nil {
				return err
			}
		}
		return nil
	})
	feed := f.db.Follow()
	f.all = newAssignmentCache(feed.View())
	f.all.feed = feed
	for k := range hosts {
		f.hosts = append(f.hosts, f.all.addHost(benchHost(k), formFlat))
	}
	f.tell(f.hosts)
	return f
}

func (f *benchFleet) update(fn func(*store.Tx) error) {
	require.NoError(f.b, f.db.Update(f.b.Context(), store.Meta{Action: "bench"}, fn))
}

// launch writes an instance with all that it has.
func (f *benchFleet) launch(tx *store.Tx, id string, host, address int) error {
	vpc := benchVPC(host)
	n := &model.Interface{ID: ids.Beside(ids.Interface, id), Owned: owner, VPC: vpc, Subnet: "subnet-" + vpc, MAC: id, PrivateIP: benchAddress(address), Groups: []string{"sg-" + vpc}, Instance: id}
	i := &model.Instance{ID: id, Owned: owner, VPCID: vpc, Desired: model.WantRunning, Epoch: 1, Interfaces: []string{n.ID}, RootVolume: ids.Beside(ids.Volume, id)}
	return errors.Join(
		store.Instances.Put(tx, i), store.Interfaces.Put(tx, n),
		store.Boots.Put(tx, &model.Boot{ID: model.BootID(id, 1), Instance: id, Epoch: 1, Host: benchHost(host), Phase: model.PhasePreparing}),
		store.Volumes.Put(tx, &model.Volume{ID: i.RootVolume, Owned: owner, Host: benchHost(host), Instance: id, State: model.VolumeInUse}))
}

// tell sends those of hosts that were woken what they are to have, and returns how many those were.
func (f *benchFleet) tell(hosts []*hostAssignments) (told int) {
	for _, h := range hosts {
		if len(h.wake)+len(h.wakeLater) == 0 {
			continue
		}
		for _, c := range []chan struct{}{h.wake, h.wakeLater} {
			select {
			case <-c:
			default:
			}
		}
		if u, _, err := f.all.nextUpdate(h); err != nil {
			f.b.Fatal(err)
		} else if u != nil {
			told++
		}
	}
	return told
}
