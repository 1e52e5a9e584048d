/** The cloud's backups: their health, schedule and history. For the operator. */
import { Archive, Clock, ShieldCheck } from "lucide";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { useBackups } from "../data/backups.ts";
import { cloud, useCloud } from "../data/cloud.ts";
import { sh } from "../data/shell.ts";
import type { Backup, BackupStatus, BackupVerified } from "../data/types.gen.ts";
import { copyForm, endCopyForm, scheduleForm, turnOffForm } from "../forms/backups.tsx";
import { When } from "../parts/cells.tsx";
import { openForm } from "../parts/form.ts";
import { Icon } from "../parts/icon.tsx";
import { Facts, Loading, Tile } from "../parts/layout.tsx";
import { MachineAccessNotice, hasMachineAccess, openMachineForm } from "../parts/machine-access.tsx";
import { Condition } from "../parts/mark.tsx";
import { Menu } from "../parts/menu.tsx";
import { Command, Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { useSorted } from "../parts/sorted.tsx";
import { count, dateTime, moment, since } from "../words.ts";
import { backupWords as w, mebibytes } from "../words/backups.ts";

/** Runs long work outside a dialog. It shows `text` until the work returns its result. */
type Run = (text: string, work: () => Promise<string>) => void;

const openSchedule = (state: BackupStatus): void => void hasMachineAccess().then((has) => openForm(scheduleForm(state, has)));

async function backUpNow(): Promise<string> {
  const b = await json<Backup>("operator/backups/now", "POST");
  if (b.state !== "complete") throw new Error(w.notComplete(b.id, b.state, b.reasons ?? []));
  return w.backedUp(b.id, b.volumes, b.images, b.buckets ?? 0); // a leader of an older release counts no buckets
}

async function verify(id: string): Promise<string> {
  const { bytes } = await json<BackupVerified>(`operator/backups/verify?volume=${id}`, "POST");
  return w.verified(id, bytes);
}

function Health({ of, stale }: { of: BackupStatus; stale: boolean }): VNode {
  if (stale) return <Condition is="stopped">{w.health.unknown}</Condition>;
  if (!of.enabled) return <Condition is="stopped">{w.health.off}</Condition>;
  if (of.problems !== undefined) return <Condition is="failed">{w.health.bad}</Condition>;
  return of.last_good === undefined ? <Condition is="pending">{w.health.first}</Condition> : <Condition is="running">{w.health.good}</Condition>;
}

function Figures({ of }: { of: BackupStatus }): VNode {
  const last = of.last_good === undefined ? null : new Date(of.last_good);
  const next = !of.enabled || of.next === undefined ? null : new Date(of.next);
  const paused = next === null ? undefined : w.access[of.access ?? ""];
  const complete = (of.records ?? []).filter((b) => b.state === "complete").length;

  return (
    <div class="tiles">
      <Tile title={w.facts.last} icon={ShieldCheck} value={last === null ? w.noneYet : w.ago(since(last))} note={last && dateTime(last)} />
      <Tile title={w.facts.next} icon={Clock} value={next === null || paused !== undefined ? w.noneYet : dateTime(next)} note={paused} />
      <Tile title={w.facts.complete} icon={Archive} value={count(complete)} note={w.keeps(of.keep)} />
    </div>
  );
}

const Settings = ({ of }: { of: BackupStatus }): VNode => (
  <Facts of={[
    [w.facts.place, <code>{of.place}</code>],
    [w.facts.schedule, w.schedule(of.hours, of.at, of.keep)],
    of.copy !== undefined && [w.facts.copy, <code>{of.copy.place}</code>],
  ]} />
);

function Line({ b, busy, run }: { b: Backup; busy: boolean; run: Run }): VNode {
  const open = b.state === "running" || b.state === "recording", holdsData = ["complete", "incomplete", "damaged"].includes(b.state);
  return (
    <tr>
      <td class="long"><time dateTime={b.begun} title={`${moment(new Date(b.begun))}, ${b.id}`}>{dateTime(new Date(b.begun))}</time></td>
      <td class="tall">
        <Condition is={open ? "pending" : b.state === "complete" ? "running" : "failed"}>{b.state}</Condition>
        {b.reasons?.slice(0, 5).map((reason) => <p key={reason} class="why">{reason}</p>)}
      </td>
      <td class="num p2">{count(b.volumes)}</td>
      <td class="num p3">{count(b.images)}</td>
      <td class="num p3">{count(b.buckets ?? 0)}</td>
      <td class="num p2">{mebibytes(b.stored)}</td>
      <td class="p2"><When at={b.verified === undefined ? null : new Date(b.verified)} /></td>
      <td class="num deeds">{holdsData && <>
        <button class="btn plain small" disabled={busy} onClick={() => run(w.verifying(b.id), () => verify(b.id))}>{w.verify}</button>
        <a class="btn plain small link" href={`/backups/${b.id}`}>{w.restore}…</a>
      </>}</td>
    </tr>
  );
}

function History({ all, busy, run }: { all: readonly Backup[]; busy: boolean; run: Run }): VNode {
  const t = w.columns;
  const [headings, sorted] = useSorted("backups", all, [
    [t.begun, (b) => Date.parse(b.begun)], [t.state, (b) => b.state], [t.volumes, (b) => b.volumes, "num p2"], [t.images, (b) => b.images, "num p3"],
    [t.buckets, (b) => b.buckets, "num p3"], [t.stored, (b) => b.stored, "num p2"], [t.verified, (b) => b.verified && -Date.parse(b.verified), "p2"],
  ]);
  return (
    <Part title={w.history}>
      {all.length === 0 ? <p class="quiet">{w.noBackups}</p> : (
        <table class="table">
          <thead><tr>{headings}<td /></tr></thead>
          <tbody>{sorted.map((b) => <Line key={b.id} b={b} busy={busy} run={run} />)}</tbody>
        </table>
      )}
    </Part>
  );
}

function Configured({ state, failure }: { state: BackupStatus; failure: unknown }): VNode {
  const [busy, error, work] = useWork();
  const [status, setStatus] = useState("");
  const run: Run = (text, f) => work(async () => {
    setStatus(text);
    setStatus(await f().finally(() => (setStatus(""), cloud.refresh())));
  });
  return (
    <>
      <div class="head">
        <h1>{w.title}</h1><Health of={state} stale={failure !== null} />
        <span class="push row wrap">
          <Menu label={w.more} text={w.more} items={[
            state.enabled && { name: `${w.change}…`, run: () => openSchedule(state) },
            { name: `${w.keepCopy}…`, run: () => openMachineForm(copyForm(state)) },
            state.copy !== undefined && { name: `${w.endCopy}…`, danger: true, run: () => openForm(endCopyForm) },
            state.enabled && { name: `${w.turnOff}…`, danger: true, run: () => openForm(turnOffForm) },
          ]} />
          {state.enabled
            ? <button class="btn main" disabled={busy} onClick={() => run(w.backingUp, backUpNow)}>{w.now}</button>
            : <button class="btn main" onClick={() => openSchedule(state)}>{w.turnOn}…</button>}
        </span>
      </div>
      <div class="stack">
        <ErrorMessage of={failure} />
        {state.problems?.map((problem) => <p key={problem} class="notice bad">{problem.replace(/^the /, "The ")}</p>)}
        {state.upgrading === true && <p class="notice warn">{w.upgrading}</p>}
        <Figures of={state} />
        <p role="status" class={status === "" ? "said" : "notice"}>{status}</p>
        <ErrorMessage of={error} />
      </div>
      <Settings of={state} />
      <History all={state.records ?? []} busy={busy} run={run} />
      <Part title={w.whole}><p>{w.wholeText}</p><Command text={sh`mica backup restore ${state.place ?? ""} --key @backup.key --up`} /></Part>
    </>
  );
}

export function Backups(): VNode {
  const c = useCloud();
  const [state, failure] = useBackups(5, c.refreshed);
  if (state?.place !== undefined) return <Configured state={state} failure={failure} />;
  return (
    <>
      <div class="head"><h1>{w.title}</h1></div>
      <ErrorMessage of={failure} />
      {state === undefined && failure === null && <Loading />}
      {state !== undefined && (
        <div class="nothing">
          <Icon of={Archive} /><h2>{w.never}</h2><p>{w.about}</p>
          <button class="btn main" onClick={() => openSchedule(state)}>{w.turnOn}…</button>
        </div>
      )}
      <MachineAccessNotice what={w.needsAccess} />
    </>
  );
}
