/** Forms for transit gateways, their attachments and their route tables. */
import { ec2, tagged, type Params } from "../data/api.ts";
import { toCIDR } from "../data/cidr.ts";
import { describe, rename, type Resource } from "../data/resources.ts";
import { associatedTable, attachmentsOf, propagatingTables, tablesOf } from "../data/transit.ts";
import type { Form, Values, Work } from "../parts/form.ts";
import { net } from "../words/network.ts";
import { transit as w } from "../words/transit.ts";
import { byLabel, choiceOf, deleteForm, inSelectedVpc, nameField, vpcField } from "./network-fields.ts";
import { connectionTags, networksOf, siteFields } from "./site-vpn.ts";

export const createGatewayForm: Form = {
  action: w.create,
  text: w.help,
  regional: true,
  fields: [nameField(), { kind: "check", name: "groups", label: w.shareGroups }],
  run: (v) => ec2(v.region, "CreateTransitGateway", {
    "Options.SecurityGroupReferencingSupport": v.checked("groups") ? "enable" : "disable",
    ...tagged("transit-gateway", { Name: v.text("name") }),
  }),
};

export const renameForm = (r: Resource): Form => ({ action: w.rename, fields: [nameField(r.name)], run: (v) => rename(r, v.text("name")) });

export const deleteGatewayForm = (g: Resource): Form => deleteForm(g, w, "DeleteTransitGateway", { TransitGatewayId: g.id });

async function attachVpc(g: Resource, v: Values, work: Work): Promise<void> {
  const destination = v.text("destination") === "" ? "" : toCIDR(v.text("destination"));
  const made = await ec2(g.region, "CreateTransitGatewayVpcAttachment", { TransitGatewayId: g.id, VpcId: v.text("vpc"), SubnetIds: v.list("subnets") });
  const id = made.text("transitGatewayVpcAttachment", "transitGatewayAttachmentId");
  work.undo(id, () => ec2(g.region, "DeleteTransitGatewayVpcAttachment", { TransitGatewayAttachmentId: id }));
  if (destination === "") return;

  for (const table of await describe(g.region, "table", { "vpc-id": v.text("vpc") })) {
    // A route of an earlier attachment works again.
    const leadsHere = table.node.list("routeSet").some((r) => r.text("destinationCidrBlock") === destination && r.text("transitGatewayId") === g.id);
    if (leadsHere) continue;

    const route = { RouteTableId: table.id, DestinationCidrBlock: destination };
    await ec2(g.region, "CreateRoute", { ...route, TransitGatewayId: g.id });
    work.undo(`${destination} in ${table.id}`, () => ec2(g.region, "DeleteRoute", route));
  }
}

export const attachVpcForm = (g: Resource): Form => ({
  action: w.attachment.create,
  region: g.region,
  fields: [
    vpcField,
    { kind: "several", name: "subnets", label: w.attachment.subnets, help: w.attachment.subnetsHelp, ...inSelectedVpc("subnet") },
    { kind: "text", name: "destination", label: w.attachment.destination, help: w.attachment.destinationHelp, placeholder: "10.0.0.0/8", optional: true },
  ],
  run: (v, work) => attachVpc(g, v, work),
});

export const detachVpcForm = (a: Resource): Form => deleteForm(a, w.attachment, "DeleteTransitGatewayVpcAttachment", { TransitGatewayAttachmentId: a.id });

async function connectSite(g: Resource, v: Values, work: Work): Promise<void> {
  const { region } = g, networks = networksOf(v), table = g.node.text("options", "associationDefaultRouteTableId");

  // The tag lets the connection's deletion remove the customer gateway too. EC2 returns an existing gateway with the same settings, so
  // the device name makes this one distinct.
  const peer = await ec2(region, "CreateCustomerGateway", {
    Type: "ipsec.1", IpAddress: v.text("address") || undefined, DeviceName: `link-${Date.now()}`,
    ...tagged("customer-gateway", { "Name": v.text("name"), "mica:vpn-link": "true" }),
  });
  const CustomerGatewayId = peer.text("customerGateway", "customerGatewayId");
  work.undo(CustomerGatewayId, () => ec2(region, "DeleteCustomerGateway", { CustomerGatewayId }));

  const made = await ec2(region, "CreateVpnConnection", {
    Type: "ipsec.1", TransitGatewayId: g.id, CustomerGatewayId, "Options.StaticRoutesOnly": true, ...connectionTags(v),
  });
  const VpnConnectionId = made.text("vpnConnection", "vpnConnectionId");
  work.undo(VpnConnectionId, () => ec2(region, "DeleteVpnConnection", { VpnConnectionId }));

  const [attachment] = await describe(region, "transitAttachment", { "resource-id": VpnConnectionId });
  for (const block of table === "" ? [] : networks) {
    const route = { TransitGatewayRouteTableId: table, DestinationCidrBlock: block };
    await ec2(region, "CreateTransitGatewayRoute", { ...route, TransitGatewayAttachmentId: attachment?.id });
    work.undo(block, () => ec2(region, "DeleteTransitGatewayRoute", route));
  }
}

export const connectSiteForm = (g: Resource): Form => ({
  action: w.site.create,
  text: w.site.help,
  fields: [{ kind: "text", name: "name", label: net.name }, ...siteFields],
  run: (v, work) => connectSite(g, v, work),
});

/** Changes only what the user has changed: the association of an attachment, and each of its propagations. */
async function setTables(a: Resource, propagating: readonly string[], v: Values, work: Work): Promise<void> {
  const call = (action: string, table: string): Promise<unknown> =>
    ec2(a.region, action, { TransitGatewayRouteTableId: table, TransitGatewayAttachmentId: a.id });
  const old = associatedTable(a), next = v.text("table"), wanted = v.list("propagating");

  if (old !== next && old !== "") {
    await call("DisassociateTransitGatewayRouteTable", old);
    work.undo(old, () => call("AssociateTransitGatewayRouteTable", old));
  }
  if (old !== next && next !== "") {
    await call("AssociateTransitGatewayRouteTable", next);
    work.undo(next, () => call("DisassociateTransitGatewayRouteTable", next));
  }

  for (const table of wanted.filter((t) => !propagating.includes(t))) await call("EnableTransitGatewayRouteTablePropagation", table);
  for (const table of propagating.filter((t) => !wanted.includes(t))) await call("DisableTransitGatewayRouteTablePropagation", table);
}

export async function chooseTablesForm(a: Resource): Promise<Form> {
  const [tables, propagating] = await Promise.all([tablesOf(a), propagatingTables(a)]);
  const choices = byLabel(tables.map(choiceOf));
  return {
    action: w.attachment.tables,
    fields: [
      {
        kind: "select", name: "table", label: w.attachment.table, optional: true, initial: associatedTable(a),
        choices: [...choices, { value: "", label: w.attachment.noTable }],
      },
      { kind: "several", name: "propagating", label: w.attachment.propagating, optional: true, initial: propagating, choices },
    ],
    run: (v, work) => setTables(a, propagating, v, work),
  };
}

export const createTableForm = (g: Resource): Form => ({
  action: w.table.create,
  fields: [nameField()],
  run: (v) => ec2(g.region, "CreateTransitGatewayRouteTable", {
    TransitGatewayId: g.id, ...tagged("transit-gateway-route-table", { Name: v.text("name") }, "TagSpecifications"),
  }),
});

export const deleteTableForm = (t: Resource): Form => deleteForm(t, w.table, "DeleteTransitGatewayRouteTable", { TransitGatewayRouteTableId: t.id });

/** Calls the action for a block, or the one for a prefix list. */
function onRoute(table: Resource, verb: "Create" | "Delete", destination: string, more: Params = {}): Promise<unknown> {
  const params = { TransitGatewayRouteTableId: table.id, ...more };
  if (destination.startsWith("pl-")) return ec2(table.region, `${verb}TransitGatewayPrefixListReference`, { ...params, PrefixListId: destination });
  return ec2(table.region, `${verb}TransitGatewayRoute`, { ...params, DestinationCidrBlock: toCIDR(destination) });
}

const blackhole = "blackhole";

export const addRouteForm = (table: Resource): Form => ({
  action: w.route.add,
  fields: [
    { kind: "text", name: "destination", label: net.route.destination, placeholder: "0.0.0.0/0" },
    {
      kind: "select", name: "target", label: net.route.target,
      choices: async () => [...byLabel((await attachmentsOf(table)).map(choiceOf)), { value: blackhole, label: w.route.blackhole }],
    },
  ],
  run: (v) => onRoute(table, "Create", v.text("destination"),
    v.text("target") === blackhole ? { Blackhole: true } : { TransitGatewayAttachmentId: v.text("target") }),
});

/** `destination` is a block or the ID of a prefix list. */
export const deleteRouteForm = (table: Resource, destination: string): Form => ({
  action: net.route.delete, danger: true, text: net.route.goes(destination), run: () => onRoute(table, "Delete", destination),
});
