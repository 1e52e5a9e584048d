/** Forms that create, edit and delete a subnet. */
import { ec2, recipe, type Node } from "../data/api.ts";
import { toCIDR } from "../data/cidr.ts";
import { freeSubnetIPv6Block, ipv6BlocksOf, mainBlockOf, setAssignIPv6, setSubnetIPv6 } from "../data/ipv6.ts";
import { describe, rename, type Resource } from "../data/resources.ts";
import { suggestSubnetBlock } from "../data/vpc-create.ts";
import { ownerOf, refuseIfUsed } from "../data/vpc-delete.ts";
import { choicesOf, type Form, type Values } from "../parts/form.ts";
import { ipv6Words } from "../words/ipv6.ts";
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";
import { byLabel, choiceOf, choicesInVpc, nameField, vpcField, zonesOf } from "./network-fields.ts";

const w = net.subnet;

const mainTable = { value: "", label: w.mainTable };

const hasIPv4 = (v: Values): boolean => !v.checked("ipv6Only");

export const createSubnetForm: Form = {
  action: w.create,
  regional: true,
  fields: [
    nameField(),
    vpcField,
    { kind: "select", name: "zone", label: w.zone, choices: async (v) => choicesOf(await zonesOf(v.region)) },
    { kind: "check", name: "ipv6Only", label: ipv6Words.subnet.only, help: ipv6Words.subnet.onlyHelp },
    { kind: "text", name: "cidr", label: net.cidr, optional: true, help: w.cidrHelp, when: hasIPv4 },
    {
      kind: "select", name: "table", label: w.table, dependsOn: ["vpc"],
      choices: async (v) => [mainTable, ...(await choicesInVpc(v.region, "table", v.text("vpc")))],
    },
    { kind: "check", name: "public", label: w.public, help: w.publicHelp, when: hasIPv4 },
    { kind: "check", name: "ipv6", label: ipv6Words.block, help: ipv6Words.subnet.blockHelp, when: hasIPv4 },
  ],
  run: async (v) => {
    const cidr = !hasIPv4(v) ? "" : v.text("cidr") === "" ? await suggestSubnetBlock(v.region, v.text("vpc")) : toCIDR(v.text("cidr"));
    await recipe(v.region, "subnet", {
      vpc: v.text("vpc"), name: v.text("name"), cidr, zone: v.text("zone"), route_table: v.text("table"),
      public: hasIPv4(v) && v.checked("public"),
      ipv6_cidr: !hasIPv4(v) || v.checked("ipv6") ? await freeSubnetIPv6Block(v.region, v.text("vpc")) : "",
    });
  },
};

async function findSubnet(region: string, id: string): Promise<Resource> {
  const [subnet] = await describe(region, "subnet", { "subnet-id": id });
  if (subnet === undefined) throw new Error(pageWords.rules.missing(id));
  return subnet;
}

/** Returns the route table or network ACL that is associated with a subnet, and the association. */
function associationOf(all: readonly Resource[], subnet: string): { id: string; association: Node } | undefined {
  const associations = all.flatMap((r) => r.node.list("associationSet").map((association) => ({ id: r.id, association })));
  return associations.find((a) => a.association.text("subnetId") === subnet);
}

/** Associates a route table with a subnet. An empty `table` means the main route table. */
async function setRouteTable({ region, id }: Resource, table: string): Promise<void> {
  const current = associationOf(await describe(region, "table", { "association.subnet-id": id }), id);
  if (table === (current?.id ?? "")) return;
  const AssociationId = current?.association.text("routeTableAssociationId");
  if (current === undefined) await ec2(region, "AssociateRouteTable", { RouteTableId: table, SubnetId: id });
  else if (table === "") await ec2(region, "DisassociateRouteTable", { AssociationId });
  else await ec2(region, "ReplaceRouteTableAssociation", { AssociationId, RouteTableId: table });
}

async function setACL({ region, id }: Resource, acl: string): Promise<void> {
  const current = associationOf(await describe(region, "acl", { "association.subnet-id": id }), id);
  await ec2(region, "ReplaceNetworkAclAssociation", { AssociationId: current?.association.text("networkAclAssociationId"), NetworkAclId: acl });
}

/** Sends only what the user changed, so that it does not overwrite someone else's change. */
export async function editSubnetForm(region: string, id: string): Promise<Form> {
  const subnet = await findSubnet(region, id), inVpc = { "vpc-id": subnet.node.text("vpcId") };
  const [tables, acls] = await Promise.all([describe(region, "table", inVpc), describe(region, "acl", inVpc)]);
  const table = associationOf(tables, id)?.id ?? "", acl = associationOf(acls, id)?.id ?? "";
  const isPublic = subnet.node.text("mapPublicIpOnLaunch") === "true", ipv4 = subnet.node.text("ipv6Native") !== "true";
  const ipv6 = ipv6BlocksOf(subnet.node).length > 0, assigns = subnet.node.text("assignIpv6AddressOnCreation") === "true";
  return {
    action: w.edit,
    text: w.editHelp,
    fields: [
      nameField(subnet.name),
      { kind: "select", name: "table", label: w.table, initial: table, choices: [mainTable, ...byLabel(tables.map(choiceOf))] },
      { kind: "select", name: "acl", label: w.acl, initial: acl, choices: byLabel(acls.map(choiceOf)) },
      { kind: "check", name: "public", label: w.public, help: w.publicHelp, initial: isPublic, when: () => ipv4 },
      { kind: "check", name: "ipv6", label: ipv6Words.block, help: ipv6Words.subnet.blockHelp, initial: ipv6, when: () => ipv4 },
      { kind: "check", name: "assigns", label: ipv6Words.subnet.assign, initial: assigns, when: (v) => ipv4 && v.checked("ipv6") },
    ],
    run: async (v) => {
      await rename(subnet, v.text("name"));
      if (v.text("table") !== table) await setRouteTable(subnet, v.text("table"));
      if (v.text("acl") !== acl) await setACL(subnet, v.text("acl"));
      if (!ipv4) return;
      if (v.checked("public") !== isPublic) await ec2(region, "ModifySubnetAttribute", { SubnetId: id, "MapPublicIpOnLaunch.Value": !isPublic });
      if (v.checked("ipv6") !== ipv6) await setSubnetIPv6(subnet, !ipv6);
      if (v.checked("ipv6") && v.checked("assigns") !== assigns) await setAssignIPv6(region, id, !assigns);
    },
  };
}

/** Throws, with the reason, if the subnet is in use. */
export async function deleteSubnetForm(region: string, id: string): Promise<Form> {
  const [subnet, interfaces] = await Promise.all([findSubnet(region, id), describe(region, "interface", { "subnet-id": id })]);
  refuseIfUsed(subnet, interfaces.map(ownerOf));
  return {
    action: w.delete, danger: true, text: w.goes(subnet.label, mainBlockOf(subnet.node)),
    run: () => ec2(region, "DeleteSubnet", { SubnetId: id }),
  };
}
