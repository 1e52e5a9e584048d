package addrset

import (
	"math/rand/v2"
	"net/netip"
	"slices"
	"testing"
)

func contains(blocks []netip.Prefix, a netip.Addr) bool {
	return slices.ContainsFunc(blocks, func(p netip.Prefix) bool { return p.Contains(a) })
}

func TestSetsAgreeWithSingleAddresses(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	address := func(n int) netip.Addr { return netip.AddrFrom4([4]byte{10, 0, 0, byte(n)}) }
	draw := func() (blocks []netip.Prefix) {
		for range random.IntN(8) {
			blocks = append(blocks, netip.PrefixFrom(address(random.IntN(256)), 24+random.IntN(9)))
		}
		return blocks
	}

	for range 300 {
		x, y := draw(), draw()
		union, both, rest := Of(x...).Union(Of(y...)), Of(x...).Intersect(Of(y...)), Of(x...).Without(Of(y...))

		size := 0.0
		for n := range 256 {
			a := address(n)
			inX, inY := contains(x, a), contains(y, a)
			if contains(union, a) != (inX || inY) || contains(both, a) != (inX && inY) || contains(rest, a) != (inX && !inY) {
				t.Fatalf("%v and %v: wrong about %v", x, y, a)
			}
			if inX || inY {
				size++
			}
		}
		if got := union.Share() * (1 << 32); got != size {
			t.Fatalf("%v has %v addresses, want %v", union, got, size)
		}
	}
}
