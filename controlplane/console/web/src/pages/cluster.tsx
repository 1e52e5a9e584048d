/** What concerns all machines together. */
import type { VNode } from "preact";
import { useCluster } from "../data/cluster.ts";
import { useFleet } from "../data/fleet.ts";
import { Head } from "../parts/head.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { hostWords } from "../words/hosts.ts";
import { CPUModels } from "./cpu-models.tsx";
import { Encryption } from "./encryption.tsx";
import { BGPSessions } from "./host-edge.tsx";
import { FoldedLog } from "./log.tsx";
import { Rebalancing } from "./rebalancing.tsx";
import { Servers } from "./servers.tsx";

export function Cluster(): VNode {
  const c = useFleet();
  const cluster = useCluster();
  return (
    <>
      <Head />
      <ErrorMessage of={c.operatorFailure} />
      <div class="cluster">
        <Servers of={cluster} />
        {c.hosts.length > 1 ? <><CPUModels /><Rebalancing /><Encryption /></> : c.hostsKnown && <p class="quiet">{hostWords.needsSecond}</p>}
        <BGPSessions hosts={c.hosts} />
      </div>
      <FoldedLog />
    </>
  );
}
