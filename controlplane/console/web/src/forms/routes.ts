/** Forms for route tables and their routes. */
import { ec2, type Node, type Params } from "../data/api.ts";
import { toCIDR } from "../data/cidr.ts";
import { describe, ifPermitted, rename, requirePermission, type Resource } from "../data/resources.ts";
import { activePeerings, withKind } from "../data/vpc-delete.ts";
import type { Choice, Form, FormField } from "../parts/form.ts";
import { net } from "../words/network.ts";
import { attachedTo } from "./gateways.ts";
import { choiceOf, createInVpcForm, instanceChoices, nameField } from "./network-fields.ts";

const w = net.route;

export const createTableForm = createInVpcForm(net.table.create, "", "CreateRouteTable", "route-table");

export const renameTableForm = (table: Resource): Form => ({
  action: net.table.rename, fields: [nameField(table.name)], run: (v) => rename(table, v.text("name")),
});

/** The associations of a route table with subnets. */
export const subnetAssociations = (table: Resource): Node[] => table.node.list("associationSet").filter((a) => a.text("subnetId") !== "");

export const deleteTableForm = (table: Resource): Form => ({
  action: net.table.delete,
  danger: true,
  text: net.table.goes(table.label, subnetAssociations(table).length),
  run: async (_, work) => {
    await requirePermission(table.region, "DeleteRouteTable", { RouteTableId: table.id });
    for (const a of subnetAssociations(table)) {
      await ec2(table.region, "DisassociateRouteTable", { AssociationId: a.text("routeTableAssociationId") });
      work.undo(a.text("subnetId"), () => ec2(table.region, "AssociateRouteTable", { RouteTableId: table.id, SubnetId: a.text("subnetId") }));
    }
    await ec2(table.region, "DeleteRouteTable", { RouteTableId: table.id });
  },
});

export const destinationOf = (route: Node): string =>
  route.text("destinationCidrBlock") || route.text("destinationIpv6CidrBlock") || route.text("destinationPrefixListId");

const targetMembers = [
  "gatewayId", "natGatewayId", "vpcPeeringConnectionId", "egressOnlyInternetGatewayId", "transitGatewayId", "instanceId", "networkInterfaceId",
];
export const targetOf = (route: Node): string => targetMembers.map((m) => route.text(m)).find((id) => id !== "") ?? "";

function destinationParam(text: string): Params {
  if (text.startsWith("pl-")) return { DestinationPrefixListId: text };
  return text.includes(":") ? { DestinationIpv6CidrBlock: text } : { DestinationCidrBlock: toCIDR(text) };
}

/** The parameter that names a target, by the prefix of its ID. */
const targetParams: Readonly<Record<string, string>> = {
  nat: "NatGatewayId", pcx: "VpcPeeringConnectionId", i: "InstanceId", eigw: "EgressOnlyInternetGatewayId", tgw: "TransitGatewayId",
};

const targetParam = (id: string): Params => ({ [targetParams[id.split("-")[0] ?? ""] ?? "GatewayId"]: id });

async function transitGatewaysOf(region: string, vpc: string): Promise<Resource[]> {
  const [all, attachments] = await Promise.all([describe(region, "transit"), describe(region, "transitAttachment", { "resource-id": vpc })]);
  return all.filter((g) => attachments.some((a) => a.node.text("transitGatewayId") === g.id));
}

const vpnGatewaysOf = (region: string, vpc: string): Promise<Resource[]> =>
  describe(region, "vpn", { "attachment.vpc-id": vpc, "attachment.state": "attached" });

async function targetChoices({ region, node }: Resource): Promise<Choice[]> {
  const vpc = node.text("vpcId");
  const [internet, nats, peerings, instances, egress, vpns, transits] = await Promise.all([
    describe(region, "internet", { "attachment.vpc-id": vpc }), describe(region, "nat", { "vpc-id": vpc, state: ["pending", "available"] }),
    activePeerings(region, vpc), instanceChoices((i) => i.vpc === vpc), ifPermitted(describe(region, "egress")),
    ifPermitted(vpnGatewaysOf(region, vpc)), ifPermitted(transitGatewaysOf(region, vpc)),
  ]);
  const ownEgress = egress?.filter((g) => attachedTo(g) === vpc) ?? [];
  return [
    ...[...internet, ...ownEgress, ...nats, ...peerings, ...(vpns ?? []), ...(transits ?? [])].map((r) => ({ value: r.id, label: withKind(r) })),
    ...instances.map((c) => ({ ...c, label: `${net.kinds.instance} ${c.label}` })),
  ];
}

const targetField = (table: Resource, initial = ""): FormField =>
  ({ kind: "select", name: "target", label: w.target, help: w.targetHelp, none: w.noTargets, initial, choices: () => targetChoices(table) });

export const addRouteForm = (table: Resource): Form => ({
  action: w.add,
  fields: [{ kind: "text", name: "destination", label: w.destination, help: w.destinationHelp, placeholder: "0.0.0.0/0" }, targetField(table)],
  run: (v) => ec2(table.region, "CreateRoute", { RouteTableId: table.id, ...destinationParam(v.text("destination")), ...targetParam(v.text("target")) }),
});

export const replaceRouteForm = (table: Resource, route: Node): Form => ({
  action: w.replaceRoute,
  text: w.replaced(destinationOf(route)),
  fields: [targetField(table, targetOf(route))],
  run: (v) => ec2(table.region, "ReplaceRoute", { RouteTableId: table.id, ...destinationParam(destinationOf(route)), ...targetParam(v.text("target")) }),
});

export const deleteRouteForm = (table: Resource, route: Node): Form => ({
  action: w.delete,
  danger: true,
  text: w.goes(destinationOf(route)),
  run: () => ec2(table.region, "DeleteRoute", { RouteTableId: table.id, ...destinationParam(destinationOf(route)) }),
});

export const propagationForm = ({ region, id, node }: Resource): Form => ({
  action: w.propagation,
  fields: [
    {
      kind: "select", name: "gateway", label: w.vpnGateway, none: w.noVpnGateway,
      choices: async () => (await vpnGatewaysOf(region, node.text("vpcId"))).map(choiceOf),
    },
    { kind: "check", name: "enabled", label: w.propagate, initial: node.list("propagatingVgwSet").length > 0 },
  ],
  run: (v) => ec2(region, v.checked("enabled") ? "EnableVgwRoutePropagation" : "DisableVgwRoutePropagation", {
    RouteTableId: id, GatewayId: v.text("gateway"),
  }),
});
