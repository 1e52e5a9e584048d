package kernel_test

import (
	"errors"
	"io"
	"math"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/plan"
)

// transferred returns the bytes that the meters of both hosts have counted.
func (s *site) transferred() map[string]float64 {
	sum := map[string]float64{}
	for _, w := range s.hosts {
		all, _, err := w.k.Transfers()
		require.NoError(s.t, err)
		for _, t := range all {
			for name, n := range t.Bytes {
				sum[name] += float64(n)
			}
		}
	}
	return sum
}

// wantCounted sends data in two halves, and checks that only the named counters have grown, by that much.
func (s *site) wantCounted(from, to *guest, address string, mib int, between func(), counters ...string) {
	s.t.Helper()
	var l net.Listener
	var err error
	to.in(func() { l, err = net.Listen("tcp4", ":9") })
	require.NoError(s.t, err)
	defer l.Close()

	before, size := s.transferred(), float64(mib<<20)
	sender, err := from.dial(address + ":9")
	require.NoError(s.t, err)
	defer sender.Close()
	receiver, err := l.Accept()
	require.NoError(s.t, err)
	defer receiver.Close()
	require.NoError(s.t, errors.Join(sender.SetDeadline(time.Time{}), receiver.SetDeadline(time.Now().Add(5*time.Minute))))

	// A portion fits into the buffers, so few packets are lost and counted again.
	portion := make([]byte, 16<<10)
	for n := range mib * 64 {
		if n == mib*32 && between != nil {
			between()
		}
		_, err := sender.Write(portion)
		require.NoError(s.t, err)
		_, err = io.ReadFull(receiver, portion)
		require.NoError(s.t, err)
	}

	after := s.transferred()
	for _, name := range []string{"internet-out", "internet-in", "zone", "nat"} {
		want := 0.0
		if slices.Contains(counters, name) {
			want = 1
		}
		if got := (after[name] - before[name]) / size; math.Abs(got-want) > 0.05 {
			s.t.Errorf("to %s: %s has counted %.3f times the data, want %v", address, name, got, want)
		}
	}
}

func TestDataTransferIsCountedOnce(t *testing.T) {
	s := newSite(t)
	s.threeVPCs()
	a := s.vpc(vpcID(vpcA))
	for _, v := range s.vpcs {
		for n := range v.Subnets {
			v.Subnets[n].Zone = []string{"a", "b", "b"}[n]
		}
		for n := range v.Groups {
			v.Groups[n].Ingress = []plan.Rule{tcp(9, everywhere)}
		}
	}
	s.boot()

	public, private := s.by(vpcA, "10.1.1.10"), s.by(vpcA, "10.1.2.10")
	within := func(from *guest, vpc int, address string, counters ...string) {
		t.Helper()
		s.wantCounted(from, s.by(vpc, address), address, 4, nil, counters...)
	}
	within(public, vpcA, "10.1.1.11")
	within(private, vpcA, "10.11.3.11")
	within(public, vpcA, "10.1.2.11", "zone")
	within(public, vpcB, "10.2.2.11", "zone")
	within(private, vpcB, "10.2.2.11")
	s.wantCounted(private, s.outside, outsideIP, 4, nil, "zone", "nat", "internet-out")
	s.wantCounted(s.outside, public, s.public(1).String(), 4, nil, "internet-in")

	s.wantCounted(public, s.outside, outsideIP, 100, func() {
		a.Groups[0].Ingress, a.Subnets[2].Zone = nil, "c" // the new zone replaces the table
		s.hosts[0].again()
		s.apply()
	}, "internet-out")

	before := s.transferred()
	s.vpcs = nil
	s.apply()
	if after := s.transferred(); after["internet-out"] < before["internet-out"] {
		t.Errorf("of %v, only %v is left after the namespaces were deleted", before, after)
	}
}
