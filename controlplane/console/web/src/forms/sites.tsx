/** The forms that connect sites, and look after their copies. */
import { json } from "../data/api.ts";
import { save } from "../data/key.ts";
import { sh } from "../data/shell.ts";
import type { Site, SiteInvitation, SiteVerification } from "../data/types.gen.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { Command, Copy } from "../parts/parts.tsx";
import { go } from "../parts/route.ts";
import { siteWords as w } from "../words/sites.ts";
import { hostChoices } from "./pools.tsx";

export const sitePath = (name: string): string => `operator/sites/${encodeURIComponent(name)}`;

/** Go's durations are nanoseconds. */
export const daysOf = (duration: number): number => Math.round(duration / 86_400e9);

const nameField: FormField = { kind: "text", name: "name", label: w.name, help: w.nameHelp };

const storageFields = (now?: Site["keeps"]): FormField[] => [
  { kind: "number", name: "storage", label: w.storage, min: 0.001, step: "any", ...(now && { initial: now.storage.quota / 2 ** 30 }) },
  { kind: "number", name: "keep", label: w.keepDays, help: w.keepHelp, min: 1, max: 3650, initial: now ? daysOf(now.storage.keep) : 30 },
  {
    kind: "select", name: "host", label: w.host, optional: true,
    choices: async () => [{ value: "", label: now ? w.sameHost : w.anyHost }, ...await hostChoices()],
  },
  { kind: "text", name: "dir", label: w.dir, help: w.dirHelp, optional: true },
];

const storageOf = (v: Values): object =>
  ({ storage_mib: Math.ceil(v.number("storage") * 1024), keep_days: v.number("keep"), host: v.text("host"), dir: v.text("dir") });

const rateField = (bits?: number): FormField =>
  ({ kind: "number", name: "rate", label: w.rate, help: w.rateHelp, optional: true, min: 0.1, step: "any", ...(bits !== undefined && { initial: bits / 1e6 }) });

const rateOf = (v: Values): number => Math.round(v.number("rate") * 1e6);

/** Invites a new site, or a known site again. */
export const inviteForm = (site?: Site): Form => ({
  action: site?.keeps === undefined ? w.invite : w.inviteAgain,
  text: w.invites,
  fields: [
    ...(site === undefined ? [nameField] : []),
    ...storageFields(site?.keeps),
    { kind: "text", name: "url", label: w.ownURL, help: w.ownURLHelp, optional: true, placeholder: "https://office.example.org:8443" },
  ],
  run: async (v, work) => {
    const name = site?.name ?? v.text("name");
    const { token, url } = await json<SiteInvitation>(`${sitePath(name)}/invitation`, "POST", { ...storageOf(v), url: v.text("url") });
    work.show(
      <>
        <p>{w.invitation(url)}</p>
        <p class="notice warn reason"><code>{token}</code></p>
        <div class="row wrap"><button class="btn" onClick={() => save(`${name}.token`, `${token}\n`)}>{w.saveToken}</button><Copy text={() => token} /></div>
      </>,
    );
  },
});

export const addForm: Form = {
  action: w.add,
  text: <><p>{w.adds}</p><Command text={sh`mica site key`} /></>,
  fields: [nameField, { kind: "lines", name: "token", label: w.token }, rateField()],
  run: async (v, work) => {
    work.progress(w.connecting);
    await json(sitePath(v.text("name")), "PUT", { token: v.text("token"), rate: rateOf(v) });
    go(`/sites/${v.text("name")}`);
  },
};

export const settingsForm = ({ name, keeps, sends }: Site): Form => ({
  action: w.change,
  fields: [
    ...(keeps === undefined ? [] : storageFields(keeps)),
    ...(sends === undefined ? [] : [rateField(sends.rate), { kind: "text", name: "url", label: w.facts.address, initial: sends.url } as const]),
  ],
  run: (v) => json(sitePath(name), "PATCH", {
    ...(v.changed("storage") && { storage_mib: Math.ceil(v.number("storage") * 1024) }),
    ...(v.changed("keep") && { keep_days: v.number("keep") }),
    ...(v.changed("host", "dir") && { host: v.text("host"), dir: v.text("dir") }),
    ...(v.changed("rate") && { rate: rateOf(v) }),
    ...(v.changed("url") && { url: v.text("url") }),
  }),
});

export const copyForm = (name: string): Form => ({
  action: w.copy,
  text: w.copiesNow,
  run: (_, work) => {
    work.progress(w.states.copying);
    return json(`${sitePath(name)}/copy`, "POST");
  },
});

export const verifyForm = (name: string): Form => ({
  action: w.verify,
  text: w.verifies,
  run: async (_, work) => {
    work.progress(w.reading);
    const { repaired } = await json<SiteVerification>(`${sitePath(name)}/verify`, "POST");
    work.show(<p>{repaired === true ? w.repaired : w.intact}</p>);
  },
});

export function removeForm({ name, keeps }: Site): Form {
  const copies = keeps?.storage.copies ?? 0;
  return {
    action: w.remove,
    text: w.removes,
    danger: true,
    fields: keeps === undefined ? [] : [{ kind: "check", name: "discard", label: w.discard(copies) }],
    run: async (v) => {
      await json(`${sitePath(name)}?discard=${v.checked("discard")}`, "DELETE");
      go("/sites");
    },
  };
}
