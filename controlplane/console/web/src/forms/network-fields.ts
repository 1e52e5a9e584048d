/** Fields and choices that several network forms share. */
import { ec2, tagged, type Params } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import { mainBlockOf } from "../data/ipv6.ts";
import { describe, type Kind, type Resource } from "../data/resources.ts";
import type { Choice, Form, FormField, Values } from "../parts/form.ts";
import { net } from "../words/network.ts";
import { natural } from "../words.ts";

export const byLabel = (choices: readonly Choice[]): Choice[] => choices.toSorted((a, b) => natural(a.label, b.label));

/** A resource as a choice, with what distinguishes it from others of the same name. */
export function choiceOf(r: Resource): Choice {
  const cidr = mainBlockOf(r.node), zone = r.node.text("availabilityZone");
  if (r.kind === "subnet") return { value: r.id, label: r.name === "" ? `${cidr} (${zone})` : `${r.name} (${cidr}, ${zone})` };
  const detail = r.kind === "vpc" ? cidr : r.kind === "group" || r.label === r.id ? "" : r.id;
  return { value: r.id, label: detail === "" ? r.label : `${r.label} (${detail})` };
}

/** The resources of a kind in a VPC. There are none while no VPC is selected. */
export const choicesInVpc = async (region: string, kind: Kind, vpc: string): Promise<Choice[]> =>
  (vpc === "" ? [] : byLabel((await describe(region, kind, { "vpc-id": vpc })).map(choiceOf)));

export async function instanceChoices(wanted: (i: Instance) => boolean): Promise<Choice[]> {
  await cloud.whole();
  const instances = [...cloud.instances.values()].filter((i) => i.state !== "terminated" && wanted(i));
  return byLabel(instances.map((i) => ({ value: i.id, label: `${i.name || i.id} (${i.address || i.ipv6})` })));
}

/** Is like `instanceChoices`, but shows the instances' IDs in place of their addresses. */
export async function instancesByID(wanted: (i: Instance) => boolean): Promise<Choice[]> {
  await cloud.whole();
  return byLabel([...cloud.instances.values()].filter(wanted).map((i) => ({ value: i.id, label: i.name === "" ? i.id : `${i.name} (${i.id})` })));
}

export const zonesOf = async (region: string): Promise<string[]> =>
  (await ec2(region, "DescribeAvailabilityZones")).list("availabilityZoneInfo").map((z) => z.text("zoneName"));

/** The optional Name tag. */
export const nameField = (initial = ""): FormField => ({ kind: "text", name: "name", label: net.name, optional: true, initial });

/** Selects a VPC. The default VPC comes first. */
export const vpcField: FormField & { kind: "select" } = {
  kind: "select", name: "vpc", label: net.vpc.label, none: net.vpc.none,
  choices: async (v) => {
    const all = await describe(v.region, "vpc"), isDefault = (r: Resource): boolean => r.node.text("isDefault") === "true";
    return [...all.filter(isDefault).map(choiceOf), ...byLabel(all.filter((r) => !isDefault(r)).map(choiceOf))];
  },
};

/** The choices of a field that depends on `vpcField`. */
export const inSelectedVpc = (kind: Kind): { dependsOn: string[]; choices: (v: Values) => Promise<Choice[]> } =>
  ({ dependsOn: ["vpc"], choices: (v) => choicesInVpc(v.region, kind, v.text("vpc")) });

/** The form that creates a resource which needs only a VPC and a name. `type` is its resource type in tags. */
export const createInVpcForm = (action: string, text: string, call: string, type: string): Form => ({
  action, text, regional: true, fields: [nameField(), vpcField],
  run: (v) => ec2(v.region, call, { VpcId: v.text("vpc"), ...tagged(type, { Name: v.text("name") }) }),
});

/** The form that deletes a resource with one call. */
export const deleteForm = (r: Resource, words: { delete: string; goes: (name: string) => string }, action: string, params: Params): Form =>
  ({ action: words.delete, danger: true, text: words.goes(r.label), run: () => ec2(r.region, action, params) });
