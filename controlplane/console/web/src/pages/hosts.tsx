/** The list of hosts. */
import { Server } from "lucide";
import type { VNode } from "preact";
import { useFleet } from "../data/fleet.ts";
import { diskOf, guestMemoryMiB, hostLink, shortVersion } from "../data/hosts.ts";
import type { Host } from "../data/types.gen.ts";
import { textOf } from "../parts/cell-values.ts";
import { Link } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { Loading, Nothing } from "../parts/layout.tsx";
import { Menu } from "../parts/menu.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { Share } from "../parts/share.tsx";
import { useSorted, type SortColumn } from "../parts/sorted.tsx";
import { natural, words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { hostPageWords as w } from "../words/host-pages.ts";
import { hostWords } from "../words/hosts.ts";
import { bytes } from "../words/sizes.ts";
import { AddHost } from "./add-host.tsx";
import { hostNotes, hostState, useHostActions } from "./host-actions.tsx";

const columns: readonly SortColumn<Host>[] = [
  ["Name", (h) => h.Name],
  ["State", (h) => textOf(hostState(h))],
  [w.cpu, (h) => h.Load?.CPU ?? -1, "p2"],
  [w.memory, (h) => h.UsedMemoryMiB / guestMemoryMiB(h), "p2"],
  [w.resident, (h) => h.Load?.GuestResident ?? -1, "num p4"],
  [w.swapped, (h) => h.Load?.GuestSwapped ?? -1, "num p4"],
  [w.disk, (h) => diskOf(h).used / (diskOf(h).size || 1), "p3"],
  [w.instances, (h) => h.Guests, "num p2"],
  ["Zone", (h) => `${h.Zone} ${h.Rack}`, "p3"],
  ["Version", (h) => h.Program, "p4"],
];

const unknown = <span class="faint" title={w.unmeasured}>–</span>;

const measured = (size: number | null | undefined): VNode | string => typeof size === "number" ? bytes(size) : unknown;

function Amount({ used, size }: { used: number; size: number }): VNode {
  if (size <= 0) return unknown;
  return <span class="measure"><Share of={used / size} /><span class="faint p4">{w.of(bytes(size * 2 ** 20))}</span></span>;
}

function Line({ h }: { h: Host }): VNode {
  const { primary, others, feedback } = useHostActions(h);
  const cpu = h.Load?.CPU ?? null;
  return (
    <tr>
      <td>
        <span class="row"><Link to={hostLink(h.ID)} name={h.Name} />{h.Arch === "arm64" && <span class="tag">{h.Arch}</span>}</span>
        <span class="sub">{h.Zone}</span>
      </td>
      <td class="tall">
        {hostState(h)}
        {hostNotes(h).map((note) => <p key={note} class="why">{note}</p>)}
        {feedback}
      </td>
      <td class="p2">
        {cpu === null ? unknown : <span class="measure"><Share of={cpu / 100} /><span class="faint p4">{w.ofCPUs(h.VCPUs)}</span></span>}
      </td>
      <td class="p2"><Amount used={h.UsedMemoryMiB} size={guestMemoryMiB(h)} /></td>
      <td class="num p4">{measured(h.Load?.GuestResident)}</td>
      <td class="num p4">{measured(h.Load?.GuestSwapped)}</td>
      <td class="p3"><Amount {...diskOf(h)} /></td>
      <td class="num p2"><a class="link" href={hostLink(h.ID, "instances")} aria-label={hostWords.instancesOn(h.Guests, h.Name)}>{h.Guests}</a></td>
      <td class="p3 quiet">{h.Zone}{h.Rack !== "" && `, ${h.Rack}`}</td>
      <td class="p4 quiet" title={h.Program}>{shortVersion(h.Program ?? "")}</td>
      <td class="num">
        <span class="row">
          {!h.Up && <button class="btn small" disabled={primary.disabled} onClick={primary.run}>{primary.name}</button>}
          <Menu label={words.actionsOf(h.Name)} items={h.Up ? [primary, ...others] : others} />
        </span>
      </td>
    </tr>
  );
}

export function Hosts(): VNode {
  const c = useFleet();
  const [headings, hosts] = useSorted("hosts", c.hosts.toSorted((a, b) => natural(a.Name, b.Name)), columns);
  return (
    <>
      <Head>
        {hosts.length > 0 && <span class="quiet">{w.sum(hosts.filter((h) => h.Up).length, hosts.length)}</span>}
        <AddHost />
      </Head>
      {c.operatorFailure !== null && <div><b>{hostWords.unlisted}</b><ErrorMessage of={c.operatorFailure} /></div>}
      {!c.hostsKnown && c.operatorFailure === null && <Loading />}
      {c.hostsKnown && hosts.length === 0 && <Nothing icon={Server} text={pageWords.hosts.none} />}
      {hosts.length > 0 && (
        <table class="table hosts">
          <thead><tr>{headings}<td /></tr></thead>
          <tbody>{hosts.map((h) => <Line key={h.ID} h={h} />)}</tbody>
        </table>
      )}
    </>
  );
}
