/** The hosts' connections to the networks outside the cloud. */
import type { VNode } from "preact";
import type { Host } from "../data/types.gen.ts";
import { Condition } from "../parts/mark.tsx";
import { edgeWords as w } from "../words/hosts.ts";

/** A row for each BGP session, and for each host whose BIRD has a problem. It is empty if no host uses BGP. */
export function BGPSessions({ hosts }: { hosts: readonly Host[] }): VNode | null {
  const speakers = hosts.filter((h) => (h.Edge?.BGP ?? []).length > 0 || (h.Edge?.BGPProblem ?? "") !== "");
  if (speakers.length === 0) return null;
  return (
    <section>
      <h2>{w.bgp}</h2>
      <table class="table">
        <thead><tr><th>{w.host}</th><th>{w.peer}</th><th class="p2">{w.as}</th><th>{w.state}</th></tr></thead>
        <tbody>{speakers.map((h) => <Sessions key={h.ID} h={h} />)}</tbody>
      </table>
    </section>
  );
}

function Sessions({ h }: { h: Host }): VNode {
  const problem = h.Edge?.BGPProblem ?? "";
  return (
    <>
      {h.Edge?.BGP?.map((s) => (
        <tr key={s.Peer}>
          <td>{h.Name}</td>
          <td>{s.Peer}</td>
          <td class="p2">{s.AS}</td>
          <td class="tall">
            {!h.Up ? <Condition is="stopped">{w.unknown}</Condition>
              : <Condition is={s.State === "Established" ? "running" : "failed"}>{s.State.toLowerCase()}</Condition>}
            {h.Up && s.Error !== "" && <p class="why">{s.Error}</p>}
          </td>
        </tr>
      ))}
      {problem !== "" && (
        <tr><td>{h.Name}</td><td /><td class="p2" /><td class="tall"><Condition is="failed">{w.failed}</Condition><p class="why">{problem}</p></td></tr>
      )}
    </>
  );
}
