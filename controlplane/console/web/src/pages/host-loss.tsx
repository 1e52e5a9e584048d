/** What the loss of one host would cost, item by item. The server rehearses the loss on a copy of the state. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { hasCode, json } from "../data/api.ts";
import { accountName } from "../data/fleet-search.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Host, Outlook } from "../data/types.gen.ts";
import { outcomeOf } from "../parts/data-items.tsx";
import { Loading, Panel } from "../parts/layout.tsx";
import { Mark } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { lossWords as w } from "../words/host-pages.ts";
import { sentences } from "./outlook.tsx";

type Item = NonNullable<Outlook["items"]>[number];

/** The fates, from the worst to the best. */
const fates = ["lost", "turned-off", "waits", "by-command", "by-itself"];
const listed = 4;

/** Returns null for a host without an outlook. An older leader has none for a simulated host. */
async function outlookOf(host: string): Promise<Outlook | null> {
  try {
    return (await json<Outlook[]>(`operator/outlook?machine=${host}`))[0] ?? null;
  } catch (e) {
    if (hasCode(e, "NotFound")) return null;
    throw e;
  }
}

function Fate({ i }: { i: Item }): VNode {
  const losesNothing = i.fate !== "lost" && i.saved === undefined && i.starts_on === undefined;
  const why = losesNothing ? i.stopped ?? i.left : outcomeOf(i);
  return (
    <li class="event">
      <Mark is={i.fate === "lost" ? "failed" : i.fate === "by-itself" ? "done" : "warn"} />
      <div>
        <p><b>{i.name ?? i.id}</b> <span class="quiet">{i.kind}, {accountName(i.account)}</span></p>
        {why && <p class="why">{why}</p>}
      </div>
      <span class="tag">{w.fates[i.fate] ?? i.fate}</span>
    </li>
  );
}

export function HostLoss({ host }: { host: Host }): VNode {
  const [outlook, failure] = useLoaded(() => outlookOf(host.ID), [host.ID, host.Up, host.Guests], { keep: true, pause: () => 30_000 });
  const [showsAll, showAll] = useState(false);
  const rank = (i: Item): number => 2 * fates.indexOf(i.fate) + Number(i.instance !== undefined); // instances precede their volumes
  const items = (outlook?.items ?? []).toSorted((a, b) => rank(a) - rank(b));
  return (
    <Panel title={w.title(!host.Up)}>
      <ErrorMessage of={failure} />
      {outlook === undefined ? failure === null && <Loading /> : <p>{outlook === null ? w.noData : sentences(outlook)}</p>}
      {items.length > 0 && (
        <ul class="data-items">{(showsAll ? items : items.slice(0, listed)).map((i) => <Fate key={`${i.kind} ${i.id}`} i={i} />)}</ul>
      )}
      {!showsAll && items.length > listed && <div><button class="btn small" onClick={() => showAll(true)}>{w.showAll(items.length)}</button></div>}
    </Panel>
  );
}
