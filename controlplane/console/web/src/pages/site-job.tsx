/** A recovery, a drill or a move, with the result for each instance. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import { isCanceled, jobState } from "../data/job-state.ts";
import type { SiteJob } from "../data/types.gen.ts";
import { sitePath } from "../forms/sites.tsx";
import { When } from "../parts/cells.tsx";
import { confirm } from "../parts/form.ts";
import { Panel } from "../parts/layout.tsx";
import { explained } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { Status } from "../parts/status.tsx";
import { siteWords as w } from "../words/sites.ts";

type Result = NonNullable<SiteJob["results"]>[number];

export const isActive = (j: SiteJob): boolean => j.state !== "succeeded" && j.state !== "failed";

function outcomeOf(j: SiteJob, r: Result): VNode {
  const id = j.kind === "drill" ? undefined : r.instance;
  const remarks = [id, r.error, ...r.notes ?? [], r.kept && w.kept(r.kept.join(", "))].filter(Boolean).join(" ");
  if (r.error !== undefined) return explained("failed", w.results.failed, remarks);
  if (r.stage !== undefined) return isActive(j) ? explained("pending", w.results.waiting) : explained("failed", w.results.failed);
  if (j.kind !== "recovery") return explained("running", j.kind === "drill" ? w.results.passed : w.results.moved, remarks);
  if (r.action === "existing") return explained("stopped", w.results.existing, remarks);
  return r.runs === true ? explained("running", w.results.running, remarks) : explained("stopped", w.results.stopped, remarks);
}

const line = (j: SiteJob, r: Result): VNode => (
  <tr key={r.id}>
    <td class="tall">{r.name}</td>
    <td class="tall">
      {outcomeOf(j, r)}
      {r.console !== undefined && <details><summary>{w.console}</summary><pre class="transcript">{r.console}</pre></details>}
    </td>
    <td class="p2 num">{r.took !== undefined && `${Math.round(r.took / 1e9)} s`}</td>
  </tr>
);

/** `listed` comes from the site's status, which has no results. */
export function SiteJobPanel({ listed }: { listed: SiteJob }): VNode {
  const load = (): Promise<SiteJob> => json(`${sitePath(listed.site)}/jobs/${listed.id}`);
  const [j = listed, failure] = useLoaded(load, [listed.id], { keep: true, pause: (now) => (now === undefined || isActive(now) ? 1000 : null) });
  const cancel = (): void => confirm({ action: w.cancel, text: w.cancels, run: () => json(`operator/jobs/${j.id}/cancel`, "POST") });
  const c = w.resultColumns;

  return (
    <Panel title={w.job(j.kind)} more={
      <span class="push row wrap"><When at={new Date(j.created)} />{j.state === "running" && <button class="btn small" onClick={cancel}>{w.cancel}…</button>}</span>
    }>
      <p class="row wrap" role="status">
        <Status is={jobState(j.state, j.error)} />
        <span class="reason">{j.progress ?? (isCanceled(j.error) ? undefined : j.error)}</span>
      </p>
      <ErrorMessage of={failure} />
      {j.results !== undefined && (
        <table class="table">
          <thead><tr><th>{c.instance}</th><th>{c.result}</th><th class="p2 num">{c.after}</th></tr></thead>
          <tbody>{j.results.map((r) => line(j, r))}</tbody>
        </table>
      )}
    </Panel>
  );
}
