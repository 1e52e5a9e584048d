/** Reads the parts of a transit gateway. */
import { ec2Pages, filtered, type Node } from "./api.ts";
import { describe, labelsOf, type Resource } from "./resources.ts";

const gatewayOf = (r: Resource): string => r.node.text("transitGatewayId");

/** Lists the route tables of a gateway, or of the gateway that a table or an attachment belongs to. */
export const tablesOf = (r: Resource): Promise<Resource[]> => describe(r.region, "transitTable", { "transit-gateway-id": gatewayOf(r) });

/** Is like `tablesOf`, for attachments. One without a name gets the label of its VPC or VPN connection. */
export async function attachmentsOf(r: Resource): Promise<Resource[]> {
  const [all, label] = await Promise.all([
    describe(r.region, "transitAttachment", { "transit-gateway-id": gatewayOf(r) }), labelsOf(r.region, "vpc", "siteVpn"),
  ]);
  return all.map((a) => ({ ...a, label: a.name || label(a.node.text("resourceId")) }));
}

/** Returns the ID of the table that routes an attachment's packets, or "". */
export const associatedTable = (attachment: Resource): string => attachment.node.text("association", "transitGatewayRouteTableId");

/** Returns the IDs of the tables to which an attachment propagates its routes. */
export async function propagatingTables({ region, id }: Resource): Promise<string[]> {
  const all = await ec2Pages(region, "GetTransitGatewayAttachmentPropagations", "transitGatewayAttachmentPropagations", { TransitGatewayAttachmentId: id });
  return all.map((p) => p.text("transitGatewayRouteTableId"));
}

export const routesOf = ({ region, id }: Resource): Promise<Node[]> =>
  ec2Pages(region, "SearchTransitGatewayRoutes", "routeSet", { TransitGatewayRouteTableId: id, ...filtered({ state: ["active", "blackhole"] }) });
