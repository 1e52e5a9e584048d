/** The page of a CloudFormation stack. */
import type { VNode } from "preact";
import { ignoring, type Node } from "../data/api.ts";
import { canUpdate, changeSetPage, hasFailed, inReview, resourcePage, stackName, stackPage } from "../data/stack-values.ts";
import { changeSetsOf, isProtected, listOf, listStacks, onStack, resourcesOf, templateOf, type Stack } from "../data/stacks.ts";
import { updateStackForm } from "../forms/stack-template.ts";
import { cancelUpdateForm, continueRollbackForm, deleteStackForm, detectDriftForm, protectionForm, rollBackForm } from "../forms/stacks.ts";
import { useResource } from "../parts/answer.ts";
import { Link, When } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, type Row } from "../parts/list.tsx";
import { PageActions } from "../parts/page-actions.tsx";
import { Copy, ErrorMessage, Part } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { stackWords as w } from "../words/stacks.ts";
import { ChangeSetPreview } from "./stack-changes.tsx";
import { stackLink, stackStatus } from "./stacks.tsx";

interface Props { readonly s: Stack }

const note = (text: string): VNode | null => (text === "" ? null : <p class="why">{text}</p>);
const statusOf = (n: Node): VNode => <>{stackStatus(n.text("ResourceStatus"))}{note(n.text("ResourceStatusReason"))}</>;
const driftOf = (s: Stack): string => s.node.text("DriftInformation", "StackDriftStatus");

/** A nested stack is changed through its parent, but it can be deleted, because its parent may have retained it. */
function Actions({ s }: Props): VNode | null {
  if (s.status === "DELETE_IN_PROGRESS" || s.status === "DELETE_COMPLETE") return null;
  const updating = s.status === "UPDATE_IN_PROGRESS";
  const own = s.node.text("ParentId") === "";
  return (
    <PageActions of={s.name} actions={[
      own && s.status === "UPDATE_ROLLBACK_FAILED" && { label: w.continueRollback, form: () => continueRollbackForm(s) },
      own && canUpdate(s.status) && { label: w.update, form: () => updateStackForm(s) },
      own && updating && { label: w.cancel, form: () => cancelUpdateForm(s) },
      own && /^(CREATE|UPDATE)_FAILED$/.test(s.status) && { label: w.rollBack, form: () => rollBackForm(s) },
      own && { label: w.protection, form: () => protectionForm(s) },
      canUpdate(s.status) && { label: w.detect, form: () => detectDriftForm(s) },
      !updating && { label: w.delete, form: () => deleteStackForm(s), danger: true },
    ]} />
  );
}

function Facts({ s }: Props): VNode {
  const parent = s.node.text("ParentId"), role = s.node.text("RoleARN"), checked = s.node.time("DriftInformation", "LastCheckTimestamp");
  return (
    <dl class="facts">
      <dt>ARN</dt><dd>{s.id}</dd>
      {parent === "" ? <><dt>{w.protection}</dt><dd>{isProtected(s) ? w.on : w.off}</dd></> : <><dt>{w.nestedIn}</dt><dd>{stackLink(parent)}</dd></>}
      {role !== "" && <><dt>{w.role}</dt><dd>{role}</dd></>}
      <dt>{w.drift}</dt><dd>{driftOf(s)} {checked !== null && <span class="faint">{w.checked(checked)}</span>}</dd>
    </dl>
  );
}

/** Pipelines leave many empty change sets behind, so this lists only those that can be executed. */
function ChangeSets({ s }: Props): VNode {
  const [all, failure] = useResource(() => changeSetsOf(s));
  const items = (all ?? []).filter((c) => c.text("ExecutionStatus") === "AVAILABLE").map((c) => {
    const name = c.text("ChangeSetName");
    return <li key={name} class="row"><Link to={changeSetPage(s.id, name)} name={name} /><When at={c.time("CreationTime")} /></li>;
  });
  return <><ErrorMessage of={failure} />{items.length > 0 && <Part title={w.changeSets}><ul class="stack">{items}</ul></Part>}</>;
}

const output = (o: Node): VNode => (
  <>
    <dt>{o.text("OutputKey")}</dt>
    <dd>
      {o.text("OutputValue")}<Copy text={() => o.text("OutputValue")} />
      {note(o.text("Description"))}{note(o.text("ExportName") && w.exportedAs(o.text("ExportName")))}
    </dd>
  </>
);

function resourceRow(region: string, r: Node): Row {
  const name = r.text("LogicalResourceId"), id = r.text("PhysicalResourceId"), type = r.text("ResourceType");
  const page = resourcePage(region, type, id);
  return { id: `${name} ${id}`, cells: [page === undefined ? name : <a class="link" href={page}>{name}</a>, statusOf(r), type, id], actions: [] };
}

const eventRow = (e: Node): Row => ({
  id: e.text("EventId"),
  cells: [e.text("LogicalResourceId"), statusOf(e), e.text("ResourceType"), <When age at={e.time("Timestamp")} />],
  actions: [],
});

async function driftRows(s: Stack): Promise<Row[]> {
  const all = await listOf(s, "DescribeStackResourceDrifts", "StackResourceDrifts");
  return all.filter((d) => d.text("StackResourceDriftStatus") !== "IN_SYNC").map((d) => {
    const id = d.text("LogicalResourceId"), differences = d.list("PropertyDifferences").map((p) =>
      note(w.differs(p.text("PropertyPath"), p.text("ExpectedValue") || w.unset, p.text("ActualValue") || w.unset)));
    return { id, cells: [id, <>{d.text("StackResourceDriftStatus")}{note(d.text("DriftStatusReason"))}{differences}</>], actions: [] };
  });
}

const firstColumns = [["Resource", "tall reason key"], ["Status", "tall key"]] as const;

function Overview({ s }: Props): VNode {
  const outputs = s.node.list("Outputs");
  return (
    <>
      <Facts s={s} />
      <ChangeSets s={s} />
      {outputs.length > 0 && <Part title={w.outputs}><dl class="facts details">{outputs.map(output)}</dl></Part>}
      {/DRIFTED|UNKNOWN/.test(driftOf(s)) && <List global title={w.drifted} none={w.noDrift} columns={firstColumns} load={() => driftRows(s)} />}
      <List global polled title={w.resources} none={w.noResources} columns={[...firstColumns, ["Type", "p3"], ["ID", "tall reason p2"]]}
        load={async () => (await resourcesOf(s)).map((r) => resourceRow(s.region, r))} />
      <List global polled title={w.events} none={w.noEvents} columns={[...firstColumns, ["Type", "p3"], ["Age", "p2"]]}
        load={async () => (await onStack(s, "DescribeStackEvents")).list("StackEvents").map(eventRow)} />
    </>
  );
}

function Template({ s }: Props): VNode {
  const [text, failure] = useResource(() => templateOf(s));
  const parameters = s.node.list("Parameters").map((p) => (
    <><dt>{p.text("ParameterKey")}</dt><dd>{p.text("ParameterValue")}{note(p.text("ResolvedValue"))}</dd></>
  ));
  return (
    <>
      {parameters.length > 0 && <Part title={w.parameters}><dl class="facts details">{parameters}</dl></Part>}
      <Part title={w.template} more={<span class="push"><Copy text={() => text ?? ""} /></span>}>
        <ErrorMessage of={failure} />
        <pre class="out" tabIndex={0}>{text}</pre>
      </Part>
    </>
  );
}

function Content({ s, tab, changeSet }: Props & { tab: string; changeSet: string | null }): VNode {
  if (changeSet !== null) return <ChangeSetPreview key={changeSet} stack={s} name={changeSet} />;
  if (tab === "") return <Overview s={s} />;
  return s.status === inReview || s.status === "DELETE_COMPLETE" ? <p class="quiet">{w.noTemplate}</p> : <Template s={s} />;
}

export function StackPage({ region, id, tab }: { region: string; id: string; tab: string }): VNode {
  const [s, failure] = useResource(async () => (id === "" ? undefined : (await ignoring(listStacks(region, id), "ValidationError"))?.[0]), true);
  const changeSet = useRoute().searchParams.get("change-set");
  if (!s) return <><Head title={stackName(id)} /><ErrorMessage of={failure} />{s === null && <p>{w.missing}</p>}</>;

  const description = s.node.text("Description"), reason = s.node.text("StackStatusReason").replace(/^User Initiated$/, "");
  const advice = s.node.text("ParentId") === "" ? w.advice[s.status] : undefined;
  const link = (to: string, label: string): VNode =>
    <a href={stackPage(s.id, to)} {...(to === tab && changeSet === null && { "aria-current": "page" as const })}>{label}</a>;
  return (
    <>
      <Head title={s.name}>
        <span role="status">{stackStatus(s.status)}</span>
        {changeSet === null && <Actions s={s} />}
        {description !== "" && <p class="sum">{description}</p>}
      </Head>
      <ErrorMessage of={failure} />
      {changeSet === null && (reason !== "" || advice !== undefined) && (
        <div class={hasFailed(s.status) ? "notice bad" : "notice warn"} role="alert"><div><p><b>{reason}</b></p><p>{advice}</p></div></div>
      )}
      <nav class="tabs" aria-label={s.name}>{link("", w.overview)}{link("template", w.input)}</nav>
      <Content s={s} tab={tab} changeSet={changeSet} />
    </>
  );
}
