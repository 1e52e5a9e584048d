package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of transit gateways.
var (
	TransitGateways = Define("transit_gateways", byQuota,
		func(r *model.TransitGateway) string { return r.ID }).Since(26).Shown()
	TransitGatewaysByAccount = byAccount(TransitGateways)

	// A VPC or a VPN connection has at most one attachment for each gateway.
	TransitAttachments = Define("transit_attachments", perResource,
		func(r *model.TransitAttachment) string { return r.ID }).Since(26).Shown()
	TransitAttachmentsByAccount = byAccount(TransitAttachments)
	TransitAttachmentsByGateway = by(TransitAttachments, "gateway",
		func(r *model.TransitAttachment) string { return r.Gateway })
	TransitAttachmentsByResource = by(TransitAttachments, "resource",
		func(r *model.TransitAttachment) string { return r.Resource })
	TransitAttachmentsByInterface = uniqueEach(TransitAttachments, "interface", transitInterfaces)

	TransitTables = Define("transit_tables", byQuota,
		func(r *model.TransitTable) string { return r.ID }).Since(26).Shown()
	TransitTablesByAccount = byAccount(TransitTables)
	TransitTablesByGateway = by(TransitTables, "gateway", func(r *model.TransitTable) string { return r.Gateway })
)

func transitInterfaces(a *model.TransitAttachment) (interfaces []string) {
	for _, s := range a.Subnets {
		interfaces = append(interfaces, s.Interface)
	}
	return interfaces
}

func init() {
	removeWithAccount(Data,
		inIndex(TransitGatewaysByAccount).listedAs("Transit gateways"), inIndex(TransitAttachmentsByAccount), inIndex(TransitTablesByAccount))
}
