/** Forms that create, edit and delete a VPC. */
import type { VNode } from "preact";
import { ec2, messageOf, recipe } from "../data/api.ts";
import { toCIDR } from "../data/cidr.ts";
import { cloud } from "../data/cloud.ts";
import { ipv6BlocksOf, setVpcIPv6 } from "../data/ipv6.ts";
import { rename, type Resource } from "../data/resources.ts";
import type { Recipes } from "../data/types.gen.ts";
import { suggestVpcBlock } from "../data/vpc-create.ts";
import { deleteVpc, partsOf, withKind } from "../data/vpc-delete.ts";
import { useTypedAnswer } from "../parts/answer.ts";
import type { Form, Values } from "../parts/form.ts";
import { ipv6Words } from "../words/ipv6.ts";
import { net } from "../words/network.ts";
import { nameField, zonesOf } from "./network-fields.ts";

const w = net.vpc;

const orderOf = (v: Values): Recipes["vpc"] => ({
  name: v.text("name"), cidr: toCIDR(v.text("cidr")), zones: v.text("zones").split(" ").filter((z) => z !== ""),
  public: v.checked("public"), private: v.checked("private"), nat: v.checked("nat"), ipv6: v.checked("ipv6"),
});

/** The subnets that the wizard will create, or why it cannot. */
function Subnets({ order }: { order: Recipes["vpc"] }): VNode | null {
  const [subnets, error] = useTypedAnswer<Recipes["subnet"][]>("vpc-plan", JSON.stringify(order));
  if (subnets === undefined) return error === null ? null : <p class="quiet">{messageOf(error)}</p>;
  if (subnets.length === 0) return <p class="quiet">{w.noSubnets}</p>;
  const rows = subnets.map((s) => <><dt>{s.name}</dt><dd>{s.cidr} <span class="faint p2">{s.zone}</span></dd></>);
  return <><h3>{w.preview}</h3><dl class="facts details">{rows}</dl></>;
}

function preview(v: Values): VNode {
  try {
    return <Subnets order={orderOf(v)} />;
  } catch (e) {
    return <p class="quiet">{messageOf(e)}</p>;
  }
}

/** The wizard. It opens without suggestions if they cannot be loaded; the zone field then shows the reason. */
export async function vpcWizard(): Promise<Form> {
  const regions = cloud.regions;
  const [cidr, zones] = await Promise.all([suggestVpcBlock(regions).catch(() => ""), zonesOf(regions[0] ?? "").catch(() => [])]);
  const zoneChoices = async (v: Values) => (await zonesOf(v.region)).map((_, n, all) => ({ value: all.slice(0, n + 1).join(" "), label: String(n + 1) }));
  return {
    action: w.create,
    regional: true,
    text: (v: Values) => <div class="subnet-preview">{preview(v)}</div>,
    fields: [
      { kind: "text", name: "name", label: net.name },
      { kind: "text", name: "cidr", label: net.cidr, initial: cidr, help: w.cidrHelp },
      { kind: "select", name: "zones", label: w.zones, choices: zoneChoices, initial: zones.slice(0, 2).join(" ") },
      { kind: "check", name: "public", label: w.public, help: w.publicHelp, initial: true },
      { kind: "check", name: "private", label: w.private, initial: true },
      { kind: "check", name: "nat", label: w.nat, help: w.natHelp, when: (v) => v.checked("public") && v.checked("private") },
      { kind: "check", name: "ipv6", label: ipv6Words.block, help: ipv6Words.vpc.wizardHelp },
    ],
    run: async (v, work) => {
      work.progress(net.creating(net.kinds.vpc));
      await recipe(v.region, "vpc", orderOf(v));
    },
  };
}

/** Sends only what the user changed, so that it does not overwrite someone else's change. */
export async function editVpcForm(vpc: Resource): Promise<Form> {
  const isOn = async (attribute: string): Promise<boolean> =>
    (await ec2(vpc.region, "DescribeVpcAttribute", { VpcId: vpc.id, Attribute: attribute })).text(attribute, "value") === "true";
  const [dns, hostnames] = await Promise.all([isOn("enableDnsSupport"), isOn("enableDnsHostnames")]);
  const ipv6 = ipv6BlocksOf(vpc.node).length > 0;
  return {
    action: w.edit,
    fields: [
      nameField(vpc.name),
      { kind: "check", name: "dns", label: w.dns, help: w.dnsHelp, initial: dns },
      { kind: "check", name: "hostnames", label: w.hostnames, help: w.hostnamesHelp, initial: hostnames },
      { kind: "check", name: "ipv6", label: ipv6Words.block, help: ipv6Words.vpc.editHelp, initial: ipv6 },
    ],
    run: async (v) => {
      await rename(vpc, v.text("name"));
      if (v.checked("dns") !== dns) await ec2(vpc.region, "ModifyVpcAttribute", { VpcId: vpc.id, "EnableDnsSupport.Value": !dns });
      if (v.checked("hostnames") !== hostnames) await ec2(vpc.region, "ModifyVpcAttribute", { VpcId: vpc.id, "EnableDnsHostnames.Value": !hostnames });
      if (v.checked("ipv6") !== ipv6) await setVpcIPv6(vpc, !ipv6);
    },
  };
}

/** Throws, with the reason, if the VPC is in use. */
export async function deleteVpcForm(vpc: Resource): Promise<Form> {
  const parts = await partsOf(vpc);
  return {
    action: w.delete,
    danger: true,
    text: (
      <>
        {vpc.node.text("isDefault") === "true" && <p class="notice warn">{w.isDefault}</p>}
        <p>{w.goes(vpc.label, parts.length > 0)}</p>
        {parts.length > 0 && <ul class="quiet">{parts.map((p) => <li key={p.id}>{withKind(p)}</li>)}</ul>}
      </>
    ),
    run: (_, work) => deleteVpc(vpc, parts, work),
  };
}
