/** Forms that suspend, resume, reset and delete an account. */
import type { VNode } from "preact";
import { changeAccount, contentsOf, type NamedAccount, type Removal } from "../data/account-state.ts";
import type { AccountContents } from "../data/types.gen.ts";
import type { Form } from "../parts/form.ts";
import { count } from "../words.ts";
import { accountStateWords as w } from "../words/account-state.ts";

export const Resources = ({ of }: { of: AccountContents }): VNode => (
  <dl class="facts">{of.resources?.map((r) => <><dt>{r.kind}</dt><dd>{count(r.count)}</dd></>)}</dl>
);

export const Losses = ({ of }: { of: AccountContents }): VNode => (
  <>{of.losses?.map((l) => <p key={l.resource} class="reason"><code>{l.resource}</code> ({l.accounts?.join(", ")}): {l.effect}</p>)}</>
);

export const stopForm = (account: NamedAccount, verb: "stop" | "suspend"): Form => ({
  action: w[verb].action,
  text: w[verb].text(account.name),
  danger: true,
  fields: [{ kind: "text", name: "reason", label: w.reason, help: w.reasonHelp, optional: true }],
  run: (v) => changeAccount(account, verb, v.text("reason")),
});

export const resumeForm = (account: NamedAccount): Form => ({
  action: w.resume.action,
  text: w.resume.text(account.name),
  run: () => changeAccount(account, "resume"),
});

/** Lists what will be deleted, and asks for the account's name. */
export async function removalForm(account: NamedAccount, removal: Removal): Promise<Form> {
  const contents = await contentsOf(account.id, removal);
  return {
    action: w[removal].action,
    text: (
      <>
        <p>{w[removal].text(account.name)} {w.overrides}</p>
        <div class="credentials" tabIndex={0} role="group" aria-label={w.resources}><Resources of={contents} /></div>
        {(contents.losses ?? []).length > 0 && (
          <div class="credentials" tabIndex={0} role="group" aria-label={w.losses}><b>{w.losses}</b><Losses of={contents} /></div>
        )}
      </>
    ),
    danger: true,
    fields: [{ kind: "text", name: "name", label: w.confirm, help: w.confirmHelp }],
    run: async (v) => {
      if (![account.name, account.id].includes(v.text("name").normalize("NFC"))) throw new Error(w.mismatch(account.name, account.id));
      await changeAccount(account, removal);
    },
  };
}
