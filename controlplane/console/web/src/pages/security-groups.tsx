/** The lists of security groups and network ACLs. */
import type { VNode } from "preact";
import { ec2, hasCode } from "../data/api.ts";
import { describe, labelsOf, type Resource } from "../data/resources.ts";
import { ownerOf } from "../data/vpc-delete.ts";
import { createACLForm, createGroupForm, deleteACLForm } from "../forms/security-groups.ts";
import { Id } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { resourceRows } from "../parts/resource-rows.ts";
import { net } from "../words/network.ts";
import { plural } from "../words.ts";
import { pageWords } from "../words/pages.ts";

const w = net.group;

const Name = ({ of }: { of: Resource }): VNode => (
  <><a class="link name" href={`/network/${of.id}`} title={of.label}>{of.label}</a><span class="sub">{of.id}</span></>
);

/** Returns a function that says what uses a group. If interfaces cannot be listed, no group is called unused. */
async function usersOfGroups(region: string): Promise<(group: string) => string> {
  const interfaces = await describe(region, "interface").catch(() => null);
  if (interfaces === null) return () => w.unknown;
  const users = new Map<string, string[]>();
  for (const eni of interfaces) {
    for (const g of eni.node.list("groupSet")) {
      const list = users.get(g.text("groupId")) ?? [];
      list.push(ownerOf(eni));
      users.set(g.text("groupId"), list);
    }
  }
  return (group) => {
    const list = users.get(group) ?? [];
    return new Set(list).size > 1 ? plural(list.length, net.kinds.interface) : (list[0] ?? w.unused);
  };
}

async function deleteGroup(g: Resource): Promise<void> {
  await ec2(g.region, "DeleteSecurityGroup", { GroupId: g.id }).catch((e: unknown) => {
    throw hasCode(e, "DependencyViolation") ? new Error(w.inUse(g.name)) : e;
  });
}

async function groupRows(region: string): Promise<Row[]> {
  const [groups, label, usersOf] = await Promise.all([describe(region, "group"), labelsOf(region, "vpc"), usersOfGroups(region)]);
  return groups.map((g) => ({
    id: g.id,
    cells: [
      <Name of={g} />, <Id of={g.id} />, <span class="name">{g.node.text("groupDescription")}</span>,
      plural(g.node.list("ipPermissions").length, "rule"), usersOf(g.id), label(g.node.text("vpcId")),
    ],
    actions: g.name === "default" ? [] : [{ name: net.delete, sure: w.goes(g.name), run: () => deleteGroup(g) }],
  }));
}

const aclRows = resourceRows("acl", (a, label) => ({
  id: a.id,
  cells: [<Name of={a} />, <Id of={a.id} />, pageWords.rules.subnets(a.node.list("associationSet").length), label(a.node.text("vpcId"))],
  actions: a.node.text("default") === "true" ? [] : [formAction(net.delete, () => deleteACLForm(a))],
}));

export const SecurityGroups = (): VNode => (
  <List
    main byName title={w.many} none={w.none} create={[createGroupForm]} load={groupRows}
    columns={[["Name"], ["ID", "p4"], ["Description", "p3"], ["Inbound rules", "p2"], ["Used by", "long"], ["VPC", "p2"]]}
  />
);

export const NetworkACLs = (): VNode => (
  <List
    main byName title={pageWords.rules.acls} none={net.acl.none} create={[createACLForm]} load={aclRows}
    columns={[["Name"], ["ID", "p3"], ["Associated with"], ["VPC", "p2"]]}
  />
);
