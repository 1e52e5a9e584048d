/** The map of the network, beside a packet to trace. */
import type { VNode } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { byNeed, condition, useCloud, type Instance } from "../data/cloud.ts";
import { networksOf, type Subnet, type Vpc, type Way } from "../data/network.ts";
import type { Way as PacketWay } from "../data/packet.ts";
import { Head } from "../parts/head.tsx";
import { Loading } from "../parts/layout.tsx";
import { Mark, Named } from "../parts/mark.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { plural } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { Packet } from "./packet.tsx";

const w = pageWords.network;

/** Up to this many route targets of a VPC are drawn as lines. The rest are listed as text. */
const lines = 4;
/** The maximum numbers of a subnet's instances that are shown by name, and that get their own square. */
const written = 30, squares = 200;

export function NetworkMap(): VNode {
  const c = useCloud();
  const query = useRoute().searchParams;
  const [vpcs, setVpcs] = useState<readonly Vpc[] | null>(null);
  const [way, setWay] = useState<PacketWay | null>(null);
  const [, error, run] = useWork();
  const regions = c.regions;
  useEffect(() => run(async () => setVpcs(await c.inAllRegions(networksOf))), [regions.join(" "), c.rest]);
  const inside = useMemo(() => {
    const by = new Map<string, Instance[]>();
    for (const i of c.instances.values()) if (i.state !== "terminated") by.set(i.subnet, [...(by.get(i.subnet) ?? []), i]);
    for (const list of by.values()) list.sort((a, b) => (a.name || a.id).localeCompare(b.name || b.id, "en", { numeric: true }));
    return by;
  }, [c.instances]);
  const from = c.instances.get(query.get("from") ?? ""), to = c.instances.get(query.get("to") ?? "");
  const all = vpcs ?? [];
  const sum = c.failure !== null ? "" : w.sum(all.length, all.reduce((n, v) => n + v.subnets.length, 0), [...inside.values()].reduce((n, l) => n + l.length, 0));
  return (
    <>
      <Head>{vpcs !== null && <span class="quiet">{sum}</span>}</Head>
      <ErrorMessage of={error} />
      <div class="net">
        {vpcs === null && <div>{error === null && <Loading />}</div>}
        {vpcs !== null && (all.length === 0 ? <p class="nothing">{w.none}</p> : <table class="map"><caption class="said">{w.caption}</caption>{all.map((v) => <Part key={v.id} v={v} inside={inside} wide={Math.min(lines, Math.max(...all.map((x) => x.ways.length)))} from={from} to={to} way={way} />)}</table>)}
        <aside class="path" aria-label={w.question}><h2>{w.question}</h2><Packet changes={c.rest} onWay={setWay} /></aside>
      </div>
    </>
  );
}

interface PartProps { readonly v: Vpc; readonly inside: ReadonlyMap<string, readonly Instance[]>; readonly wide: number; readonly from: Instance | undefined; readonly to: Instance | undefined; readonly way: PacketWay | null }

function Part({ v, inside, wide, from, to, way }: PartProps): VNode {
  const first = v.subnets.findIndex((s) => s.id === from?.subnet), last = v.subnets.findIndex((s) => s.id === to?.subnet);
  /** A row's position on the packet's path through the map. */
  const on = (n: number): string => {
    const ends = `${n === first ? " begins" : ""}${n === last ? " ends" : ""}`;
    if (first < 0 || last < 0 || first === last) return ends;
    const top = Math.min(first, last), end = Math.max(first, last);
    return `${ends}${n === top ? " down" : n === end ? " up" : n > top && n < end ? " passes" : ""}`;
  };
  const rails = Array.from({ length: wide }, (_, n) => v.ways[n]);
  return (
    <tbody>
      <tr class="vpc"><th scope="rowgroup" colSpan={3}><b class="name" title={v.id}>{v.name}</b> <span class="faint">{v.cidrs.join(", ")} · {v.region}</span></th>{rails.map((x) => (x === undefined ? <td /> : <th class="station" scope="col"><b>{x.kind}</b><span class="faint cut" title={x.id}>{x.name}</span></th>))}</tr>
      {v.subnets.map((s, n) => <Row key={s.id} v={v} s={s} n={n} on={on(n)} list={inside.get(s.id) ?? []} rails={rails} ends={[from, to].filter((i) => i?.subnet === s.id)} way={way} />)}
    </tbody>
  );
}

interface RowProps { readonly v: Vpc; readonly s: Subnet; readonly n: number; readonly on: string; readonly list: readonly Instance[]; readonly rails: readonly (Way | undefined)[]; readonly ends: readonly (Instance | undefined)[]; readonly way: PacketWay | null }

const stopsAt = (s: Subnet, x: Way): boolean => s.ways.includes(x.id) || s.lost.includes(x.id);

function Row({ v, s, n, on, list, rails, ends, way }: RowProps): VNode {
  const name = (id: string): string => v.ways.find((x) => x.id === id)?.name ?? id;
  const hidden = [...s.ways, ...s.lost].filter((id) => !rails.some((x) => x?.id === id));
  const lead = [s.ways.length > 0 ? w.to(s.ways.map(name).join(", ")) : s.lost.length === 0 ? w.alone : "", ...s.lost.map((id) => w.gone(name(id)))].filter((t) => t !== "").join("; ");
  return (
    <tr class={on}>
      <th scope="row"><a class="name" href={`/instances?find=${s.id}`} title={s.id}>{s.name || s.cidr}</a><span class="faint">{s.name === "" ? s.zone : s.cidr}</span></th>
      <td class="way" aria-hidden="true">{on.includes("ends") && <Mark is={way === null ? "stopped" : way.found ? "done" : "failed"} />}</td>
      <td class="who">
        {list.length === 0 && <span class="faint">{w.noInstances}</span>}
        {list.length > 1 && ends.map((i) => i !== undefined && <b class="end">{i.name || i.id}</b>)}
        {list.length <= written ? <span class="names">{list.map((i) => <Named i={i} />)}</span> : <Squares list={list} ends={ends} to={`/instances?find=${s.id}`} />}
        <span class="words">{lead}</span>{hidden.length > 0 && <span class="faint more">{w.to(hidden.map(name).join(", "))}</span>}
      </td>
      {rails.map((x) => {
        if (x === undefined) return <td class="rail" />;
        const here = stopsAt(s, x), lost = s.lost.includes(x.id);
        const below = v.subnets.slice(n + 1).some((o) => stopsAt(o, x));
        return <td class={`rail${below ? " through" : here ? " to" : ""}${here && !lost ? " stop" : ""}`}>{lost && <span class="lost" title={w.gone(x.name)}><Mark is="failed" /><span class="said">{w.gone(x.name)}</span></span>}{here && !lost && <span class="said">yes</span>}</td>;
      })}
    </tr>
  );
}

/** Draws a square for each instance. If there are too many, each square covers several and shows the most urgent state. */
function Squares({ list, ends, to }: { list: readonly Instance[]; ends: readonly (Instance | undefined)[]; to: string }): VNode {
  const each = Math.ceil(list.length / squares);
  const parts = Array.from({ length: Math.ceil(list.length / each) }, (_, n) => list.slice(n * each, (n + 1) * each));
  const called = (i: Instance | undefined): string => i?.name || (i?.id ?? "");
  return (
    <a class="cells" href={to} aria-label={plural(list.length, "instance")}>{parts.map((p) => {
      const [first] = [...p].sort(byNeed), worst = first && condition(first);
      return <i class={`${worst?.shape ?? ""}${p.some((i) => ends.includes(i)) ? " here" : ""}`} title={p.length === 1 ? `${called(p[0])}: ${worst?.label}` : w.from(called(p[0]), called(p.at(-1)))} />;
    })}{each > 1 && <span class="faint">{plural(list.length, "instance")}</span>}</a>
  );
}
