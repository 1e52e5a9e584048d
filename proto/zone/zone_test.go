package zone

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/miekg/dns"
	"pgregory.net/rapid"

	"github.com/micacloud/mica/proto/agentpb"
)

// The answers themselves are tested through the listener, in package nameserver.

func open(x *Index) Zone {
	return Zone{Name: "z.", Node: func(name string) ([]*Set, bool) { return x.Node("Z", name) }}
}

// TestIndexFollowsChanges compares the index with a search through all sets.
func TestIndexFollowsChanges(t *testing.T) {
	names := []string{"z.", "a.z.", "b.a.z.", "c.b.a.z.", "*.a.z.", `b\.a.z.`}
	rapid.Check(t, func(t *rapid.T) {
		var x Index
		all := map[string]*Set{}
		for range rapid.IntRange(1, 30).Draw(t, "changes") {
			set := &Set{Zone: "Z", Name: rapid.SampledFrom(names).Draw(t, "name"), Type: rapid.Uint32Range(1, 2).Draw(t, "type")}
			key := fmt.Sprint(set.Name, set.Type)
			if rapid.Bool().Draw(t, "delete") {
				set = nil
			}
			x.Replace(all[key], set)
			all[key] = set
		}
		for _, name := range names {
			sets, exists := x.Node("Z", name)
			at, below := 0, false
			for _, set := range all {
				below = below || (set != nil && Within(set.Name, name))
				if set.GetName() == name {
					at++
					if !slices.Contains(sets, set) {
						t.Fatalf("%s lacks %v", name, set)
					}
				}
			}
			if len(sets) != at || exists != below {
				t.Fatalf("%s has %d sets and exists: %v; want %d and %v", name, len(sets), exists, at, below)
			}
		}
	})
}

// TestDeepAliasTreeIsCheap would not end if the health of each branch were computed separately.
func TestDeepAliasTreeIsCheap(t *testing.T) {
	var x Index
	for level := range 12 {
		for range 50 {
			x.Replace(nil, &Set{
				Zone: "Z", Name: fmt.Sprint(level, ".z."), Type: 1, Policy: agentpb.RecordSet_WEIGHTED,
				Alias: fmt.Sprint(level+1, ".z."), EvaluateAlias: true,
			})
		}
	}
	x.Replace(nil, &Set{Zone: "Z", Name: "12.z.", Type: 1, Data: [][]byte{{10, 0, 0, 1}}, Unhealthy: true})
	if got := open(&x).Lookup("0.z.", dns.TypeA); len(got.Answer) != 1 {
		t.Errorf("got %+v", got)
	}
}

func TestPackReadsNoFile(t *testing.T) {
	for _, value := range []string{"", "x", "\n$INCLUDE " + t.TempDir()} {
		if data, err := Pack("A", value); err == nil && len(data) > 0 {
			t.Errorf("%q became %v", value, data)
		}
	}
}

// FuzzLookup: no record set and no question makes a lookup panic or run forever.
func FuzzLookup(f *testing.F) {
	f.Add("a.z.", "a.z.", uint16(dns.TypeCNAME), uint16(dns.TypeA), []byte("\x01a\x01z\x00"), "")
	f.Add("*.z.", "x.y.z.", uint16(dns.TypeA), uint16(dns.TypeANY), []byte{10, 0, 0, 1}, "*.z.")
	f.Add("a.z.", "b.a.z.", uint16(dns.TypeNS), uint16(dns.TypeDS), []byte("\x01a\x01z\x00"), "")
	f.Add("z.", "z.", uint16(dns.TypeSOA), uint16(dns.TypeTXT), []byte{0xc0, 0}, "")
	f.Fuzz(func(t *testing.T, owner, asked string, setType, qtype uint16, data []byte, alias string) {
		var x Index
		for _, policy := range []agentpb.RecordSet_Policy{agentpb.RecordSet_PRIMARY, agentpb.RecordSet_SECONDARY} {
			x.Replace(nil, &Set{
				Zone: "Z", Name: strings.ToLower(owner), Type: uint32(setType), Data: [][]byte{data}, Policy: policy, Alias: alias, EvaluateAlias: true,
			})
		}
		m := new(dns.Msg)
		Follow(dns.Question{Name: asked, Qtype: qtype}, m, func(name string) (Result, bool) { return open(&x).Lookup(name, qtype), true })
		if len(m.Answer) > maxChain+1 {
			t.Errorf("%d records", len(m.Answer))
		}
	})
}
