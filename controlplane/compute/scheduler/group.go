package scheduler

import (
	"cmp"
	"slices"
)

// GroupStrategy is the rule by which an EC2 placement group keeps its instances together or apart.
type GroupStrategy int

// These are the strategies of placement groups. The operator assigns hosts to racks. For SpreadRack and Partition, each
// host without a rack counts as a separate rack. For Cluster, all such hosts in a zone count as one rack.
const (
	Cluster    GroupStrategy = iota // all boots are in one rack of one zone
	SpreadRack                      // each boot is in a different rack, with at most MaxSpread in a zone
	SpreadHost                      // each boot is on a different host
	Partition                       // no rack has boots of two partitions
)

// MaxSpread is how many boots of a group that spreads over racks may run in a zone.
const MaxSpread = 7

// Group is the placement group that a request's boots belong to.
type Group struct {
	Strategy   GroupStrategy
	Partitions int // the number of partitions
	Partition  int // the requested partition, from 1; 0 allows all
	Members    []Member
}

// Member is a host that already has boots of the group.
type Member struct {
	Host, Rack, Zone string
	Partition        int
	Boots            int
}

// faultDomain is the unit that a placement group keeps together or apart: a rack or a single host.
type faultDomain struct{ zone, rack, host string }

func domainOf(s GroupStrategy, zone, rack, host string) faultDomain {
	switch {
	case s == SpreadHost:
		return faultDomain{zone, "", host}
	case rack != "" || s == Cluster:
		return faultDomain{zone, rack, ""}
	}
	return faultDomain{zone, "", host}
}

// groupUsage records where a placement group's boots are, including the boots that are being placed.
type groupUsage struct {
	*Group
	domains    map[faultDomain]int    // the domains in use, each with its partition or 0
	zones      map[string]int         // the number of boots by zone
	partitions map[string]map[int]int // the number of boots by zone and partition
}

func (g *Group) usage() *groupUsage {
	m := &groupUsage{Group: g, domains: map[faultDomain]int{}, zones: map[string]int{}, partitions: map[string]map[int]int{}}
	for _, x := range g.Members {
		m.add(x)
	}
	return m
}

func (m *groupUsage) add(x Member) {
	m.domains[domainOf(m.Strategy, x.Zone, x.Rack, x.Host)] = x.Partition
	m.zones[x.Zone] += x.Boots
	if m.partitions[x.Zone] == nil {
		m.partitions[x.Zone] = map[int]int{}
	}
	m.partitions[x.Zone][x.Partition] += x.Boots
}

// clone returns a deep copy, which an attempt to place boots in a zone can change.
func (m *groupUsage) clone() *groupUsage {
	c := &groupUsage{Group: m.Group, domains: map[faultDomain]int{}, zones: map[string]int{}, partitions: map[string]map[int]int{}}
	for k, v := range m.domains {
		c.domains[k] = v
	}
	for k, v := range m.zones {
		c.zones[k] = v
	}
	for z, of := range m.partitions {
		c.partitions[z] = map[int]int{}
		for k, v := range of {
			c.partitions[z][k] = v
		}
	}
	return c
}

// allows reports whether the group's strategy allows one more boot on a host. partition matters only for the strategy
// Partition.
func (m *groupUsage) allows(h *Host, partition int) bool {
	d := domainOf(m.Strategy, h.Zone, h.Rack, h.ID)
	have, used := m.domains[d]
	switch m.Strategy {
	case Cluster:
		return used || len(m.domains) == 0
	case SpreadRack:
		return !used && m.zones[h.Zone] < MaxSpread
	case SpreadHost:
		return !used
	}
	return !used || have == partition
}

// allowsAnyPartition reports whether the group allows one more boot on a host, in any partition that the request
// permits.
func (m *groupUsage) allowsAnyPartition(h *Host) bool {
	if m.Strategy != Partition {
		return m.allows(h, 0)
	}
	have, used := m.domains[domainOf(Partition, h.Zone, h.Rack, h.ID)]
	return !used || m.Partition == 0 || have == m.Partition
}

// partitionOrder returns the partitions that the next boot may join, starting with the partition that has the fewest
// boots in the zone. It returns only 0 if the group has no partitions.
func (m *groupUsage) partitionOrder(zone string) []int {
	if m.Strategy != Partition {
		return []int{0}
	}
	if m.Partition != 0 {
		return []int{m.Partition}
	}

	all := make([]int, m.Partitions)
	for i := range all {
		all[i] = i + 1
	}
	slices.SortStableFunc(all, func(a, b int) int {
		return cmp.Compare(m.partitions[zone][a], m.partitions[zone][b])
	})
	return all
}
