package dispatch

import (
	"strings"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// These are names of shared items that have no content, and only control which DNS records a host receives. A VPC
// depends on "zone ID" for each of its Route 53 hosted zones, which subscribes the VPC's hosts to the zone's records. A
// host is subscribed only if it also depends on zonesSupportedName, which means that its agent supports hosted zones.
const (
	zonePrefix         = "zone "
	zonesSupportedName = zonePrefix + "feature"
)

// addZones lists a VPC's hosted zones in its item, and returns the names of their shared items.
func (a *assigner) addZones(item *agentpb.Item) (needs []string) {
	out := item.GetVpc()
	if !out.GetDnsSupport() {
		return nil
	}

	out.CloudDomains = store.CloudDomain(a.r).All()
	vpc := store.VPCs.Get(a.r, out.Id)
	for _, z := range nameserver.ZonesOf(a.r, vpc) {
		out.Region = vpc.Region
		out.Zones = append(out.Zones, &agentpb.HostedZone{Id: z.ID, Name: z.Name, Private: z.Private})
		needs = append(needs, zonePrefix+z.ID)
	}
	return needs
}

// zoneRecords caches a hosted zone's record sets while a host subscribes to them. Each record set is a separate cell,
// so a change costs the same in a zone of any size.
type zoneRecords struct {
	records map[string]*recordCell // by the rows' IDs
	stream  itemStream
}

// zoneStream returns the stream of record sets for the shared item "zone ID", and loads the zone if it is not cached.
// It returns nil for any other name, and for a host that does not receive records.
func (s *assignmentCache) zoneStream(h *hostAssignments, name string) *itemStream {
	id, ok := strings.CutPrefix(name, zonePrefix)
	if !ok || name == zonesSupportedName || h.needs[zonesSupportedName] == 0 || h.form == formNone {
		return nil
	}

	z := s.zones[id]
	if z == nil {
		z = &zoneRecords{records: map[string]*recordCell{}, stream: newItemStream()}
		s.zones[id] = z
		for row := range store.RecordSetsByZone.All(s.view, id) {
			z.cellFor(row).recompute(s)
		}
		z.stream.log = nil // no host has received anything yet
	}
	return &z.stream
}

// forgetZone drops a zone's record sets from the cache, given the name of its shared item. It ignores other names.
func (s *assignmentCache) forgetZone(name string) {
	id, ok := strings.CutPrefix(name, zonePrefix)
	if z := s.zones[id]; ok && z != nil {
		delete(s.zones, id)
		for _, c := range z.records {
			s.setDependencies(c, nil)
		}
	}
}

// invalidateRecord marks the cell of a written record set as dirty, and creates the cell if the record set is new.
func (s *assignmentCache) invalidateRecord(x store.Write) {
	if _, row, _ := store.RecordSets.In(x); row != nil && s.zones[row.Zone] != nil {
		s.markDirty(s.zones[row.Zone].cellFor(row))
	}
}

// recordCell is a cache cell for one DNS record set.
type recordCell struct {
	readSet
	zone    *zoneRecords
	id, key string // the row's ID, and the item's key
}

func (z *zoneRecords) cellFor(row *model.RecordSet) *recordCell {
	c := z.records[row.ID]
	if c == nil {
		// The key is unique although a DNS name can contain slashes: only the name's final dot is followed by a slash
		// and a record type in capitals.
		c = &recordCell{zone: z, id: row.ID, key: strings.Join([]string{"record", row.Zone, row.Name, row.Type, row.SetIdentifier}, "/")}
		z.records[row.ID] = c
	}
	return c
}

// recompute implements cell.
func (c *recordCell) recompute(s *assignmentCache) {
	var item *agentpb.Item
	s.trackReads(c, "", func(a *assigner) {
		if row := store.RecordSets.Get(a.r, c.id); row != nil {
			item = &agentpb.Item{Key: c.key, Value: &agentpb.Item_RecordSet{RecordSet: nameserver.Resolve(a.r, row)}}
		}
	})

	if item == nil {
		s.setDependencies(c, nil)
		delete(c.zone.records, c.id)
	}
	c.zone.stream.set(c.key, locatedItem{item: item})
}
