/** The progress and the result of an instance's latest migration. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json, target } from "../data/api.ts";
import { cloud, hostName, useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { isCanceled } from "../data/job-state.ts";
import type { AccountJob } from "../data/jobs.ts";
import type { AnyAccountJob } from "../data/types.gen.ts";
import { since } from "../words.ts";
import { migrateWords as w } from "../words/fleet-actions.ts";
import { ErrorMessage, useWork } from "./parts.tsx";

type Migration = Pick<AnyAccountJob, "id" | "state" | "created" | "progress" | "error" | "to" | "cancelable" | "ended">;

interface Subject {
  readonly id: string;
  readonly region: string;
}

/** Only the operator's view of the job names the hosts and the cause of a failure. */
async function latestMigration(i: Subject): Promise<Migration | null> {
  if (cloud.session?.operator === true) {
    const all = await json<AnyAccountJob[]>(`operator/account-jobs?instance=${i.id}`);
    return all.find((j) => j.kind === "migration") ?? null;
  }

  const { Jobs = [] } = await target<{ Jobs?: AccountJob[] }>(i.region, "jobs", "MicaJobs.ListJobs", { Subject: i.id });
  const j = Jobs.find((other) => other.Kind === "migration");
  return j === undefined ? null : { id: j.JobId, state: j.State, created: j.Created, progress: j.Progress ?? "", error: j.Error ?? "" };
}

/** How long a result is shown, in milliseconds. The page Jobs has it for longer. */
const successShown = 10 * 60_000, failureShown = 24 * 3600_000;

const dismissedKey = (instance: string): string => `dismissed migration of ${instance}`;

export function MigrationNotice({ i }: { i: Subject }): VNode | null {
  const c = useCloud();
  const isActive = (j?: Migration | null): boolean => j?.state === "running" || j?.state === "undoing";
  const [job] = useLoaded(() => latestMigration(i), [i.id, c.rest], { keep: true, pause: (j) => (isActive(j) ? 1000 : 15_000) });
  const [, redraw] = useState("");
  const [busy, error, run] = useWork();
  if (job === undefined || job === null) return null;

  const to = hostName(job.to ?? "");
  if (isActive(job)) {
    const cancel = (): void => run(() => json(`operator/account-jobs/${job.id}/cancel`, "POST"));
    return (
      <div class="notice safer" role="status">
        <span>{w.running(to)} {job.progress?.replace(/^.*?: (.)/, (_, first: string) => first.toUpperCase())}</span>
        <ErrorMessage of={error} />
        {job.cancelable === true && <button class="btn small" disabled={busy} onClick={cancel}>{w.cancel}</button>}
      </div>
    );
  }

  const failed = job.state === "failed" && !isCanceled(job.error);
  const ended = new Date(job.ended ?? job.created);
  const age = Date.now() - ended.getTime();
  if (age > (failed ? failureShown : successShown) || localStorage.getItem(dismissedKey(i.id)) === job.id) return null;

  const dismiss = (): void => {
    localStorage.setItem(dismissedKey(i.id), job.id);
    redraw(job.id);
  };
  return (
    <div class={failed ? "notice bad safer" : "notice safer"} role={failed ? "alert" : "status"}>
      <span class="reason">{failed ? w.failed(job.error ?? "") : job.state === "failed" ? w.canceled : w.done(to, since(ended))}</span>
      <button class="btn plain small" onClick={dismiss}>{w.dismiss}</button>
    </div>
  );
}
