/** What the tabs of Maintenance share: their heading, and the operator's jobs with their progress. */
import type { ComponentChildren, VNode } from "preact";
import { Failure, json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded, type Loaded } from "../data/hooks.ts";
import { isCanceled, jobState } from "../data/job-state.ts";
import type { OperatorJob } from "../data/types.gen.ts";
import { When } from "../parts/cells.tsx";
import { confirm } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Panel, Tabs } from "../parts/layout.tsx";
import { Condition } from "../parts/mark.tsx";
import { ErrorMessage, Meter } from "../parts/parts.tsx";
import { Status } from "../parts/status.tsx";
import { maintenanceWords as w } from "../words/maintenance.ts";

const tabs = [
  [w.tabs.hosts, "/maintenance"],
  [w.tabs.upgrade, "/maintenance/upgrade"],
  [w.tabs.selfTest, "/maintenance/self-test"],
] as const;

/** `children` are the tab's buttons. */
export const MaintenanceHead = ({ tab, children }: { tab: (typeof tabs)[number][1]; children: ComponentChildren }): VNode => (
  <div class="stack sibling-pages">
    <Head><span class="push row wrap">{children}</span></Head>
    <Tabs label={w.tabs.label} tabs={tabs} current={tab} />
  </div>
);

export const isActive = (j: OperatorJob): boolean => j.state !== "succeeded" && j.state !== "failed";

/** The jobs between sites run beside the others, and have their own page. */
const isAboutMachines = (j: OperatorJob): boolean => !["recovery", "drill", "move"].includes(j.kind);

/** Polls the jobs, newest first. A failure keeps the last answer, because these jobs restart the servers. */
export const useOperatorJobs = (): Loaded<OperatorJob[]> =>
  useLoaded(async () => (await json<OperatorJob[]>("operator/jobs")).filter(isAboutMachines), [useCloud().refreshed], {
    keep: true,
    pause: (all) => (all === undefined || all.some(isActive) ? 1000 : 5000),
  });

/** A server that does not answer during a job is no error. */
export function JobsFailure({ jobs, failure }: { jobs: readonly OperatorJob[] | undefined; failure: unknown }): VNode {
  const away = failure instanceof Failure && (failure.status === 0 || failure.status >= 502);
  if (away && jobs?.some(isActive) === true) return <p class="notice" role="status">{w.waitingForServer}</p>;
  return <ErrorMessage of={failure} />;
}

export function EndButton({ j }: { j: OperatorJob }): VNode {
  const again = j.ending === true;
  const cancel = (): void => confirm({
    action: w.cancel(again),
    text: j.kind === "self-test" ? w.cancelsSelfTest : w.cancels(again),
    run: () => json(`operator/jobs/${j.id}/cancel`, "POST"),
  });
  return <button class="btn small" onClick={cancel}>{w.cancel(again)}…</button>;
}

/** One job, with its progress and its log. `children` follow the log. */
export function JobPanel({ j, children }: { j: OperatorJob; children?: ComponentChildren }): VNode {
  const running = j.state === "running";
  const detail = j.progress ?? (isCanceled(j.error) ? undefined : j.error);
  const state = running ? <Condition is="moving">{w.step(j.done, j.steps)}</Condition> : <Status is={jobState(j.state, j.error)} />;

  return (
    <Panel title={w.job(j.kind, j.subject)} more={<span class="push row wrap"><When at={new Date(j.created)} />{running && <EndButton j={j} />}</span>}>
      <div class="work">
        <p class="row wrap" role="status">{state}<span class="reason">{detail} {running && j.ending === true && w.ending}</span></p>
        {running && <Meter share={0} soon={j.done / j.steps} />}
        {j.log !== undefined && <pre class="transcript">{j.log.join("\n")}</pre>}
        {children}
      </div>
    </Panel>
  );
}
