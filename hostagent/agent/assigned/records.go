package assigned

import (
	"strings"

	"github.com/micacloud/mica/proto/agentpb"
	"github.com/micacloud/mica/proto/zone"
)

// records holds the DNS records of users' own DNS zones (Route 53 hosted zones). There may be many thousands, so the
// map is changed in place instead of being copied.
type records struct {
	items map[string]*agentpb.Item // by key, which starts with "record/"
	index zone.Index               // the same records, by zone and name
}

// isRecord reports whether the key of an assignment is that of a DNS record set.
func isRecord(key string) bool { return strings.HasPrefix(key, "record/") }

// set stores the item with a key, or removes it if item is nil.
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

// Records returns the DNS record sets of a name in a zone. exists reports whether there is any record at or below the
// name. It implements dns.Records.
func (a *Set) Records(zoneID, name string) (sets []*agentpb.RecordSet, exists bool) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.records.index.Node(zoneID, name)
}

// needRecords adds to need the keys of the DNS records that the host must keep for its running guests. vpcs has the IDs
// of those guests' VPCs. If the servers no longer send such a VPC, the records of its DNS zones are kept. next and had
// are the new and the previous assignments, by key.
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
