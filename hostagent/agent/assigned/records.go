package assigned

import (
	"strings"

	"github.com/micacloud/mica/proto/agentpb"
	"github.com/micacloud/mica/proto/zone"
)

// records are the record sets of hosted zones. There may be many thousands, so they are changed in place.
type records struct {
	items map[string]*agentpb.Item
	index zone.Index
}

func isRecord(key string) bool { return strings.HasPrefix(key, "record/") }

// set replaces an item; nil removes it.
func (r *records) set(key string, item *agentpb.Item) {
	if r.items == nil {
		r.items = map[string]*agentpb.Item{}
	}
	r.index.Replace(r.items[key].GetRecordSet(), item.GetRecordSet())
	r.items[key] = item
	if item == nil {
		delete(r.items, key)
	}
}

// Records implements dns.Records.
func (a *Set) Records(zoneID, name string) (sets []*agentpb.RecordSet, exists bool) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.records.index.Node(zoneID, name)
}

// needRecords adds the keys of the record sets that the kept ones among some VPCs answer from.
func needRecords(need, vpcs map[string]bool, next, had map[string]*agentpb.Item) {
	zones := map[string]bool{}
	for id := range vpcs {
		if named := next["vpc/"+id]; named == nil || named.Kept {
			for _, z := range had["vpc/"+id].GetVpc().GetZones() {
				zones[z.Id] = true
			}
		}
	}
	for _, item := range next { // the servers know best what is in a zone that they still send
		if !item.Kept {
			delete(zones, item.GetRecordSet().GetZone())
		}
	}
	for key, item := range had {
		if zones[item.GetRecordSet().GetZone()] {
			need[key] = true
		}
	}
}
