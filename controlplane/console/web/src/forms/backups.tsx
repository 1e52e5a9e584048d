/** Forms that schedule backups. */
import type { VNode } from "preact";
import { json, messageOf } from "../data/api.ts";
import { save } from "../data/key.ts";
import type { BackupStatus } from "../data/types.gen.ts";
import { mergedAtSubmit } from "../parts/form-merge.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { Copy } from "../parts/parts.tsx";
import { backupWords as w } from "../words/backups.ts";
import { withLabels } from "../words/machines.ts";

const Key = ({ text }: { text: string }): VNode => (
  <>
    <p>{w.keyText}</p>
    <p class="notice warn"><code>{text}</code></p>
    <div class="row wrap"><button class="btn" onClick={() => save("backup.key", `${text}\n`)}>{w.saveKey}</button><Copy text={() => text} /></div>
    <p class="quiet">{w.keyOnce}</p>
  </>
);

/** Accepts 3, 3:00, 3.00 and 03:00. */
function timeOfDay(text: string): string {
  const [, hour, minute = "00"] = text.match(/^([01]?\d|2[0-3])(?:[:.]([0-5]\d))?$/) ?? [];
  if (hour === undefined) throw new Error(w.badTime(text));
  return `${hour.padStart(2, "0")}:${minute}`;
}

const replaceField: FormField = { kind: "check", name: "replace", label: w.replace, help: w.replaceHelp };

const isBucket = (v: Values): boolean => v.text("place").startsWith("s3://");

const loginFields: readonly FormField[] = [
  { kind: "text", name: "accessKey", label: w.accessKey, help: w.accessKeyHelp, optional: true, when: isBucket },
  { kind: "password", name: "secretKey", label: w.secretKey, when: (v) => v.text("accessKey") !== "" },
  { kind: "lines", name: "ca", label: w.ca, help: w.caHelp, optional: true, when: isBucket },
];

/** An empty field keeps what is stored. */
const loginOf = (v: Values): object => ({
  ...(v.text("accessKey") !== "" && { access_key: v.text("accessKey"), secret_key: v.text("secretKey") }),
  ...(v.text("ca") !== "" && { ca: v.text("ca") }),
});

const withAdvice = (e: unknown): Promise<never> =>
  Promise.reject(new Error(withLabels(messageOf(e), { "--replace": w.replace, "--take-over": w.takeOver })));

/** Turns backups on, or changes their settings if they are on. With machine access, any location is allowed. */
const scheduleFormOf = (now: BackupStatus, machineAccess: boolean): Form => ({
  action: now.enabled ? w.change : w.turnOn,
  text: (v) => `${now.place === undefined ? w.turnsOn : w.changes} ${v.number("keep") > 0 && v.number("keep") < now.keep ? w.expires(v.number("keep")) : ""}`,
  fields: [
    {
      kind: "text", name: "place", placeholder: "/mnt/backup/mica", initial: now.place ?? "",
      label: machineAccess ? w.anyPlace : w.place,
      help: machineAccess ? w.anyPlaceHelp : w.placeHelp,
    },
    ...(machineAccess ? loginFields : []),
    {
      kind: "select", name: "hours", label: w.hours, initial: String(now.hours || 24),
      choices: [24, 12, 8, 6, 4, 3, 2, 1].map((hours) => ({ value: String(hours), label: w.every(hours) })),
    },
    { kind: "text", name: "at", label: w.at, initial: now.at || "03:00" },
    { kind: "number", name: "keep", label: w.keep, min: 1, max: 1000, initial: now.keep || 7 },
    { ...replaceField, when: (v) => machineAccess && now.place !== undefined && !v.changed("place") },
    { kind: "check", name: "takeOver", label: w.takeOver, help: w.takeOverHelp, when: () => machineAccess },
  ],
  run: async (v, work) => {
    const place = v.text("place"), settings = { hours: v.number("hours"), at: timeOfDay(v.text("at")), keep: v.number("keep") };
    work.progress(w.checking);
    if (machineAccess) {
      const request = { ...settings, ...loginOf(v), place, replace: v.checked("replace"), take_over: v.checked("takeOver") };
      const { new_key: key } = await json<{ new_key?: string }>("operator/backups", "PUT", request).catch(withAdvice);
      if (key !== undefined) work.show(<Key text={key} />);
      return;
    }

    // An empty place keeps the present location, which may be a bucket.
    const { key } = await json<{ key: string }>("operator/backups/schedule", "PUT", { ...settings, place: place === now.place ? "" : place });
    if (key !== "") work.show(<Key text={key} />);
  },
});

export const scheduleForm = (now: BackupStatus, machineAccess: boolean): Form =>
  mergedAtSubmit(scheduleFormOf(now, machineAccess), async () => scheduleFormOf(await json("operator/backups/summary"), machineAccess));

export const copyForm = (now: BackupStatus): Form => ({
  action: w.keepCopy,
  text: w.keepsCopy,
  fields: [
    { kind: "text", name: "place", label: w.anyPlace, help: w.anyPlaceHelp, placeholder: "/mnt/offsite/mica", initial: now.copy?.place ?? "" },
    ...loginFields,
    { ...replaceField, when: (v) => now.copy !== undefined && !v.changed("place") },
  ],
  run: (v, work) => {
    work.progress(w.copying);
    return json("operator/backups/copy", "PUT", { ...loginOf(v), place: v.text("place"), replace: v.checked("replace") }).catch(withAdvice);
  },
});

export const endCopyForm: Form = {
  action: w.endCopy,
  text: w.endsCopy,
  danger: true,
  run: () => json("operator/backups/copy", "DELETE"),
};

export const turnOffForm: Form = {
  action: w.turnOff,
  text: w.turnsOff,
  danger: true,
  run: () => json("operator/backups", "DELETE"),
};
