/** The forms that restore an instance, a volume or a file system from the cloud's backups. */
import { json, sleep } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import type { BackupRestored, BackupStatus } from "../data/types.gen.ts";
import { labelled, type Choice, type Form, type Work } from "../parts/form.ts";
import { dateTime } from "../words.ts";
import { backupWords as w } from "../words/backups.ts";

interface Item {
  readonly id: string;
  readonly name: string;
  readonly account: string;
  /** The item itself, or the instance that has the volume. */
  readonly instance: string;
}

async function stateOf(instance: string): Promise<string | undefined> {
  await cloud.operator();
  return cloud.fleet.Instances.find((i) => i.ID === instance)?.State;
}

const start = (instance: string): Promise<unknown> => json(`operator/instances/${instance}/start`, "POST", {});

/** Stops an instance that runs, and reports whether it did. The instance starts again if the form fails. */
async function stopIfRunning(instance: string, work: Work): Promise<boolean> {
  if (await stateOf(instance) !== "running") return false;

  work.progress(w.stopping);
  await json(`operator/instances/${instance}/stop`, "POST", { reason: w.stopReason });
  work.undo(w.stoppedInstance(instance), () => start(instance));
  while (await stateOf(instance) === "stopping") await sleep(1000);
  return true;
}

function resultOf(r: BackupRestored, inPlace: boolean, restarted: boolean): string[] {
  const next = inPlace && !restarted ? w.canStart : w.starting;
  return [
    ...(r.instance === undefined ? [] : [next(r.instance)]),
    ...(r.volumes ?? []).map(({ volume = "", replaced, original }) => (inPlace ? w.replaced(volume, replaced) : w.copied(volume, original))),
    ...(r.notes ?? []),
  ];
}

async function restore(backup: string, item: Item, inPlace: boolean, work: Work): Promise<void> {
  const stopped = inPlace && await stopIfRunning(item.instance, work);

  work.progress(w.restoring);
  const restored = await json<BackupRestored>("operator/backups/restore", "POST", { id: item.id, from: backup, in_place: inPlace });
  if (stopped) await start(item.instance);
  work.show(resultOf(restored, inPlace, stopped).map((line) => <p key={line}>{line}</p>));
}

function effectOf(item: Item, inPlace: boolean): string {
  const kind = w.kindOf(item.id);
  if (!inPlace) return w.copies(item.name, item.account, kind);
  return w.overwrites(item.name === item.id ? item.id : `${item.name} (${item.id})`, item.account, kind);
}

/** Restores an item of one backup, as a copy or in place. */
export const restoreForm = (backup: string, item: Item, inPlace: boolean): Form => ({
  action: inPlace ? w.overwrite : w.restoreCopy,
  text: effectOf(item, inPlace),
  danger: inPlace,
  run: (_, work) => restore(backup, item, inPlace, work),
});

/** Lists the backups that have a volume of an instance, the newest first. */
async function backupsOf(instance: string): Promise<Choice[]> {
  const { backups = [], records = [] } = await json<BackupStatus>("operator/backups");
  const holding = new Set(backups.filter((s) => s.instance === instance && s.state === "completed").map((s) => s.backup));
  return records
    .filter((b) => holding.has(b.id))
    .toSorted((a, b) => Date.parse(b.begun) - Date.parse(a.begun))
    .map((b) => ({ value: b.id, label: dateTime(new Date(b.begun)) }));
}

export function restoreInstanceForm(i: Instance): Form {
  const item = { id: i.id, name: i.name || i.id, account: cloud.session?.account ?? "", instance: i.id };
  return {
    action: w.restoreInstance(item.name),
    submit: w.restoreNow,
    danger: true,
    text: (v) => effectOf(item, v.text("how") === "overwrite"),
    fields: [
      { kind: "select", name: "backup", label: w.backup, choices: () => backupsOf(i.id), none: w.noneOfInstance },
      { kind: "select", name: "how", label: w.how, choices: labelled({ copy: w.restoreCopy, overwrite: w.inPlace }), initial: "copy" },
    ],
    run: (v, work) => restore(v.text("backup"), item, v.text("how") === "overwrite", work),
  };
}
