/** An account's Elastic IP addresses. */
import type { VNode } from "preact";
import { ec2 } from "../data/api.ts";
import { describe, type Resource } from "../data/resources.ts";
import { instanceChoices } from "../forms/network-fields.ts";
import { Id, instance } from "../parts/cells.tsx";
import type { Form } from "../parts/form.ts";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";

const w = pageWords.addresses;

const allocateForm: Form = { action: w.get, text: net.address.help, regional: true, run: (v) => ec2(v.region, "AllocateAddress", { Domain: "vpc" }) };

const associateForm = ({ region, id, node }: Resource): Form => ({
  action: w.go,
  text: net.address.replaces(node.text("publicIp")),
  fields: [{
    kind: "select", name: "instance", label: net.address.instance, none: net.address.noInstances, choices: () => instanceChoices((i) => i.region === region),
  }],
  run: (v) => ec2(region, "AssociateAddress", { AllocationId: id, InstanceId: v.text("instance") }),
});

function actionsOf(a: Resource): Action[] {
  const ip = a.node.text("publicIp"), association = a.node.text("associationId");
  if (association === "") {
    return [formAction(w.go, () => associateForm(a)), { name: w.release, sure: w.goes(ip), run: () => ec2(a.region, "ReleaseAddress", { AllocationId: a.id }) }];
  }
  if (a.node.text("instanceId") === "") return []; // a gateway or load balancer keeps its address
  return [{ name: w.take, sure: w.taken(ip), run: () => ec2(a.region, "DisassociateAddress", { AssociationId: association }) }];
}

function row(a: Resource): Row {
  const user = instance(a.node.text("instanceId")) || <Id of={a.node.text("networkInterfaceId")} />;
  return { id: a.id, cells: [a.node.text("publicIp"), a.name, <Id of={a.id} />, user, a.node.text("privateIpAddress")], actions: actionsOf(a) };
}

export const Addresses = (): VNode => (
  <List
    main byName title={w.title} none={w.none} create={[allocateForm]} columns={[["Public IP"], ["Name", "long reason p2"], ["ID", "p3"], ["Associated with", "long reason"], ["Private IP", "p2"]]}
    load={async (region) => (await describe(region, "address")).map(row)}
  />
);
