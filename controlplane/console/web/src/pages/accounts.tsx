/** All accounts with their use of quotas. For the operator. */
import type { VNode } from "preact";
import { listUsage, unlimited } from "../data/accounts.ts";
import { cloud, useCloud } from "../data/cloud.ts";
import { fleetLink } from "../data/fleet.ts";
import type { AccountUsage, Quota } from "../data/types.gen.ts";
import { createAccountsForm, quotasForm } from "../forms/accounts.tsx";
import { runLimitsForm } from "../forms/auto-stop.ts";
import { Id, Link } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Status } from "../parts/status.tsx";
import { count } from "../words.ts";
import { accountStateWords } from "../words/account-state.ts";
import { accountWords as w } from "../words/accounts.ts";

function Used({ of }: { of: Quota }): VNode {
  const used = of.used ?? 0;
  return (
    <span title={of.name} class={used > 0 && used >= of.limit ? "poor" : ""}>
      {count(used)}{of.limit < unlimited && <span class="faint">{w.of(of.limit)}</span>}
    </span>
  );
}

function row(a: AccountUsage, region: string, severalRegions: boolean): Row {
  const name = a.id === cloud.session?.account ? `${a.name || a.id} (${w.operator})` : a.name;
  return {
    id: `${a.id} ${region}`,
    cells: [
      <Link to={`/accounts/${a.id}`} name={name || a.id} />, <Id of={a.id} />, <Status is={a.state ?? "active"} />,
      ...(severalRegions ? [region] : []),
      <Link to={fleetLink({ account: a.id })} name={count(a.instances)} />, <Used of={a.vcpus} />, <Used of={a.memory} />,
      <Used of={a.volumes.limit >= unlimited ? a.storage : a.volumes} />, <Used of={a.snapshots} />,
    ],
    actions: [formAction(w.quotas, () => quotasForm(a, region)), formAction(w.autoStop, () => runLimitsForm(a))],
  };
}

export function Accounts(): VNode {
  const c = useCloud();
  const severalRegions = c.regions.length > 1, t = w.columns;
  const columns = [
    [t.name], [t.id, "p3"], [accountStateWords.state, "p2"], ...(severalRegions ? [[t.region] as const] : []),
    [t.instances, "num p2"], [t.vcpus, "num"], [w.memoryColumn, "num p3"], [t.storage, "num p2"], [t.snapshots, "num p3"],
  ] as const;
  const load = async (region: string): Promise<Row[]> => (await listUsage(region)).map((a) => row(a, region, severalRegions));
  return (
    <>
      <List main polled title={w.list} none={w.none} columns={columns} load={load} create={[createAccountsForm]} />
      <p class="quiet">{w.about}</p>
    </>
  );
}
