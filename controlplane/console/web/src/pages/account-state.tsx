/** The operator's page of one account: its state, what it owns, and the buttons that suspend, reset and delete it. */
import type { VNode } from "preact";
import { contentsOf } from "../data/account-state.ts";
import { listUsage } from "../data/accounts.ts";
import { cloud } from "../data/cloud.ts";
import type { AccountContents, AccountUsage } from "../data/types.gen.ts";
import { Losses, Resources, removalForm, resumeForm, stopForm } from "../forms/account-state.tsx";
import { accountLinkForm } from "../forms/teachers.tsx";
import { useResource } from "../parts/answer.ts";
import { Id } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { Status } from "../parts/status.tsx";
import { accountStateWords as w } from "../words/account-state.ts";
import { teacherWords } from "../words/teachers.ts";

async function load(id: string): Promise<(AccountUsage & AccountContents) | undefined> {
  const account = (await listUsage()).find((a) => a.id === id);
  return account && { ...(await contentsOf(id, "delete")), ...account };
}

function Buttons({ account }: { account: AccountUsage }): VNode {
  const { state } = account, foreign = account.id !== cloud.session?.account;
  return (
    <span class="push row wrap">
      {foreign && state === "active" && <FormButton label={teacherWords.link} form={() => accountLinkForm(account)} />}
      {state === "active" && <FormButton label={w.stop.button} form={() => stopForm(account, "stop")} />}
      {foreign && state === "active" && <FormButton label={w.suspend.button} form={() => stopForm(account, "suspend")} />}
      {state === "suspended" && <FormButton label={w.resume.button} form={() => resumeForm(account)} />}
      {foreign && state !== "resetting" && <FormButton label={w.reset.button} form={() => removalForm(account, "reset")} />}
      {foreign && <FormButton label={w.delete.button} form={() => removalForm(account, "delete")} />}
    </span>
  );
}

export function AccountState({ id }: { id: string }): VNode {
  const [account, failure] = useResource(() => load(id), true);
  const name = account?.name ?? id, state = account?.state ?? "active"; // a leader of an older release reports no state
  return (
    <>
      <Head title={name}>
        {account && <><Id of={id} /><Status is={state} />{state !== "deleting" && <Buttons account={account} />}</>}
      </Head>
      <ErrorMessage of={failure} />
      {account === null && <p>{w.missing(id)}</p>}
      {account && (
        <>
          {state === "suspended" && <p class="reason">{w.suspended(account.reason ?? "")}</p>}
          {(state === "deleting" || state === "resetting") && (
            <div role="status">{[...(account.waiting ?? []), w.continues].map((line) => <p key={line} class="reason">{line}</p>)}</div>
          )}
          <Part title={w.resources}><Resources of={account} /></Part>
          {(account.losses ?? []).length > 0 && id !== cloud.session?.account && <Part title={w.losses}><Losses of={account} /></Part>}
        </>
      )}
    </>
  );
}
