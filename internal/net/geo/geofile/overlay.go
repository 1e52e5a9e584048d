package geofile

import (
	"cmp"
	"container/heap"
	"iter"
	"math"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/internal/net/geo"
)

// The address families, as indexes.
const (
	ipv4 = iota
	ipv6
)

// layer is the content of one file.
type layer struct {
	places []geo.Place
	spans  [2][]span // by family
}

// span is a range of addresses in one place. Its bounds are values of geo.Key, and both belong to it.
type span struct {
	first, last uint64
	place       int32 // an index into the layer's places
	layer       int32 // an index into all layers, which overlay sets
}

// addresses is a range of addresses.
type addresses struct {
	family      int
	first, last uint64
}

// between returns the range from one address to another of the same family.
func between(first, last netip.Addr) addresses {
	if first.Is4() {
		return addresses{ipv4, geo.Key(first), geo.Key(last) | math.MaxUint32}
	}
	return addresses{ipv6, geo.Key(first), geo.Key(last)}
}

// within returns the range of a network.
func within(network netip.Prefix) addresses {
	first := network.Masked().Addr()
	all := between(first, first)
	all.last |= math.MaxUint64 >> network.Bits()
	return all
}

// overlay yields each key at which the place may change, in ascending order, with the place from there on. Where spans
// overlap, the span of the last layer applies, and within a layer the smallest span.
func overlay(layers []*layer, family int) iter.Seq2[uint64, geo.Place] {
	var waiting []span
	for i, l := range layers {
		for _, s := range l.spans[family] {
			s.layer = int32(i)
			waiting = append(waiting, s)
		}
	}
	slices.SortFunc(waiting, func(x, y span) int { return cmp.Compare(x.first, y.first) })

	return func(yield func(uint64, geo.Place) bool) {
		var begun byPrecedence
		for at, more := uint64(0), true; more; at, more = nextChange(begun, waiting) {
			// A span that has ended can stay in the heap until it is on top. Removing those first keeps the heap small.
			for len(begun) > 0 && begun[0].last < at {
				heap.Pop(&begun)
			}
			for len(waiting) > 0 && waiting[0].first == at {
				heap.Push(&begun, waiting[0])
				waiting = waiting[1:]
			}

			var place geo.Place
			if len(begun) > 0 {
				place = layers[begun[0].layer].places[begun[0].place]
			}
			if !yield(at, place) {
				return
			}
		}
	}
}

// nextChange returns the first key at which the span that applies has ended, or another span begins.
func nextChange(begun byPrecedence, waiting []span) (at uint64, exists bool) {
	ends := len(begun) > 0 && begun[0].last < math.MaxUint64
	switch {
	case ends && len(waiting) > 0:
		return min(begun[0].last+1, waiting[0].first), true
	case ends:
		return begun[0].last + 1, true
	case len(waiting) > 0:
		return waiting[0].first, true
	}
	return 0, false
}

// byPrecedence is a heap whose first span is the one that applies.
type byPrecedence []span

func (h byPrecedence) Len() int      { return len(h) }
func (h byPrecedence) Swap(i, j int) { h[i], h[j] = h[j], h[i] }
func (h *byPrecedence) Push(s any)   { *h = append(*h, s.(span)) }

func (h byPrecedence) Less(i, j int) bool {
	x, y := h[i], h[j]
	order := cmp.Or(
		cmp.Compare(y.layer, x.layer),
		cmp.Compare(x.last-x.first, y.last-y.first),
		cmp.Compare(y.first, x.first),
	)
	return order < 0
}

// Pop returns nil, because nobody needs a span that has ended.
func (h *byPrecedence) Pop() any {
	*h = (*h)[:len(*h)-1]
	return nil
}
