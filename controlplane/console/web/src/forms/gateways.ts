/** Forms for internet gateways and NAT gateways. */
import { ec2, recipe } from "../data/api.ts";
import { deleteInternetGateway, deleteNatGateway, natAddressTag } from "../data/gateways.ts";
import { describe, type Resource } from "../data/resources.ts";
import type { Choice, Form } from "../parts/form.ts";
import { ipv6Words } from "../words/ipv6.ts";
import { net } from "../words/network.ts";
import { byLabel, choiceOf, createInVpcForm, deleteForm, inSelectedVpc, nameField, vpcField } from "./network-fields.ts";

const w = net.internet;

/** Returns the ID of an internet gateway's VPC, or nothing. */
export const attachedTo = (gateway: Resource): string => gateway.node.text("attachmentSet", "item", "vpcId");

async function vpcsWithoutGateway(region: string): Promise<Choice[]> {
  const [vpcs, gateways] = await Promise.all([describe(region, "vpc"), describe(region, "internet")]);
  return byLabel(vpcs.filter((v) => !gateways.some((g) => attachedTo(g) === v.id)).map(choiceOf));
}

export const createInternetGatewayForm: Form = {
  action: w.create,
  text: w.help,
  regional: true,
  fields: [
    nameField(),
    { kind: "select", name: "vpc", label: net.vpc.label, choices: async (v) => [{ value: "", label: w.later }, ...(await vpcsWithoutGateway(v.region))] },
  ],
  run: (v) => recipe(v.region, "internet-gateway", { name: v.text("name"), vpc: v.text("vpc") }),
};

export const attachGatewayForm = (g: Resource): Form => ({
  action: w.attachGateway,
  text: w.help,
  fields: [{ kind: "select", name: "vpc", label: net.vpc.label, none: w.allAttached, choices: () => vpcsWithoutGateway(g.region) }],
  run: (v) => ec2(g.region, "AttachInternetGateway", { InternetGatewayId: g.id, VpcId: v.text("vpc") }),
});

export const detachGatewayForm = (g: Resource, vpcName: string): Form => ({
  action: w.detachGateway,
  danger: true,
  text: w.cutOff(vpcName),
  run: () => ec2(g.region, "DetachInternetGateway", { InternetGatewayId: g.id, VpcId: attachedTo(g) }),
});

export const deleteInternetGatewayForm = (g: Resource, vpcName: string): Form => ({
  action: w.delete,
  danger: true,
  text: attachedTo(g) === "" ? w.goes(g.label) : `${w.goes(g.label)} ${w.cutOff(vpcName)}`,
  run: () => deleteInternetGateway(g.region, g.id, attachedTo(g)),
});

export const createEgressGatewayForm =
  createInVpcForm(ipv6Words.egress.create, ipv6Words.egress.help, "CreateEgressOnlyInternetGateway", "egress-only-internet-gateway");

export const deleteEgressGatewayForm = (g: Resource): Form =>
  deleteForm(g, ipv6Words.egress, "DeleteEgressOnlyInternetGateway", { EgressOnlyInternetGatewayId: g.id });

async function addressChoices(region: string): Promise<Choice[]> {
  const free = (await describe(region, "address")).filter((a) => a.node.text("associationId") === "");
  return [{ value: "", label: net.nat.allocate }, ...free.map((a) => ({ value: a.id, label: a.node.text("publicIp") }))];
}

export const createNatGatewayForm: Form = {
  action: net.nat.create,
  text: net.nat.help,
  regional: true,
  fields: [
    nameField(),
    vpcField,
    { kind: "select", name: "subnet", label: net.subnet.label, none: net.subnet.none, ...inSelectedVpc("subnet") },
    { kind: "select", name: "address", label: net.nat.address, choices: (v) => addressChoices(v.region) },
  ],
  run: (v) => recipe(v.region, "nat-gateway", { name: v.text("name"), subnet: v.text("subnet"), allocation: v.text("address") }),
};

/** By default the Elastic IP is released only if it was allocated for the gateway. */
export async function deleteNatGatewayForm(g: Resource): Promise<Form> {
  const allocation = g.node.text("natGatewayAddressSet", "item", "allocationId");
  const addresses = allocation === "" ? [] : await describe(g.region, "address", { "allocation-id": allocation });
  return {
    action: net.nat.delete,
    danger: true,
    text: net.nat.goes(g.label),
    fields: addresses.map(({ node }) => (
      { kind: "check", name: "release", label: net.nat.release(node.text("publicIp")), initial: natAddressTag in node.tags() }
    )),
    run: async (v, work) => {
      work.progress(net.deleting(g.label));
      await deleteNatGateway(g.region, g.id);
      if (v.checked("release")) await ec2(g.region, "ReleaseAddress", { AllocationId: allocation });
    },
  };
}
