/** To what time a replicated instance is recoverable. Only the operator can read that. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Replication } from "../data/types.gen.ts";
import { Mark } from "../parts/mark.tsx";
import { Part } from "../parts/parts.tsx";
import { moment } from "../words.ts";
import { replicaWords as w } from "../words/hosts.ts";

export function Replica({ id }: { id: string }): VNode | null {
  const [all] = useLoaded(() => json<Replication>("operator/replication"), [], { pause: () => 30_000 });
  const s = all?.instances?.find((x) => x.instance === id);
  if (s === undefined) return null;

  const on = s.recoverable_on ?? "";
  const state = s.recoverable_to === undefined ? w.none : s.current === true ? w.current(on) : w.to(moment(new Date(s.recoverable_to)), on);
  return (
    <Part title={w.title}>
      <p><Mark is={s.late === true || s.recoverable_to === undefined ? "warn" : "done"} /> {state} {s.late === true && w.late}</p>
      <p class="why">{s.problem !== undefined ? w.problem(s.problem) : s.automatic === true ? w.automatic : w.manual(s.host)}</p>
    </Part>
  );
}
