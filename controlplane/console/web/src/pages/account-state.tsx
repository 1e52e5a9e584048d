/** The operator's page of one account: its state, what it owns, and the buttons that suspend, reset and delete it. */
import { Boxes, Cpu, HardDrive, MemoryStick, type IconNode } from "lucide";
import type { VNode } from "preact";
import { contentsOf } from "../data/account-state.ts";
import { listUsage, unlimited } from "../data/accounts.ts";
import { cloud } from "../data/cloud.ts";
import { fleetLink } from "../data/fleet.ts";
import type { AccountContents, AccountUsage, Quota } from "../data/types.gen.ts";
import { Losses, removalForm, resumeForm, stopForm } from "../forms/account-state.tsx";
import { quotasForm } from "../forms/accounts.tsx";
import { accountLinkForm } from "../forms/teachers.tsx";
import { useResource } from "../parts/answer.ts";
import { Id } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { Loading, Tile } from "../parts/layout.tsx";
import { PageActions } from "../parts/page-actions.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { Status } from "../parts/status.tsx";
import { count } from "../words.ts";
import { accountStateWords as w } from "../words/account-state.ts";
import { accountWords } from "../words/accounts.ts";
import { teacherWords } from "../words/teachers.ts";

type Account = AccountUsage & AccountContents & { readonly region: string };

/** The quotas are those of the first region. */
async function load(id: string): Promise<Account | undefined> {
  const region = cloud.regions[0] ?? "";
  const account = (await listUsage(region)).find((a) => a.id === id);
  return account && { ...(await contentsOf(id, "delete")), ...account, region };
}

function Buttons({ account }: { account: Account }): VNode {
  const { state } = account;
  const foreign = account.id !== cloud.session?.account;
  const active = state === "active";
  return (
    <PageActions of={account.name} actions={[
      state === "suspended" && { label: w.resume.button, form: () => resumeForm(account) },
      { label: accountWords.quotas, form: () => quotasForm(account, account.region) },
      foreign && active && { label: teacherWords.link, form: () => accountLinkForm(account) },
      active && { label: w.stop.button, form: () => stopForm(account, "stop"), danger: true },
      foreign && active && { label: w.suspend.button, form: () => stopForm(account, "suspend"), danger: true },
      foreign && state !== "resetting" && { label: w.reset.button, form: () => removalForm(account, "reset"), danger: true },
      foreign && { label: w.delete.button, form: () => removalForm(account, "delete"), danger: true },
    ]} />
  );
}

function QuotaTile({ title, icon, of }: { title: string; icon: IconNode; of: Quota }): VNode {
  const used = of.used ?? 0;
  if (of.limit >= unlimited) return <Tile title={title} icon={icon} value={count(used)} note={w.noQuota} />;
  return <Tile title={title} icon={icon} value={count(used)} unit={accountWords.of(of.limit)} share={used / Math.max(of.limit, 1)} />;
}

function Usage({ of }: { of: Account }): VNode {
  const t = accountWords.columns;
  const instances = <a href={fleetLink({ account: of.id })}>{w.showInstances}</a>;
  return (
    <div class="tiles">
      <Tile title={t.instances} icon={Boxes} value={count(of.instances)} unit={w.inRegion(of.region)} note={instances} />
      <QuotaTile title={t.vcpus} icon={Cpu} of={of.vcpus} />
      <QuotaTile title={accountWords.memoryColumn} icon={MemoryStick} of={of.memory} />
      <QuotaTile title={t.storage} icon={HardDrive} of={of.volumes.limit >= unlimited ? of.storage : of.volumes} />
    </div>
  );
}

const Counts = ({ of }: { of: AccountContents }): VNode => (
  <dl class="counts">{of.resources?.map((r) => <div key={r.kind}><dt class="quiet">{r.kind}</dt><dd>{count(r.count)}</dd></div>)}</dl>
);

export function AccountState({ id }: { id: string }): VNode {
  const [account, failure] = useResource(() => load(id), true);
  const name = account?.name ?? id, state = account?.state ?? "active"; // a leader of an older release reports no state
  return (
    <>
      <Head title={name}>
        {account && <><Id of={id} /><Status is={state} />{state !== "deleting" && <Buttons account={account} />}</>}
      </Head>
      <ErrorMessage of={failure} />
      {account === undefined && failure === null && <Loading />}
      {account === null && <p>{w.missing(id)}</p>}
      {account && (
        <>
          {state === "suspended" && <p class="notice warn reason">{w.suspended(account.reason ?? "")}</p>}
          {(state === "deleting" || state === "resetting") && (
            <div role="status">{[...(account.waiting ?? []), w.continues].map((line) => <p key={line} class="reason">{line}</p>)}</div>
          )}
          <Usage of={account} />
          <Part title={w.resources}><Counts of={account} /></Part>
          {(account.losses ?? []).length > 0 && id !== cloud.session?.account && <Part title={w.losses}><Losses of={account} /></Part>}
        </>
      )}
    </>
  );
}
