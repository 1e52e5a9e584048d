/** Charts that compare the hosts' load. */
import type { VNode } from "preact";
import type { HostSummary } from "../data/types.gen.ts";
import { Graph, percent, usePeriod, usePoints } from "../parts/graph.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { homeWords as w } from "../words/home.ts";

/** More lines could not be told apart. */
const mostLines = 5;

const metrics = [[w.cpu, "CPUUtilization"], [w.memoryUsed, "MemoryUtilization"]] as const;

/** Shows the first hosts of one region, because a request for metrics covers one region. */
export function HostsLoad({ hosts }: { hosts: readonly HostSummary[] }): VNode {
  const [period, periodMenu] = usePeriod();
  const region = hosts[0]?.region ?? "";
  const some = hosts.filter((h) => h.region === region).slice(0, mostLines);
  const queries = metrics.flatMap(([, name]) => some.map((h, n) => ({ id: `m${name}${n}`, metric: ["Mica/Hosts", name, "HostId", h.id], stat: "Average" })));
  const [data, error] = usePoints(region, queries, period);

  const linesOf = (name: string) => some.map((h, n) => ({ label: h.name, points: data.find((r) => r.id === `m${name}${n}`)?.points ?? [] }));
  return (
    <Part title={w.load} more={periodMenu}>
      <ErrorMessage of={error} />
      <div class="figures">{metrics.map(([title, name]) => <Graph key={name} title={title} period={period} lines={linesOf(name)} shown={percent} top={100} />)}</div>
    </Part>
  );
}
