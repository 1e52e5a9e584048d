package vpc

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
)

// A VPC or subnet lists its last maxRemoved disassociated blocks, each for removedFor.
const (
	maxRemoved = 10
	removedFor = time.Hour
)

// withRemoved returns a copy of a list of disassociated blocks, with one more.
func withRemoved(all []model.RemovedBlock, b model.IPv6Block, now time.Time) []model.RemovedBlock {
	all = append(slices.Clone(all), model.RemovedBlock{ID: b.ID, CIDR: b.CIDR, Pool: b.Pool, At: now})
	return all[max(len(all)-maxRemoved, 0):]
}

// listedBlock is a block of either family in a description.
type listedBlock struct {
	model.IPv6Block
	state string
}

// listBlocks returns the associated blocks, followed by the recently removed blocks of one family.
func listBlocks(associated []model.IPv6Block, removed []model.RemovedBlock, ipv6 bool) []listedBlock {
	out := kit.Map(associated, func(b model.IPv6Block) listedBlock { return listedBlock{b, "associated"} })
	for _, b := range removed {
		if b.CIDR.Addr().Is6() == ipv6 && time.Since(b.At) < removedFor {
			out = append(out, listedBlock{model.IPv6Block{ID: b.ID, CIDR: b.CIDR, Pool: b.Pool}, "disassociated"})
		}
	}
	return out
}

func (b listedBlock) id() string     { return b.ID }
func (b listedBlock) cidr() string   { return b.CIDR.String() }
func (b listedBlock) status() string { return b.state }
func (b listedBlock) pool() string   { return poolOf(b.IPv6Block) }

// blockFilter makes a filter over the listed blocks of a row.
func blockFilter[R any](list func(R) []listedBlock, of func(listedBlock) string) func(R) []string {
	return func(row R) []string { return kit.Map(list(row), of) }
}

func ipv4BlocksOf(v *model.VPC) []listedBlock {
	associated := kit.Map(blocksOf(v), func(b model.CIDRBlock) model.IPv6Block { return model.IPv6Block{ID: b.ID, CIDR: b.CIDR} })
	return listBlocks(associated, v.Removed, false)
}

// ipv6BlocksOf has the removed blocks first, because AWS lists a replaced block before its replacement.
func ipv6BlocksOf(v *model.VPC) []listedBlock {
	return append(listBlocks(nil, v.Removed, true), listBlocks(v.IPv6Blocks, nil, true)...)
}

func subnetBlocksOf(s subnetRow) []listedBlock {
	if !s.Row.DualStack() {
		return listBlocks(nil, s.Row.Removed, true)
	}
	return listBlocks([]model.IPv6Block{s.Row.IPv6}, s.Row.Removed, true)
}
