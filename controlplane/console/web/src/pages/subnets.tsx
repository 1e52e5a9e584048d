/** The subnets of all VPCs. */
import type { VNode } from "preact";
import { networksOf, type Subnet, type Vpc } from "../data/network.ts";
import { createSubnetForm, deleteSubnetForm, editSubnetForm } from "../forms/subnets.ts";
import { Called } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";

const w = pageWords.lists;

function row(v: Vpc, s: Subnet): Row {
  const targets = s.ways.map((id) => v.ways.find((x) => x.id === id)?.name ?? id).join(", ");
  return {
    id: s.id,
    cells: [<Called name={s.name || s.id} id={s.cidr} />, ["", s.cidr].includes(s.ipv6) ? s.cidr : `${s.cidr}, ${s.ipv6}`, s.free, targets || w.noWay, v.name, s.zone],
    actions: [formAction(net.edit, () => editSubnetForm(v.region, s.id)), formAction(net.delete, () => deleteSubnetForm(v.region, s.id))],
  };
}

export const Subnets = (): VNode => (
  <List
    main byName title={w.subnets} none={w.noSubnets} create={[createSubnetForm]}
    columns={[["Name"], ["CIDR block", "p2"], ["Available IPs", "num p2"], ["Route targets", "long p2"], ["VPC", "p3"], ["Zone", "p2"]]}
    load={async (region) => (await networksOf(region)).flatMap((v) => v.subnets.map((s) => row(v, s)))}
  />
);
