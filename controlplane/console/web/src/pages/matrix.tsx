/** The reachability matrix between all groups of instances and the internet. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { useCloud, type Cloud } from "../data/cloud.ts";
import type { ReachEnd, Reaches } from "../data/types.gen.ts";
import { Head } from "../parts/head.tsx";
import { Mark } from "../parts/mark.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { setQuery, useRoute } from "../parts/route.ts";
import { pageWords } from "../words/pages.ts";

const w = pageWords.matrix, reach = pageWords.reach;

function called(c: Cloud, e: ReachEnd): string {
  if (e.count === 0) return w.internet;
  const id = e.instances?.[0] ?? "";
  return w.more(c.instances.get(id)?.name || id, e.count);
}

export function Matrix(): VNode {
  const c = useCloud();
  const query = useRoute().searchParams;
  const regions = c.regions;
  const region = query.get("region") ?? regions[0] ?? "", protocol = query.get("protocol") ?? "tcp", port = query.get("port") ?? "22";
  const [found, setFound] = useState<Reaches | null>(null);
  const [, error, run] = useWork();
  useEffect(() => run(async () => {
    if (protocol === "icmp" || /^[1-9][0-9]{0,4}$/.test(port)) setFound(await json<Reaches>(`reach/${region}?protocol=${protocol}&port=${port}`));
  }), [region, protocol, port, c.rest, c.instances.size]);
  const ends = found?.ends ?? [];
  const cell = (from: ReachEnd, to: ReachEnd, code: string): VNode => {
    if (code === "-") return <td class="none" />;
    const said = `${called(c, from)} → ${called(c, to)}: ${code === "" ? w.yes : `${w.no}. ${reach.codes[code as keyof typeof reach.codes] ?? code}`}`;
    const ask = `/network?${new URLSearchParams({ from: from.instances?.[0] ?? "", to: (to === from ? to.instances?.[1] : to.instances?.[0]) ?? "", protocol, port })}`;
    return <td class={code === "" ? "yes" : ""}><a href={ask} title={said} aria-label={said}>{code === "" ? <Mark is="done" /> : <span class="dot" />}</a></td>;
  };
  return (
    <>
      <Head />
      <div class="row wrap">
        {regions.length > 1 && <select class="input narrow" aria-label="Region" value={region} onChange={(e) => setQuery("region", e.currentTarget.value)}>{regions.map((r) => <option>{r}</option>)}</select>}
        <select class="input port" aria-label={reach.protocol} value={protocol} onChange={(e) => setQuery("protocol", e.currentTarget.value)}>{Object.entries(reach.protocols).map(([k, name]) => <option key={k} value={k}>{name}</option>)}</select>
        {protocol !== "icmp" && <input class="input port" aria-label={reach.portLabel} value={port} inputMode="numeric" pattern="[0-9]{1,5}" onInput={(e) => setQuery("port", e.currentTarget.value)} />}
        <span class="quiet">{w.help}</span>
      </div>
      <ErrorMessage of={error} />
      {found !== null && (ends.length < 2 ? <p class="quiet">{w.none}</p> : (
        <div class="matrix" tabIndex={0}>
          <table>
            <thead><tr><td />{ends.map((e) => <th scope="col"><span class="cut" title={called(c, e)}>{called(c, e)}</span></th>)}</tr></thead>
            <tbody>{ends.map((from, n) => (
              <tr><th scope="row"><span class="cut" title={called(c, from)}>{called(c, from)}</span>{from.groups !== undefined && <span class="faint cut">{from.groups.join(", ")}</span>}</th>{ends.map((to, m) => cell(from, to, found.ways?.[n]?.[m] ?? "-"))}</tr>
            ))}</tbody>
          </table>
        </div>
      ))}
      {found !== null && found.left > 0 && <p class="quiet">{w.left(found.left)}</p>}
    </>
  );
}
