/** The IPv6 addresses and prefixes of an instance's interfaces. */
import type { VNode } from "preact";
import { ec2, type Params } from "../data/api.ts";
import type { Instance } from "../data/cloud.ts";
import { ipv6BlocksOf } from "../data/ipv6.ts";
import { describe, ifPermitted, type Resource } from "../data/resources.ts";
import { useResource } from "../parts/answer.ts";
import { confirm, openForm } from "../parts/form.ts";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { ipv6Words } from "../words/ipv6.ts";

const w = ipv6Words.instance;

/** An interface in a subnet that has an IPv6 block. */
interface Nic { readonly eni: Resource; readonly index: string; readonly block: string }

async function nicsOf(i: Instance): Promise<Nic[]> {
  const [enis, subnets] = await Promise.all([
    describe(i.region, "interface", { "attachment.instance-id": i.id }), describe(i.region, "subnet", { "vpc-id": i.vpc }),
  ]);
  const blockOf = (eni: Resource): string => subnets.filter((s) => s.id === eni.node.text("subnetId")).flatMap((s) => ipv6BlocksOf(s.node))[0] ?? "";
  return enis.map((eni) => ({ eni, index: eni.node.text("attachment", "deviceIndex"), block: blockOf(eni) }))
    .filter((n) => n.block !== "" && n.eni.node.text("outpostArn") === "").sort((a, b) => Number(a.index) - Number(b.index));
}

const paramOf = (text: string): Params => (text.includes("/") ? { Ipv6Prefix: [text] } : { Ipv6Addresses: [text] });

const assign = ({ eni, block }: Nic): void => openForm({
  action: w.assign,
  fields: [{ kind: "text", name: "address", label: w.address, optional: true, help: w.addressHelp(block) }],
  run: (v) => ec2(eni.region, "AssignIpv6Addresses", {
    NetworkInterfaceId: eni.id, ...(v.text("address") === "" ? { Ipv6AddressCount: 1 } : paramOf(v.text("address"))),
  }),
});

const unassign = ({ eni }: Nic, text: string): void => confirm({
  action: w.unassignAddress, text: w.goes(text), run: () => ec2(eni.region, "UnassignIpv6Addresses", { NetworkInterfaceId: eni.id, ...paramOf(text) }),
});

function Addresses({ nic, named }: { nic: Nic; named: boolean }): VNode {
  const all = [
    ...nic.eni.node.list("ipv6AddressesSet").map((a) => ({ text: a.text("ipv6Address"), primary: a.text("isPrimaryIpv6") === "true" })),
    ...nic.eni.node.list("ipv6PrefixSet").map((p) => ({ text: p.text("ipv6Prefix"), primary: false })),
  ];
  return (
    <>
      {named && <p><b>{w.nic(nic.index)}</b> <span class="id">{nic.eni.id}</span></p>}
      {all.length === 0 && <p class="quiet">{w.none}</p>}
      {all.map(({ text, primary }) => (
        <p class="row wrap" key={text}>
          <span class="id">{text}</span>
          {primary ? <span class="faint">{w.primary}</span>
            : <button class="btn plain small" aria-label={`${w.unassign} ${text}`} onClick={() => unassign(nic, text)}>{w.unassign}</button>}
        </p>
      ))}
      <div><button class="btn small" onClick={() => assign(nic)}>{w.assign}…</button></div>
    </>
  );
}

/** Shows nothing unless the instance has an interface in a dual-stack subnet. */
export function InstanceIPv6({ i }: { i: Instance }): VNode | null {
  const [nics, failure] = useResource(() => ifPermitted(nicsOf(i)));
  if (!nics?.length) return null;
  return <Part title={w.title}>{nics.map((n) => <Addresses key={n.eni.id} nic={n} named={nics.length > 1} />)}<ErrorMessage of={failure} /></Part>;
}
