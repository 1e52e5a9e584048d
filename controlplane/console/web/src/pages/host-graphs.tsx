/** What a host uses, from the CloudWatch namespace Mica/Hosts of the operator account. */
import type { VNode } from "preact";
import type { Host } from "../data/types.gen.ts";
import { usePeriod, useUsage } from "../parts/graph.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { setQuery } from "../parts/route.ts";
import { hostWords } from "../words/hosts.ts";

export function HostGraphs({ host, all }: { host: Host; all: readonly Host[] }): VNode {
  const [period, periodMenu] = usePeriod();
  const metric = (name: string): string[] => ["Mica/Hosts", name, "HostId", host.ID];
  const [figures, error, empty] = useUsage({ region: host.Region, metric, disk: "Disk", seconds: 10 }, period);
  const why = !host.Up ? hostWords.down(host.Name) : host.Guests === 0 ? hostWords.idle(host.Name) : empty ? hostWords.noMetrics : "";
  const hostMenu = (
    <select aria-label={hostWords.host} value={host.ID} onChange={(e) => setQuery("host", e.currentTarget.value)}>
      {all.map((h) => <option key={h.ID} value={h.ID}>{h.Name}</option>)}
    </select>
  );
  return (
    <div class="graphs host">
      <Part title={hostWords.usage} more={<>{all.length > 1 && hostMenu}{periodMenu}</>}>
        <ErrorMessage of={error} />
        {why !== "" && <p class="quiet">{why}</p>}
        {figures}
      </Part>
    </div>
  );
}
