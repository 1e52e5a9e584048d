/** The organization, one of its units or accounts, and a service control policy. For the operator and for teachers. */
import type { VNode } from "preact";
import { ignoring } from "../data/api.ts";
import * as org from "../data/organization.ts";
import { isOperator, organizations, type Member, type Named, type Policy, type Unit } from "../data/organization.ts";
import * as forms from "../forms/organization.ts";
import { useResource } from "../parts/answer.ts";
import { Id, Link } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import type { Form } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { Status } from "../parts/status.tsx";
import { pageWords } from "../words/pages.ts";
import { organizationWords as w } from "../words/organization.ts";

const link = (to: Named, name = to.Name): VNode => <Link to={org.pageOf(to.Id)} name={name} />;
const button = (form: Form): VNode => <FormButton label={form.action} form={() => form} />;

const deletion = (sure: string, action: string, body: object): Action =>
  ({ name: pageWords.lists.delete, sure, run: () => organizations(action, body) });

const detachment = (p: Policy, from: Named): Action[] => (!org.manages(from) || p.AwsManaged && !isOperator() ? [] : [{
  name: w.detach, sure: w.detachText(p.Name, from.Name) + (p.AwsManaged ? w.deniesTheRest(from.Name) : ""),
  run: () => organizations("DetachPolicy", { PolicyId: p.Id, TargetId: from.Id }),
}]);

async function unitRows(): Promise<Row[]> {
  const rows: Row[] = [];
  for (const u of await org.listUnits()) {
    const kind = u.isClass ? "class" : u.above.length === 0 ? "root" : "unit";
    const policies = (await org.policiesOf(u.Id)).map((p) => p.Name).join(", ");
    const actions = kind !== "unit" ? [] : [
      formAction(w.rename, () => forms.renameUnit(u)),
      deletion(w.deleteUnitText(u.Name), "DeleteOrganizationalUnit", { OrganizationalUnitId: u.Id }),
    ];
    rows.push({ id: u.Id, cells: [link(u, org.pathOf(u)), <Id of={u.Id} />, w.kinds[kind], policies], actions });
  }
  return rows;
}

const policyRow = (p: Policy): Row => ({
  id: p.Id, cells: [link(p), <Id of={p.Id} />, p.Description],
  actions: p.AwsManaged ? [] : [deletion(w.deletePolicyText(p.Name), "DeletePolicy", { PolicyId: p.Id })],
});

export function Organization(): VNode {
  const [root, failure] = useResource(org.getRoot);
  const settings = root ? [forms.switchPolicies(root), forms.deleteOrganization] : [forms.createOrganization];
  return (
    <>
      <Head>{isOperator() && root !== undefined && <span class="push row wrap">{settings.map(button)}</span>}</Head>
      <p class="quiet">{w.about}</p>
      <ErrorMessage of={failure} />
      {root === null && <p>{w.none}</p>}
      {root && (
        <>
          {!org.isEnforcing(root) && <p class="notice warn">{w.disabled}</p>}
          <List global title={w.units} none={w.none} load={unitRows} create={isOperator() ? [forms.createUnit] : []}
            columns={[[w.name], ["ID", "p3"], [w.kind, "p2"], [w.attached, "tall reason p2"]]} />
          <p class="quiet">{w.unitsHelp}</p>
          <List global title={w.policies} none={w.none} load={async () => (await org.listPolicies()).map(policyRow)}
            create={[forms.createPolicy(root)]} columns={[[w.name], ["ID", "p3"], [w.description, "tall reason p2"]]} />
        </>
      )}
    </>
  );
}

/** The root, a unit or an account. */
type Target = Unit | Named & Pick<Unit, "above">;

async function findTarget(id: string): Promise<Target | undefined> {
  const units = await org.listUnits();
  if (!/^\d{12}$/.test(id)) return units.find((u) => u.Id === id);

  const found = await ignoring(organizations<{ Account: Member }>("DescribeAccount", { AccountId: id }), "AccountNotFoundException");
  return found && { ...found.Account, above: units.filter((u) => found.Account.Paths[0]?.includes(`/${u.Id}/`)) };
}

/** Lists the target's own policies first, and then the inherited policies. */
async function appliedRows(t: Target): Promise<Row[]> {
  const levels = [...t.above, t].reverse().map(async (level) => (await org.policiesOf(level.Id)).map((p): Row => ({
    id: `${p.Id} ${level.Id}`, cells: [link(p), link(level), p.Description], actions: level === t ? detachment(p, t) : [],
  })));
  return (await Promise.all(levels)).flat();
}

const accountRows = async (u: Unit): Promise<Row[]> => (await org.accountsIn(u.Id)).map((a) => ({
  id: a.Id, cells: [link(a), <Id of={a.Id} />, <Status is={a.State.toLowerCase().replace("_", " ")} />],
  actions: u.isClass ? [] : [formAction(w.move, () => forms.moveAccount(a, u))],
}));

export function TargetPage({ id }: { id: string }): VNode {
  const [t, failure] = useResource(() => findTarget(id));
  if (!t) return <><Head title={id} /><ErrorMessage of={t === null ? w.missing : failure} /></>;
  return (
    <>
      <Head title={t.Name}><Id of={id} /></Head>
      <List global title={w.applied} none={w.disabled} load={() => appliedRows(t)} create={org.manages(t) ? [forms.attachPolicy(t)] : []}
        columns={[[w.policy], [w.attachedTo], [w.description, "tall reason p2"]]} />
      {"isClass" in t && org.manages(t) && (
        <List global title={w.accounts} none={w.noAccounts} load={() => accountRows(t)} columns={[[w.name], ["ID", "p2"], [w.state, "p2"]]} />
      )}
    </>
  );
}

export function PolicyPage({ id }: { id: string }): VNode {
  const [p, failure] = useResource(() => ignoring(org.getPolicy(id), "PolicyNotFoundException"));
  if (!p) return <><Head title={id} /><ErrorMessage of={p === null ? w.missingPolicy : failure} /></>;

  const load = async (): Promise<Row[]> =>
    (await org.targetsOf(id)).map((t) => ({ id: t.Id, cells: [link(t), <Id of={t.Id} />], actions: detachment(p, t) }));
  return (
    <>
      <Head title={p.Name}><Id of={id} />{!p.AwsManaged && <span class="push row">{button(forms.editPolicy(p))}</span>}</Head>
      <p class="quiet">{p.Description}</p>
      <List global key={p.Name} title={w.attachedTo} none={w.notAttached} load={load} columns={[[w.name], ["ID", "p2"]]}
        create={p.AwsManaged && !isOperator() ? [] : [forms.attachToUnit(p)]} />
      <Part title={w.document}><pre class="out" tabIndex={0}>{p.Content}</pre></Part>
    </>
  );
}
