/** Forms that create accounts and change their quotas. */
import type { VNode } from "preact";
import { createAccounts, listQuotas, parseNames, setQuotas, unlimited, type Limits, type NotCreated } from "../data/accounts.ts";
import { cloud } from "../data/cloud.ts";
import { save } from "../data/key.ts";
import type { AccountUsage, NewAccount } from "../data/types.gen.ts";
import { csv } from "../parts/cell-values.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { Copy, ErrorMessage } from "../parts/parts.tsx";
import { words } from "../words.ts";
import { accountWords as w } from "../words/accounts.ts";
import { enteredRunLimits, runLimitFields } from "./auto-stop.ts";

/** The main quotas: the field, the quotas that it sets, and its texts. */
const mainQuotas = [
  { name: "vcpus", quotas: ["vcpus-*"], label: w.vcpus, help: w.vcpusHelp },
  { name: "memory", quotas: ["memory-gib"], label: w.memory, help: w.memoryHelp },
  { name: "volumes", quotas: ["volume-gib", "gib-*"], label: w.storage, help: w.storageHelp },
  { name: "snapshots", quotas: ["snapshots-per-region"], label: w.snapshots, help: "" },
  { name: "snapshot_size", quotas: ["snapshot-gib"], label: w.snapshotSize, help: w.snapshotSizeHelp },
  { name: "devices", quotas: ["devices-per-region"], label: w.devices, help: w.devicesHelp },
] as const;

/** The fields of the main quotas. Without an account they are empty. */
const quotaFields = (of?: AccountUsage): FormField[] => mainQuotas.map(({ name, label, help }) => {
  const limit = of?.[name].limit ?? unlimited, text = help || (of === undefined ? w.usual : "");
  return {
    kind: "number", name, label, optional: true, min: 0, max: unlimited,
    ...(text === "" ? {} : { help: text }), ...(limit < unlimited ? { initial: limit } : {}),
  };
});

/** The quotas that were entered. An unchanged field is left out, so that it does not overwrite the other quotas of its group. */
const enteredQuotas = (v: Values, of?: AccountUsage): Limits => Object.fromEntries(mainQuotas
  .filter(({ name }) => v.text(name) !== "" && v.number(name) !== of?.[name].limit)
  .flatMap(({ name, quotas }) => quotas.map((quota) => [quota, v.number(name)])));

const failureText = (f: NotCreated): string => `${f.name}: ${w.outcomes[f.outcome](f.reason)}`;

function Credentials({ created, failed }: { created: readonly NewAccount[]; failed: readonly NotCreated[] }): VNode {
  const header = ["account", "account_id", "user", "password", "console"];
  const table = (): string => csv([header, ...created.map((a) => [a.name, a.id ?? "", a.administrator ?? "", a.password ?? "", location.origin])]);
  const download = (): void => save("accounts.csv", `\ufeff${table()}\r\n`); // without the byte order mark, Excel misreads names such as Müller
  return (
    <>
      <p><b>{w.created(created.length, created.length + failed.length)}</b> {created.length > 0 && `${w.once} ${w.signIn(created[0]?.administrator ?? "")}`}</p>
      {failed.map((f) => <ErrorMessage key={f.name} of={failureText(f)} />)}
      {created.length > 0 && <>
        <div class="row wrap"><button class="btn" onClick={download}>{w.download}</button><Copy text={table}>{words.instances.csv}</Copy></div>
        <div class="credentials" tabIndex={0} role="group" aria-label={w.password}>
          <dl class="facts details">{created.map((a) => <><dt>{a.name}</dt><dd><code>{a.password}</code></dd></>)}</dl>
        </div>
      </>}
    </>
  );
}

export const createAccountsForm: Form = {
  action: w.create,
  text: (v) => w.willCreate(parseNames(v.raw("names"))),
  fields: [
    { kind: "lines", name: "names", label: w.names, help: w.namesHelp },
    ...quotaFields(),
    ...runLimitFields(),
    { kind: "text", name: "user", label: w.user, initial: "admin" },
    { kind: "check", name: "reset", label: w.mustReset, initial: true },
  ],
  run: async (v, work) => {
    const names = parseNames(v.raw("names")), twice = names.find((name, n) => names.indexOf(name) < n);
    if (names.length === 0) throw new Error(w.noNames);
    if (twice !== undefined) throw new Error(w.twice(twice));
    const options = { quotas: enteredQuotas(v), ...enteredRunLimits(v), administrator: v.text("user") || "admin", must_reset: v.checked("reset") };
    const [created, failed] = await createAccounts(names, options, (n) => work.progress(w.creating(n, names.length), n / names.length));
    void cloud.operator();
    const nothingExists = created.length === 0 && failed.every((f) => f.outcome === "refused" || f.outcome === "skipped");
    if (nothingExists) throw new Error(`${w.created(0, names.length)} ${failed.slice(0, 3).map(failureText).join(" ")}`);
    work.show(<Credentials created={created} failed={failed} />);
  },
};

export const quotasForm = (account: AccountUsage, region: string): Form => ({
  action: w.change,
  text: w.changes(account.name || account.id, region),
  fields: [
    ...quotaFields(account),
    {
      kind: "select", name: "other", label: w.other, optional: true,
      choices: async () => [
        { value: "", label: w.noOther },
        ...(await listQuotas(account.id, region)).map((q) => ({ value: q.name, label: w.quotaChoice(q.name, q.limit < unlimited ? q.limit : null) })),
      ],
    },
    { kind: "number", name: "limit", label: w.otherLimit, min: 0, max: unlimited, when: (v) => v.text("other") !== "" },
  ],
  run: (v) => setQuotas(account.id, region, { ...enteredQuotas(v, account), ...(v.text("other") === "" ? {} : { [v.text("other")]: v.number("limit") }) }),
});
