package geo

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"math/bits"
	"net/netip"
	"regexp"
	"slices"
)

// The limits of a table. A table of the largest size takes 40 MB of a server's memory.
const (
	MaxRanges  = 4_000_000
	MaxPlaces  = math.MaxUint16
	MaxRegions = 1000
)

// ErrTooLarge says that a table exceeds a limit.
var ErrTooLarge = errors.New("the data is too large")

// Table maps addresses and regions to places. The zero value knows no place.
type Table struct {
	// Places are the places of the ranges. The first one is the unknown place.
	Places     []Place
	IPv4, IPv6 Ranges
	// Regions has the places of the regions that the operator has named.
	Regions map[string]Place
}

// Ranges divides the addresses of one family into consecutive ranges.
type Ranges struct {
	// Starts has the Key of each range's first address, in ascending order. A range ends where the next one starts.
	// The place of the addresses before the first range is unknown.
	Starts []uint64
	// Places has the index into Table.Places for each range.
	Places []uint16
}

// Key returns the first 64 bits of an address, filled up with zeros. A longer IPv6 prefix belongs to a single LAN, and
// so says no more about the location.
func Key(a netip.Addr) uint64 {
	var first [8]byte
	copy(first[:], a.AsSlice())
	return binary.BigEndian.Uint64(first[:])
}

// Lookup returns the place of an address. It also returns the length of the shortest prefix around the address whose
// addresses all have that place.
func (t *Table) Lookup(a netip.Addr) (place Place, prefixLength int) {
	if !a.IsValid() {
		return Place{}, 0
	}
	ranges := t.IPv6
	if a.Is4() {
		ranges = t.IPv4
	}

	key := Key(a)
	next, found := slices.BinarySearch(ranges.Starts, key)
	if found {
		next++
	}

	// The prefix must exclude both neighbors, so it includes the first bit in which each differs from the address.
	exclude := func(neighbor uint64) {
		prefixLength = max(prefixLength, bits.LeadingZeros64(key^neighbor)+1)
	}
	if next < len(ranges.Starts) {
		exclude(ranges.Starts[next])
	}
	if next == 0 {
		return Place{}, prefixLength
	}
	if start := ranges.Starts[next-1]; start > 0 {
		exclude(start - 1)
	}

	return t.Places[ranges.Places[next-1]], prefixLength
}

// Len returns the number of ranges whose place is known.
func (t *Table) Len() (n int) {
	for _, ranges := range []Ranges{t.IPv4, t.IPv6} {
		for _, place := range ranges.Places {
			if place != 0 {
				n++
			}
		}
	}
	return n
}

var regionPattern = regexp.MustCompile(`^[a-z][a-z0-9-]{0,63}$`)

// CheckRegion returns an error unless a text can be the name of a region.
func CheckRegion(name string) error {
	if !regionPattern.MatchString(name) {
		return fmt.Errorf("%.70q is not the name of a region", name)
	}
	return nil
}

// Check returns an error unless the table is within the limits, and safe for Lookup.
func (t *Table) Check() error {
	if n := len(t.IPv4.Starts) + len(t.IPv6.Starts); n > MaxRanges {
		return fmt.Errorf("%w: it has %d ranges of addresses, and the limit is %d", ErrTooLarge, n, MaxRanges)
	}
	if len(t.Places) > MaxPlaces {
		return fmt.Errorf("%w: it has more than %d places", ErrTooLarge, MaxPlaces)
	}
	if len(t.Regions) > MaxRegions {
		return fmt.Errorf("the data names more than %d regions", MaxRegions)
	}

	if len(t.Places) > 0 && t.Places[0].Known() {
		return errors.New("the first place must be the unknown place")
	}
	for _, place := range t.Places {
		if err := place.Check(); err != nil {
			return err
		}
	}
	for name, place := range t.Regions {
		if err := errors.Join(CheckRegion(name), place.Check()); err != nil {
			return err
		}
	}

	for _, start := range t.IPv4.Starts {
		if uint32(start) != 0 {
			return errors.New("an IPv4 range does not start at an address")
		}
	}
	if err := t.IPv4.check(len(t.Places)); err != nil {
		return err
	}
	return t.IPv6.check(len(t.Places))
}

func (r Ranges) check(places int) error {
	if len(r.Starts) != len(r.Places) {
		return errors.New("a range has no place")
	}

	for i, place := range r.Places {
		if int(place) >= places {
			return errors.New("a range has a place that does not exist")
		}
		if i > 0 && r.Starts[i] <= r.Starts[i-1] {
			return errors.New("the ranges are not in ascending order")
		}
	}
	return nil
}
