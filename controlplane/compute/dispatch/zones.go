package dispatch

import (
	"strings"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// A VPC needs the shared name "zone ID" for each of its hosted zones. That name has no item: it makes the VPC's hosts listen
// to the zone's stream of record sets. A host listens only if it also needs answersZones, which it does if it has the feature.
const (
	zonePrefix   = "zone "
	answersZones = zonePrefix + "feature"
)

// addZones lists a VPC's hosted zones in its item, and returns their shared names.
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

// zoneSet has a hosted zone's record sets while some host listens to them. Each set is a cell, so a change costs the same
// in a zone of any size.
type zoneSet struct {
	records map[string]*recordCell // by the rows' IDs
	stream  stream
}

// zoneStream returns the stream that a host listens to because of a shared name, or nil.
func (s *sets) zoneStream(h *hostSet, name string) *stream {
	id, ok := strings.CutPrefix(name, zonePrefix)
	if !ok || name == answersZones || h.needs[answersZones] == 0 || h.form == alone {
		return nil
	}
	z := s.zones[id]
	if z == nil {
		z = &zoneSet{records: map[string]*recordCell{}, stream: newStream()}
		s.zones[id] = z
		for row := range store.RecordSetsByZone.All(s.view, id) {
			z.record(row).make(s)
		}
		z.stream.log = nil // no host has received anything yet
	}
	return &z.stream
}

// forgetZone drops the record sets of a shared name that no host needs any more.
func (s *sets) forgetZone(name string) {
	id, ok := strings.CutPrefix(name, zonePrefix)
	if z := s.zones[id]; ok && z != nil {
		delete(s.zones, id)
		for _, c := range z.records {
			s.relate(c, nil)
		}
	}
}

// touchRecords creates the cell of a new record set.
func (s *sets) touchRecords(x store.Write) {
	if _, row, _ := store.RecordSets.In(x); row != nil && s.zones[row.Zone] != nil {
		s.soil(s.zones[row.Zone].record(row))
	}
}

// recordCell is a record set as hosts know it.
type recordCell struct {
	notes
	zone    *zoneSet
	id, key string
}

func (z *zoneSet) record(row *model.RecordSet) *recordCell {
	c := z.records[row.ID]
	if c == nil {
		// A name can contain slashes, but it ends with the only dot that is followed by a slash and a type in capitals.
		c = &recordCell{zone: z, id: row.ID, key: strings.Join([]string{"record", row.Zone, row.Name, row.Type, row.SetIdentifier}, "/")}
		z.records[row.ID] = c
	}
	return c
}

// make implements cell.
func (c *recordCell) make(s *sets) {
	var item *agentpb.Item
	s.look(c, "", func(a *assigner) {
		if row := store.RecordSets.Get(a.r, c.id); row != nil {
			item = &agentpb.Item{Key: c.key, Value: &agentpb.Item_RecordSet{RecordSet: nameserver.Resolve(a.r, row)}}
		}
	})
	if item == nil {
		s.relate(c, nil)
		delete(c.zone.records, c.id)
	}
	c.zone.stream.set(c.key, place{item: item})
}
