/** On an instance's page: its snapshots, and the progress of rollbacks and clones. */
import type { VNode } from "preact";
import { filtered } from "../data/api.ts";
import { useCloud, type Instance } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { isSettled } from "../data/instance-actions.ts";
import { deleteSnapshot, dismissJob, instanceSnapshots, jobsOf, sizeOf } from "../data/instance-snapshots.ts";
import type { InstanceSnapshot, Job } from "../data/types.gen.ts";
import { listVolumes } from "../data/volumes.ts";
import { cloneForm, failbackForm, rollbackForm, snapshotForm } from "../forms/snapshots.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { confirm, openForm } from "../parts/form.ts";
import { JobNotice } from "../parts/jobs.tsx";
import { Loading } from "../parts/layout.tsx";
import { Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { moment, since } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { snapshotWords as w } from "../words/storage.ts";

function SnapshotItem({ i, s }: { i: Instance; s: InstanceSnapshot }): VNode {
  const [busy, error, run] = useWork();
  const created = new Date(s.created);
  const remove = (): void => confirm({ action: w.deleteSnapshot, text: w.goes(s.name, i.name || i.id), run: () => deleteSnapshot(i.region, s) });
  return (
    <li>
      <div>
        <p class="reason"><b>{s.name}</b> <span class="quiet" title={moment(created)}>{w.summary(since(created), s.volumes?.length ?? 0, sizeOf(s))}</span></p>
        {s.state === "pending" && <p class="why">{w.pending(s.percent)}</p>}
        {s.state === "failed" && <ErrorMessage of={pageWords.volumes.shotFailed(s.reason ?? "")} />}
      </div>
      <span class="row wrap">
        {s.state === "available" && i.state !== "terminated" && (
          <>
            <button class="btn plain small" disabled={busy} onClick={() => run(async () => openForm(await rollbackForm(i, s)))}>{w.rollBack}…</button>
            <button class="btn plain small" onClick={() => openForm(cloneForm(i, s))}>{w.clone}…</button>
          </>
        )}
        <button class="btn plain small" onClick={remove}>{w.delete}</button>
      </span>
      <ErrorMessage of={error} />
    </li>
  );
}

export function Snapshots({ i }: { i: Instance }): VNode {
  const c = useCloud();
  const [all, failure] = useLoaded(() => instanceSnapshots(i.region, i.id), [i.id, c.rest], { keep: true });
  const restoreForm = async () => (await import("../forms/backup-restore.tsx")).restoreInstanceForm(i);
  const buttons = (
    <span class="push row">
      {c.session?.operator === true && <FormButton label={w.fromBackup} form={restoreForm} />}
      <FormButton label={w.snapshot} form={() => snapshotForm(i)} />
    </span>
  );
  return (
    <Part title={w.title} more={isSettled(i) && buttons}>
      {all === undefined && failure === null && <Loading />}
      {all?.length === 0 && <p class="quiet">{w.none}</p>}
      <ul class="disks">{all?.map((s) => <SnapshotItem key={s.id} i={i} s={s} />)}</ul>
      <ErrorMessage of={failure} />
    </Part>
  );
}

/** Offers the disks that a failover has left on the instance's old host. */
export function KeptDisks({ i }: { i: Instance }): VNode | null {
  const ids = i.volumes.map((v) => v.id);
  const load = async () => (ids.length === 0 ? [] : listVolumes(i.region, filtered({ "tag:mica:kept-from": ids, status: "available" })));
  const [kept = []] = useLoaded(load, [ids.join(), useCloud().rest], { keep: true });
  if (kept.length === 0) return null;

  return <div class="notice safer"><span>{w.keptDisks}</span><FormButton label={w.failBack} form={() => failbackForm(i)} /></div>;
}

/** Shows this user's rollbacks and clones of an instance, also those that began in a tab that is now closed. */
export function Jobs({ i }: { i: Instance }): VNode {
  const c = useCloud();
  const pause = (all?: readonly Job[]): number | null => (all === undefined ? 5000 : all.every((job) => job.done) ? null : 500);
  const [jobs, failure] = useLoaded(() => jobsOf(i), [i.id, c.rest], { pause, whileHidden: true });
  const [, undismissed, run] = useWork();

  // Only the newest job can report a success. Dismissing a notice also dismisses the hidden successes, so that none takes its place.
  const hidden = jobs?.filter((job) => job.done && job.error === "" && job !== jobs.at(-1)) ?? [];
  const dismiss = (job: Job): void => run(async () => {
    for (const old of [...hidden, job]) await dismissJob(i, old);
    c.refresh();
  });
  const unfinished = "mica:rollback" in i.tags && i.state !== "terminated" && jobs?.every((job) => job.kind !== "rollback") === true;
  return (
    <>
      {jobs?.filter((job) => !hidden.includes(job)).map((job) => <JobNotice key={job.id} job={job} dismiss={() => dismiss(job)} />)}
      {unfinished && <p class="notice warn">{w.unfinished}</p>}
      <ErrorMessage of={undismissed ?? failure} />
    </>
  );
}
