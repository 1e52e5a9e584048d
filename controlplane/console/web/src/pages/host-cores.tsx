import type { VNode } from "preact";
import type { Host } from "../data/types.gen.ts";
import { coreWords as w } from "../words/hosts.ts";

/** The NUMA nodes that have dedicated cores, or guests that still hold some. It is empty if no host has such a node. */
export function DedicatedCores({ hosts }: { hosts: readonly Host[] }): VNode | null {
  const rows = hosts.flatMap((h) => (h.NUMA ?? []).filter((n) => n.Cores > 0 || n.Guests !== undefined).map((n) => ({ h, n })));
  if (rows.length === 0) return null;
  return (
    <section>
      <h2>{w.title}</h2>
      <table class="table">
        <thead><tr><th>{w.node}</th><th class="p3">{w.cpus}</th><th>{w.cores}</th><th>{w.hugePages}</th><th class="p2">{w.instances}</th></tr></thead>
        <tbody>
          {rows.map(({ h, n }) => (
            <tr key={`${h.ID}/${n.ID}`}>
              <td>{w.nodeOf(h.Name, n.ID)}</td>
              <td class="p3">{n.DedicatedCPUs}</td>
              <td>{w.used(n.UsedCores, n.Cores)}</td>
              <td>{w.used(n.UsedHugeMiB, n.HugeMiB)} MiB</td>
              <td class="p2 tall">{n.Guests?.map((g) => <p key={g.Instance}>{w.pinned(g.Instance, g.CPUs)}</p>)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
