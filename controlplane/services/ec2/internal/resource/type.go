// Package resource has what the packages ec2 and vpc share: ids and their errors, listings and filter values, tags,
// regions and quota checks.
package resource

import (
	"iter"
	"reflect"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The resource types that have a table to themselves.
var (
	CIDRReservations     = NewType("subnet-cidr-reservation", CIDRReservationKind, store.CIDRReservations)
	CapacityReservations = NewType("capacity-reservation", CapacityReservationKind, store.CapacityReservations)
	ConnectEndpoints     = NewType("instance-connect-endpoint", ConnectEndpointKind, store.ConnectEndpoints)
	DHCPOptions          = NewType("dhcp-options", DHCPOptionsKind, store.DHCPOptions)
	DedicatedHosts       = NewType("dedicated-host", DedicatedHostKind, store.DedicatedHosts)
	EgressOnlyGateways   = NewType("egress-only-internet-gateway", EgressOnlyKind, store.EgressOnlyGateways)
	EndpointServices     = NewType("vpc-endpoint-service", EndpointServiceKind, store.VPCEndpointServices)
	ElasticIPs           = NewType("elastic-ip", AddressKind, store.ElasticIPs)
	Fleets               = NewType("fleet", FleetKind, store.Fleets)
	FlowLogs             = NewType("vpc-flow-log", FlowLogKind, store.FlowLogs)
	Images               = NewType("image", ImageKind, store.Images)
	InsightsAnalyses     = NewType("network-insights-analysis", InsightsAnalysisKind, store.InsightsAnalyses)
	InsightsPaths        = NewType("network-insights-path", InsightsPathKind, store.InsightsPaths)
	Instances            = NewType("instance", InstanceKind, store.Instances)
	Interfaces           = NewType("network-interface", InterfaceKind, store.Interfaces)
	InternetGateways     = NewType("internet-gateway", InternetGatewayKind, store.InternetGateways)
	KeyPairs             = NewType("key-pair", KeyPairKind, store.KeyPairs)
	LaunchTemplates      = NewType("launch-template", LaunchTemplateKind, store.LaunchTemplates)
	NATGateways          = NewType("natgateway", NATGatewayKind, store.NATGateways)
	NetworkACLs          = NewType("network-acl", NetworkACLKind, store.NetworkACLs)
	Peerings             = NewType("vpc-peering-connection", PeeringKind, store.Peerings)
	PlacementGroups      = NewType("placement-group", PlacementGroupKind, store.PlacementGroups)
	PrefixLists          = NewType("prefix-list", PrefixListKind, store.PrefixLists)
	ReservedInstances    = NewType("reserved-instances", ReservedKind, store.Commitments) // Savings Plans are in no region
	RootTasks            = NewType("replace-root-volume-task", RootTaskKind, store.RootTasks)
	RouteTables          = NewType("route-table", RouteTableKind, store.RouteTables)
	SecurityGroups       = NewType("security-group", SecurityGroupKind, store.SecurityGroups)
	SecurityRules        = NewType("security-group-rule", SecurityRuleKind, store.SecurityRules)
	Snapshots            = NewType("snapshot", SnapshotKind, store.Snapshots)
	SpotFleets           = NewType("spot-fleet-request", SpotFleetKind, store.SpotFleets)
	SpotRequests         = NewType("spot-instances-request", SpotRequestKind, store.SpotRequests)
	Subnets              = NewType("subnet", SubnetKind, store.Subnets)
	VPCEndpoints         = NewType("vpc-endpoint", VPCEndpointKind, store.VPCEndpoints)
	VPCs                 = NewType("vpc", VPCKind, store.VPCs)
	Volumes              = NewType("volume", VolumeKind, store.Volumes)
)

// Type describes a resource type that users name by id. It has everything that lookups, listings and tags need.
type Type[P OwnedRow] struct {
	Name  string // in ARNs and tag specifications
	Kind  IDKind
	Table *store.Table[P]

	id, tags int // the indexes of these fields in the row
}

// NewType describes a type whose rows have the fields ID and Tags. It panics if a field is missing.
//
//go:noinline
func NewType[P OwnedRow](name string, kind IDKind, table *store.Table[P]) *Type[P] {
	id, _ := reflect.TypeFor[P]().Elem().FieldByName("ID")
	tags, _ := reflect.TypeFor[P]().Elem().FieldByName("Tags")
	return &Type[P]{Name: name, Kind: kind, Table: table, id: id.Index[0], tags: tags.Index[0]}
}

// ID returns the id of a row.
//
//go:noinline
func (r *Type[P]) ID(row P) string { return reflect.ValueOf(row).Elem().Field(r.id).String() }

//go:noinline
func (r *Type[P]) tagsOf(row P) *model.Tags {
	return reflect.ValueOf(row).Elem().Field(r.tags).Addr().Interface().(*model.Tags)
}

// Require returns the caller's row with the given id, or EC2's error.
//
//go:noinline
func (r *Type[P]) Require(c *action.Call, id string) (P, error) {
	return Require(c, r.Kind, r.Table, id)
}

// Count returns the number of the caller's rows in the region.
//
//go:noinline
func (r *Type[P]) Count(c *action.Call) int { return Count(OwnedRows(r.Table)(c), nil) }

// Fields has the values of a row by filter name.
type Fields[R any] = map[string]func(R) []string

// Listing returns the listing of the caller's rows for a Describe action. It also has the tag filters.
//
//go:noinline
func (r *Type[P]) Listing(action string, limits wire.PageLimits, fields Fields[P]) *Listing[P] {
	return &Listing[P]{
		Action: action, Kind: r.Kind, ID: r.ID, Limits: limits,
		Rows: OwnedRows(r.Table), From: OwnedRowsFrom(r.Table), Get: OwnedByID(r.Table),
		Filters: wire.FilterTable[P]{Fields: fields, Tags: func(row P) map[string]string { return *r.tagsOf(row) }},
	}
}

// ListingWithReader is like Listing, for filters that read other tables.
//
//go:noinline
func (r *Type[P]) ListingWithReader(name string, limits wire.PageLimits, fields Fields[RowWithReader[P]]) *Listing[RowWithReader[P]] {
	type row = RowWithReader[P]
	return &Listing[row]{
		Action: name, Kind: r.Kind, ID: func(x row) string { return r.ID(x.Row) }, Limits: limits,
		Rows: func(c *action.Call) iter.Seq[row] {
			return MapSeq(OwnedRows(r.Table)(c), func(p P) row { return row{p, c} })
		},
		Get: func(c *action.Call, id string) (row, bool) {
			p, ok := OwnedByID(r.Table)(c, id)
			return row{p, c}, ok
		},
		Filters: wire.FilterTable[row]{Fields: fields, Tags: func(x row) map[string]string { return *r.tagsOf(x.Row) }},
	}
}
