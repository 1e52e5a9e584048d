/** Tests a packet: whether it arrives, its path, and what blocks it. */
import type { VNode } from "preact";
import { useEffect, useId, useState } from "preact/hooks";
import { cloud, useCloud, type Instance } from "../data/cloud.ts";
import { groupToOpen, sharedWarning } from "../data/groups.ts";
import { namesOf } from "../data/network.ts";
import { gatewayOf, letIn, tryPacket, type Way } from "../data/packet.ts";
import { confirm } from "../parts/form.ts";
import { DraftInput } from "../parts/draft.tsx";
import { Mark } from "../parts/mark.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { setQuery, useRoute } from "../parts/route.ts";
import { pageWords } from "../words/pages.ts";

const w = pageWords.reach;

/** Finds the instance that the user's text identifies. Null means the internet. */
function whom(text: string): Instance | null | undefined {
  const t = text.trim();
  if (t === "" || t === w.internet) return null;
  return cloud.instances.get(t) ?? [...cloud.instances.values()].find((i) => i.state !== "terminated" && (i.name === t || i.address === t || i.publicAddress === t));
}

const known = (text: string): Instance | null => {
  const i = whom(text);
  if (i === undefined) throw new Error(w.unknown(text));
  return i;
};

function Pick({ label, value, set }: { label: string; value: string; set: (to: string) => void }): VNode {
  const c = useCloud();
  const id = useId();
  const shown = c.instances.get(value)?.name || value;
  return (
    <div class="field"><label for={id}>{label}</label>
      <DraftInput class="input" id={id} list={`${id}-all`} value={shown} placeholder={w.internet} commit={(typed) => set(whom(typed)?.id ?? typed)} />
      <datalist id={`${id}-all`}>{[...c.instances.values()].filter((i) => i.state !== "terminated").slice(0, 1000).map((i) => <option key={i.id} value={i.name || i.id}>{i.address}</option>)}</datalist>
    </div>
  );
}

interface Props {
  /** The destination, if the form does not ask for it. */
  readonly to?: Instance;
  /** Counts the changes that may affect the path. */
  readonly changes: number;
  readonly onWay?: (way: Way | null) => void;
}

/** The query is kept in the URL, so that it can be linked to. */
export function Packet({ to, changes, onWay }: Props): VNode {
  const query = useRoute().searchParams;
  const from = query.get("from") ?? "", target = to?.id ?? query.get("to") ?? "", port = query.get("port") ?? "22", protocol = query.get("protocol") ?? "tcp";
  const [way, setWay] = useState<Way | null>(null);
  const [busy, error, run] = useWork();
  const told = (next: Way | null): void => {
    setWay(next);
    onWay?.(next);
  };
  useEffect(() => told(null), [from, target, port, protocol, changes]); // the path may have changed
  const ask = async (): Promise<void> => {
    await cloud.whole();
    const source = known(from), end = known(target);
    const region = (source ?? end)?.region, vpc = (source ?? end)?.vpc;
    if (region === undefined || vpc === undefined) throw new Error(w.nobodyThere);
    if (source !== null && end !== null && source.region !== end.region) throw new Error(w.apart);
    const parts = await namesOf(region), called = (id: string): string => cloud.instances.get(id)?.name || parts(id);
    const ends = { source: source?.id ?? (await gatewayOf(region, vpc)), destination: end?.id ?? (await gatewayOf(region, vpc)) };
    told(await tryPacket({ region, ...ends, protocol, port: protocol === "icmp" ? "" : port }, called));
  };
  const receiver = whom(target) ?? null;
  const allow = (i: Instance): void => {
    const warning = sharedWarning(groupToOpen(i), i), open = (): Promise<void> => letIn(i, known(from), protocol, port).then(ask);
    if (warning === "") run(open);
    else confirm({ action: w.openShared, text: warning, run: open });
  };
  return (
    <form class="stack packet" onSubmit={(e) => { e.preventDefault(); run(ask); }}>
      <div class={to === undefined ? "ask both" : "ask"}>
        <Pick label={w.source} value={from} set={(v) => setQuery("from", v)} />
        {to === undefined && <Pick label={w.target} value={target} set={(v) => setQuery("to", v)} />}
        <div class="field"><label for="packet-protocol">{w.protocol}</label><select class="input" id="packet-protocol" value={protocol} onChange={(e) => setQuery("protocol", e.currentTarget.value)}>{Object.entries(w.protocols).map(([k, name]) => <option key={k} value={k}>{name}</option>)}</select></div>
        {protocol !== "icmp" && <div class="field"><label for="packet-port">{w.portLabel}</label><input class="input" id="packet-port" value={port} inputMode="numeric" pattern="[0-9]{1,5}" required onInput={(e) => setQuery("port", e.currentTarget.value)} /></div>}
        <button class="btn main" disabled={busy}>{w.send}</button>
      </div>
      <ErrorMessage of={error} />
      {way !== null && (
        <div class="stack" role="status">
          <p class={way.found ? "notice" : "notice bad"}><Mark is={way.found ? "done" : "failed"} /><span><b>{way.found ? w.arrives : w.stopped}</b>{way.stops.map((s) => <span class="stop">{s}</span>)}</span></p>
          {way.closed && receiver !== null && <div><button type="button" class="btn" disabled={busy} onClick={() => allow(receiver)}>{w.let(from === "" ? w.anyone.toLowerCase() : known(from)?.name || from, protocol === "icmp" ? "" : port)}</button></div>}
          {way.hops.length > 0 && <ol class="hops">{way.hops.map((h, n) => <li key={n}><Mark is="done" /><div><p>{h.what}</p><p class="why">{h.why}</p></div></li>)}</ol>}
        </div>
      )}
    </form>
  );
}
