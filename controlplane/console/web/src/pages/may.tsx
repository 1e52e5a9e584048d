/** Shows whether a principal may perform an action, and why. It uses the same evaluation as a real call. For the operator. */
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { json } from "../data/api.ts";
import type { AccessExplanation } from "../data/types.gen.ts";
import { Mark } from "../parts/mark.tsx";
import { Part, ErrorMessage, useSubmit } from "../parts/parts.tsx";
import { pageWords } from "../words/pages.ts";

const w = pageWords.may;

export function May(): VNode {
  const form = useRef<HTMLFormElement>(null);
  const [e, set] = useState<AccessExplanation | null>(null);
  const [busy, error, ask] = useSubmit(async () => {
    set(null);
    const query = new URLSearchParams([...new FormData(form.current ?? undefined)].map(([k, v]) => [k, String(v).trim()]));
    set(await json<AccessExplanation>(`operator/access/explain?${query}`));
  });
  return (
    <Part title={w.title}>
      <form class="row wrap" ref={form} onSubmit={ask}>
        <input class="input cidr" name="who" required aria-label={w.who} placeholder={w.who} />
        <input class="input cidr" name="action" required aria-label={w.action} placeholder="StopInstances" />
        <input class="input narrow" name="resource" aria-label={w.resource} placeholder={w.resource} />
        <button class="btn" disabled={busy}>{w.ask}</button>
      </form>
      <ErrorMessage of={error} />
      {e !== null && (
        <div role="status">
          <p class="row"><Mark is={e.decision === "allowed" ? "done" : "no"} /><b>{e.decision === "allowed" ? w.yes : w.no}</b></p>
          <p class="why">{e.because}</p>
          {(e.statements ?? []).map((s) => <p class="why">{w.by(s.effect, s.policy, s.statement, s.line)}</p>)}
        </div>
      )}
    </Part>
  );
}
