/** What a host uses, from the CloudWatch namespace Mica/Hosts of the operator account. */
import type { VNode } from "preact";
import type { Host } from "../data/types.gen.ts";
import { usePeriod, useUsage } from "../parts/graph.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { hostWords } from "../words/hosts.ts";

export function HostGraphs({ host }: { host: Host }): VNode {
  const [period, periodMenu] = usePeriod();
  const metric = (name: string): string[] => ["Mica/Hosts", name, "HostId", host.ID];
  const [figures, error, empty] = useUsage({ region: host.Region, metric, disk: "Disk", seconds: 10, ioWait: true }, period);
  const why = !host.Up ? hostWords.down(host.Name) : empty ? hostWords.noMetrics : "";
  return (
    <div class="graphs host">
      <Part title={hostWords.usage} more={periodMenu}>
        <ErrorMessage of={error} />
        {why !== "" && <p class="quiet">{why}</p>}
        {figures}
      </Part>
    </div>
  );
}
