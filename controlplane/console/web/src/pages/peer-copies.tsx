/** The second copies of snapshots, images, buckets and the state. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import type { PeerCopies } from "../data/types.gen.ts";
import { peerCopiesForm, stopPeerCopiesForm, verifyPeerCopiesForm } from "../forms/replication.ts";
import { When } from "../parts/cells.tsx";
import { openForm, type Form } from "../parts/form.ts";
import { explained } from "../parts/mark.tsx";
import { Menu, type MenuItem } from "../parts/menu.tsx";
import { Command, ErrorMessage, Part } from "../parts/parts.tsx";
import { hostPageWords } from "../words/host-pages.ts";
import { peerCopyWords as w } from "../words/replication.ts";

type Item = NonNullable<PeerCopies["items"]>[number];

function stateOf(i: Item): VNode {
  if (i.problem !== undefined) return explained("failed", w.states.problem, i.problem);
  if (i.pending === true) return explained("pending", w.states.pending);
  return explained("running", w.states.complete, i.repaired_on && w.repaired(i.repaired_on));
}

const line = (i: Item): VNode => (
  <tr>
    <td class="tall reason">{w.item(i.kind, i.names ?? [])}</td>
    <td class="p2">{i.hosts?.join(", ")}</td>
    <td class="tall">{stateOf(i)}</td>
    <td class="p2">{i.saved !== undefined && <When at={new Date(i.saved)} />}</td>
    <td class="p3">{i.verified !== undefined && <When at={new Date(i.verified)} />}</td>
  </tr>
);

function Actions({ of }: { of: PeerCopies }): VNode {
  if (!of.enabled) return <button class="btn small" onClick={() => openForm(peerCopiesForm(of))}>{w.turnOn}…</button>;

  const item = (form: Form): MenuItem => ({ name: `${form.action}…`, danger: form.danger === true, run: () => openForm(form) });
  return <Menu label={`${hostPageWords.actions}: ${w.title}`} items={[verifyPeerCopiesForm, peerCopiesForm(of), stopPeerCopiesForm].map(item)} />;
}

export function PeerCopyList(): VNode {
  const [status, failure] = useLoaded(() => json<PeerCopies>("operator/peer-copies"), [useCloud().refreshed], { keep: true, pause: () => 5000 });
  const items = status?.items ?? [], c = w.columns;
  return (
    <Part title={w.title} more={status !== undefined && <span class="push"><Actions of={status} /></span>}>
      <ErrorMessage of={failure} />
      {status !== undefined && <p class="quiet">{w.state(status.enabled, status.interval_seconds ?? 0)} {w.about}</p>}
      {status?.key_unseen === true && <div class="notice warn"><div><p>{w.keyUnseen}</p><Command text="mica backup key" /></div></div>}
      {status?.enabled === true && items.length === 0 && <p class="quiet">{w.none}</p>}
      {items.length > 0 && (
        <table class="table">
          <thead><tr><th>{c.data}</th><th class="p2">{c.hosts}</th><th>{c.state}</th><th class="p2">{c.saved}</th><th class="p3">{c.verified}</th></tr></thead>
          <tbody>{items.map(line)}</tbody>
        </table>
      )}
    </Part>
  );
}
