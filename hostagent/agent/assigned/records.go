package assigned

import (
	"strings"

	"github.com/micacloud/mica/proto/agentpb"
	"github.com/micacloud/mica/proto/zone"
)

// records holds the DNS record sets of hosted zones. There may be many thousands, so the map is changed in place
// instead of being copied.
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

// needRecords adds to need the keys of the DNS record sets that must be retained. Those are the records in the hosted
// zones of the given VPCs that the servers no longer assign.
func needRecords(need, vpcs map[string]bool, next, had map[string]*agentpb.Item) {
	zones := map[string]bool{}
	for id := range vpcs {
		if named := next["vpc/"+id]; named == nil || named.Kept {
			for _, z := range had["vpc/"+id].GetVpc().GetZones() {
				zones[z.Id] = true
			}
		}
	}

	for _, item := range next { // if the servers still send a zone, their records replace the old records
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
