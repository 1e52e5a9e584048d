package dispatch

import (
	"strings"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// Hosts receive their configuration in pieces called items. A shared item is one that many hosts need, and is requested
// by name. The names below have no content, and only control which DNS records a host receives. A VPC needs "zone ID"
// for each of its Route 53 hosted zones, which subscribes the VPC's hosts to the zone's records.
const (
	zonePrefix = "zone " // followed by a hosted zone's ID
	// Needed by each host whose agent supports hosted zones; other hosts get no records.
	zonesSupportedName = zonePrefix + "feature"
)

// addZones lists a VPC's hosted zones in the VPC's item. It returns the name "zone ID" for each zone, so that the VPC's
// hosts also receive the zone's records.
func (a *assigner) addZones(item *agentpb.Item) (needs []string) {
	out := item.GetVpc()
	if !out.GetDnsSupport() {
		return nil
	}

	out.CloudDomains = store.CloudDomain(a.r).All()
	vpc := store.VPCs.Get(a.r, out.Id)
	for _, z := range nameserver.ZonesOf(a.r, vpc) {
		out.Region = vpc.Region
		hosted := &agentpb.HostedZone{Id: z.ID, Name: z.Name, Private: z.Private, ClientPlace: nameserver.GuestPlace(a.r, vpc.Region)}
		out.Zones = append(out.Zones, hosted)
		needs = append(needs, zonePrefix+z.ID)
	}
	return needs
}

// zoneRecords caches a hosted zone's record sets while a host subscribes to them. Each record set is cached and
// recomputed separately, so a change costs the same in a zone of any size.
type zoneRecords struct {
	records map[string]*recordCell // by the record set's ID in the database
	stream  itemStream             // delivers the record sets, and changes to them, to the subscribed hosts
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

// invalidateRecord handles a database write. If it wrote a record set of a cached zone, the record set's cache entry is
// marked for recomputation, and is first created if it is new.
func (s *assignmentCache) invalidateRecord(x store.Write) {
	if _, row, _ := store.RecordSets.In(x); row != nil && s.zones[row.Zone] != nil {
		s.markDirty(s.zones[row.Zone].cellFor(row))
	}
}

// recordCell caches one DNS record set. It is recomputed when a database row that it was computed from changes.
type recordCell struct {
	readSet // the rows that it was computed from
	zone    *zoneRecords
	id, key string // the record set's ID in the database, and the key under which hosts receive it
}

// cellFor returns the cache entry of a record set, and creates an empty entry if there is none.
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

// recompute reads the record set from the database again, and publishes any change to the subscribed hosts.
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
