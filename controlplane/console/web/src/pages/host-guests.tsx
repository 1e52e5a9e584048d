/** The guests of all accounts on a host, with what each takes from it. */
import { Boxes } from "lucide";
import type { VNode } from "preact";
import { hasCode, json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { accountName, fleetCondition } from "../data/fleet-search.ts";
import { fleetLink } from "../data/fleet.ts";
import { useLoaded } from "../data/hooks.ts";
import { diskRate, networkRate } from "../data/hosts.ts";
import { sortedBy } from "../data/sorting.ts";
import type { FleetInstance, GuestLoad, Host } from "../data/types.gen.ts";
import { fleetActions } from "../forms/fleet.ts";
import { Link } from "../parts/cells.tsx";
import { rate } from "../parts/graph.tsx";
import { Nothing } from "../parts/layout.tsx";
import { Condition } from "../parts/mark.tsx";
import { Menu } from "../parts/menu.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { Share } from "../parts/share.tsx";
import { useSorted, type SortColumn } from "../parts/sorted.tsx";
import { words } from "../words.ts";
import { hostPageWords as w } from "../words/host-pages.ts";
import { bytes } from "../words/sizes.ts";

interface Row {
  readonly i: FleetInstance;
  readonly guest: GuestLoad | undefined;
}

/** The host's processors that a guest keeps busy. It is -1 if that is unknown. */
const busyCPUs = ({ guest }: Row): number => ((guest?.Load?.CPU ?? null) === null ? -1 : (guest?.Load?.CPU ?? 0) / 100 * (guest?.VCPUs ?? 0));

const c = w.guestColumns;
const columns: readonly SortColumn<Row>[] = [
  [c.name, ({ i }) => i.Name || i.ID],
  [c.account, ({ i }) => accountName(i.Account), "p3"],
  [c.state, ({ i }) => fleetCondition(i).label, "p2"],
  [c.cpu, busyCPUs],
  [c.memory, ({ guest }) => (guest?.MemoryMiB ?? 0) * (guest?.Load?.Memory ?? 100), "p2"],
  [c.disk, ({ guest }) => diskRate(guest?.Load) ?? -1, "num p2"],
  [c.network, ({ guest }) => networkRate(guest?.Load) ?? -1, "num p2"],
];

const unknown = <span class="faint" title={w.unmeasured}>–</span>;
const rateCell = (value: number | undefined): VNode | string => (value === undefined ? unknown : rate(value));

function shareCell(percent: number | null | undefined, note: string): VNode {
  const measured = typeof percent === "number";
  return <span class="measure">{measured ? <Share of={percent / 100} /> : unknown}<span class="faint p4">{note}</span></span>;
}

function Line({ row, own }: { row: Row; own: boolean }): VNode {
  const { i, guest } = row;
  const name = i.Name || i.ID, condition = fleetCondition(i), busy = busyCPUs(row);
  return (
    <tr>
      <td><Link to={own ? `/instances/${i.ID}` : fleetLink({ find: i.ID })} name={name} /></td>
      <td class="p3"><Link to={`/accounts/${i.Account}`} name={accountName(i.Account)} /></td>
      <td class="p2" title={condition.why}><Condition is={condition.shape}>{condition.label}</Condition></td>
      <td>{shareCell(guest?.Load?.CPU, busy < 0 ? "" : w.busyCPUs(busy, guest?.VCPUs ?? 0))}</td>
      <td class="p2">{shareCell(guest?.Load?.Memory, guest === undefined ? "" : w.of(bytes(guest.MemoryMiB * 2 ** 20)))}</td>
      <td class="num p2">{rateCell(diskRate(guest?.Load))}</td>
      <td class="num p2">{rateCell(networkRate(guest?.Load))}</td>
      <td class="num"><Menu label={words.actionsOf(name)} items={fleetActions(i)} /></td>
    </tr>
  );
}

export function HostGuests({ host }: { host: Host }): VNode {
  const cloud = useCloud();
  const [guests, failure] = useLoaded(() => json<GuestLoad[]>(`operator/hosts/${host.ID}/guests`), [host.ID], { keep: true, pause: () => 5000 });
  const byID = new Map(guests?.map((guest) => [guest.Instance, guest]));
  const here = cloud.fleet.Instances.filter((i) => i.Host === host.ID && i.State !== "stopped");
  const busiestFirst = sortedBy(here.map((i): Row => ({ i, guest: byID.get(i.ID) })), busyCPUs, true);
  const [headings, rows] = useSorted("guests", busiestFirst, columns);

  if (rows.length === 0) return <Nothing icon={Boxes} text={w.noGuests} />;
  return (
    <>
      {!hasCode(failure, "UnknownRoute") && <ErrorMessage of={failure} />}
      <table class="table guests">
        <thead><tr>{headings}<td /></tr></thead>
        <tbody>{rows.map((row) => <Line key={row.i.ID} row={row} own={row.i.Account === cloud.session?.account} />)}</tbody>
      </table>
      <p class="quiet">{w.guestHelp} <a href={fleetLink({ host: host.ID })}>{w.allInstances}</a></p>
    </>
  );
}
