/** The list of LANs. The operator manages all of them, and other users see those that their account may use. */
import type { VNode } from "preact";
import { useCloud } from "../data/cloud.ts";
import { grantedLANs, operatedLANs } from "../data/lans.ts";
import type { OperatedLAN } from "../data/types.gen.ts";
import { addLANForm, editLANForm, removeLANForm } from "../forms/lans.ts";
import { Called } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { count } from "../words.ts";
import { lanWords as w } from "../words/lans.ts";

const Arn = ({ of }: { of: string }): VNode => <span class="id reason">{of}</span>;

function Hosts({ of }: { of: OperatedLAN }): VNode {
  const hosts = of.hosts ?? [];
  const notes = hosts.flatMap((h) => (h.usable && h.warning === undefined ? [] : [`${h.name}: ${h.problem ?? h.warning ?? w.checking}`]));
  return <>{w.usable(hosts.filter((h) => h.usable).length, hosts.length)}{notes.map((note) => <p class="why reason">{note}</p>)}</>;
}

function operatedRow(l: OperatedLAN): Row {
  const device = [l.device, Object.keys(l.host_devices ?? {}).length > 0 && w.perHost, l.vlan !== 0 && w.inVLAN(l.vlan)].filter(Boolean).join(", ");
  return {
    id: l.outpost_arn,
    cells: [
      <Called name={l.name} id="" />, device, <Hosts of={l} />, l.accounts?.map((a) => a.name).join(", "), count(l.instances?.length ?? 0),
      <Arn of={l.outpost_arn} />,
    ],
    actions: [formAction(w.form.editShort, () => editLANForm(l)), formAction(w.form.removeShort, () => removeLANForm(l))],
  };
}

export function LANs(): VNode {
  const t = w.columns;
  if (useCloud().session?.operator !== true) {
    const load = async (region: string): Promise<Row[]> =>
      (await grantedLANs(region)).map((l) => ({ id: l.arn, cells: [<Called name={l.name} id="" />, <Arn of={l.arn} />], actions: [] }));
    return <List main polled title={w.title} none={w.noneGranted} columns={[[t.name], [t.arn]]} load={load} />;
  }
  return (
    <>
      <List
        main polled title={w.title} none={w.none} create={[addLANForm()]}
        columns={[[t.name], [t.device, "p2"], [t.hosts], [t.accounts, "p2"], [t.instances, "num p2"], [t.arn, "p3"]]}
        load={async (region) => (await operatedLANs()).filter((l) => l.region === region).map(operatedRow)}
      />
      <p class="why">{w.about}</p>
    </>
  );
}
