import type { VNode } from "preact";
import type { ClusterState } from "../data/cluster.ts";
import type { Server } from "../data/types.gen.ts";
import { bucketFailoverForm } from "../forms/failover.tsx";
import { removeServerForm } from "../forms/host-removal.tsx";
import { openForm } from "../parts/form.ts";
import { Mark } from "../parts/mark.tsx";
import { Menu } from "../parts/menu.tsx";
import { Part } from "../parts/parts.tsx";
import { words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { failoverWords, hostFormWords } from "../words/host-pages.ts";

const w = pageWords.servers;

const role = (s: Server): keyof typeof w.roles => (!s.Healthy ? "silent" : s.Leader ? "leads" : s.Voter ? "follows" : s.InRaft ? "standby" : "joining");

/** Shows the servers, the leader, and each server's position in the log. */
export function Servers({ of }: { of: ClusterState }): VNode | null {
  if (of === null) return null;
  if (typeof of === "string") return <Part title={w.title}><p class={of === "lost" ? "notice bad" : "quiet"}>{w[of]}</p></Part>;
  return (
    <Part title={w.title} more={<span class="push quiet">{w.sum(of.Answer, of.Voters, of.CanLose)}</span>}>
      <ul class="servers">{(of.Servers ?? []).map((s) => (
        <li key={s.ID} class="removable">
          <b class="name" title={`${s.ID}, ${s.Version}`}>{s.Name || s.ID}</b>
          <span class="row"><Mark is={!s.Healthy ? "failed" : s.Leader ? "done" : "running"} />{w.roles[role(s)]}{s.Witness && `, ${w.witness}`}{s.Leader && <span class="faint">{w.term(of.Term)}</span>}</span>
          <span class="row wrap">
            <span class="id p2">{s.Address}</span>
            <span class="push faint">{w.position(s.Last, Math.max(0, of.Commit - s.Last))}</span>
          </span>
          <Menu label={words.actionsOf(s.Name || s.ID)} items={[
            !s.Healthy && { name: `${failoverWords.buckets}…`, run: () => openForm(bucketFailoverForm(s)) },
            { name: `${hostFormWords.remove}…`, danger: true, run: () => openForm(removeServerForm(s)) },
          ]} />
          {s.APIAddress?.Held && <p class="quiet">{w.holds(of.APIAddress ?? "")}</p>}
          {s.Err !== "" && <p class="why">{s.Err}</p>}
        </li>
      ))}</ul>
    </Part>
  );
}
