/** What a host uses, from the CloudWatch namespace Mica/Hosts of the operator account. */
import type { VNode } from "preact";
import type { Host } from "../data/types.gen.ts";
import { Graph, usePeriod, usePoints } from "../parts/graph.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { setQuery } from "../parts/route.ts";
import { words } from "../words.ts";
import { hostWords } from "../words/hosts.ts";

const w = words.graphs;

/** A host reports the bytes of this many seconds in each sample. */
const sampleSeconds = 10;

const percent = (value: number): string => `${value.toFixed(value > 0 && value < 10 ? 1 : 0)}%`;

function rate(bytes: number): string {
  const perSecond = bytes / sampleSeconds, power = Math.max(0, Math.min(3, Math.floor(Math.log10(perSecond) / 3)));
  return `${Math.round(perSecond / 1000 ** power)} ${["B", "kB", "MB", "GB"][power]}/s`;
}

const graphs = [
  { title: w.cpu, shown: percent, top: 100, lines: [["CPUUtilization", ""]] },
  { title: w.memory, shown: percent, top: 100, lines: [["MemoryUtilization", ""]] },
  { title: w.disk, shown: rate, top: 1, lines: [["DiskReadBytes", w.read], ["DiskWriteBytes", w.written]] },
  { title: w.network, shown: rate, top: 1, lines: [["NetworkIn", w.received], ["NetworkOut", w.sent]] },
] as const;

export function HostGraphs({ host, all }: { host: Host; all: readonly Host[] }): VNode {
  const [period, periodMenu] = usePeriod();
  const queries = graphs.flatMap((g) => g.lines.map(([name]) => ({ id: `m${name}`, metric: ["Mica/Hosts", name, "HostId", host.ID], stat: "Average" })));
  const [data, wrong] = usePoints(host.Region, queries, period);
  const empty = data.size > 0 && [...data.values()].every((points) => points.length === 0);
  const why = !host.Up ? hostWords.down(host.Name) : host.Guests === 0 ? hostWords.idle(host.Name) : empty ? hostWords.noMetrics : "";
  const hostMenu = (
    <select aria-label={hostWords.host} value={host.ID} onChange={(e) => setQuery("host", e.currentTarget.value)}>
      {all.map((h) => <option key={h.ID} value={h.ID}>{h.Name}</option>)}
    </select>
  );
  return (
    <div class="graphs host">
      <Part title={hostWords.usage} more={<>{all.length > 1 && hostMenu}{periodMenu}</>}>
        <ErrorMessage of={wrong} />
        {why !== "" && <p class="quiet">{why}</p>}
        <div class="figures">{graphs.map((g) => (
          <Graph key={g.title} title={g.title} shown={g.shown} top={g.top}
            lines={g.lines.map(([name, label]) => ({ label, points: data.get(`m${name}`) ?? [] }))} />
        ))}</div>
      </Part>
    </div>
  );
}
