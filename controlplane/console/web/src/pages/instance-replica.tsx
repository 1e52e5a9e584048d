/** To what time a replicated instance is recoverable. Only the operator can read that. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Replication } from "../data/types.gen.ts";
import { failoverForm } from "../forms/failover.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Mark } from "../parts/mark.tsx";
import { Part } from "../parts/parts.tsx";
import { moment } from "../words.ts";
import { failoverWords } from "../words/host-pages.ts";
import { replicaWords as w } from "../words/hosts.ts";

export function Replica({ id }: { id: string }): VNode | null {
  const c = useCloud();
  const [all] = useLoaded(() => json<Replication>("operator/replication"), [c.refreshed], { pause: () => 30_000 });
  const s = all?.instances?.find((x) => x.instance === id);
  if (s === undefined) return null;

  const down = c.hosts.find((h) => h.Name === s.host && !h.Up);
  const on = s.recoverable_on ?? "";
  const state = s.recoverable_to === undefined ? w.none : s.current === true ? w.current(on) : w.to(moment(new Date(s.recoverable_to)), on);
  return (
    <Part title={w.title} more={<a class="push" href="/replication">{w.all}</a>}>
      <p><Mark is={s.late === true || s.recoverable_to === undefined ? "warn" : "done"} /> {state} {s.late === true && w.late}</p>
      {down === undefined
        ? <p class="why">{s.problem !== undefined ? w.problem(s.problem) : s.automatic === true ? w.automatic : w.manual}</p>
        : <div class="notice bad safer">{w.hostDown(down.Name)}<FormButton label={failoverWords.action} form={() => failoverForm(down.ID, [id])} /></div>}
    </Part>
  );
}
