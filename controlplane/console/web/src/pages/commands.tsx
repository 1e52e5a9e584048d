/** The lists of Systems Manager: managed instances, commands, associations, documents and sessions. */
import type { VNode } from "preact";
import { describeTargets, type Targeted } from "../data/automation.ts";
import { cloud } from "../data/cloud.ts";
import { dateOf, listed, managedInstances, ssm, type Association, type Command, type Compliance, type Document, type Session } from "../data/commands.ts";
import { startRunbook } from "../forms/automations.ts";
import { editDocument, newDocument, runDocument, runShell, scheduleDocument } from "../forms/commands.ts";
import { editAssociationTargets } from "../forms/targets.ts";
import { Called, Link, When, instance } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { pageWords } from "../words/pages.ts";
import { commandWords as w } from "../words/commands.ts";
import { CommandOutcome, Explained, Outcome } from "./command.tsx";

async function instanceRows(region: string): Promise<Row[]> {
  const Filters = [{ Key: "ComplianceType", Values: ["Patch"] }];
  // A user may be allowed to list only the instances.
  const scans = await listed<Compliance>(region, "ListResourceComplianceSummaries", "ResourceComplianceSummaryItems", { Filters }).catch(() => null);
  const updates = new Map(scans?.map((s) => [s.ResourceId, w.managed.open(s.NonCompliantSummary.NonCompliantCount)]));
  return (await managedInstances(region)).map(({ InstanceId: id, ...i }) => ({
    id,
    cells: [
      <Link to={`/commands/${region}/${id}`} name={cloud.instances.get(id)?.name || id} />, <Outcome is={i.PingStatus} />,
      scans && (updates.get(id) ?? w.managed.unscanned), `${i.PlatformName} ${i.PlatformVersion}`,
    ],
    actions: [formAction(w.document.run, () => runShell(region, id))],
  }));
}

const commandRows = async (region: string): Promise<Row[]> => (await listed<Command>(region, "ListCommands", "Commands", { MaxResults: 20 }, 20)).map((c) => ({
  id: c.CommandId,
  cells: [
    <Link to={`/commands/${region}/${c.CommandId}`} name={c.DocumentName} />, <CommandOutcome of={c} />,
    `${c.CompletedCount}/${c.TargetCount}`, <When at={dateOf(c.RequestedDateTime)} />, c.Comment,
  ],
  actions: c.CompletedCount === c.TargetCount ? [] : [{ name: w.command.cancel, sure: w.command.cancels, run: () => ssm(region, "CancelCommand", { CommandId: c.CommandId }) }],
}));

/** The API reports a success for an association that has not run on any instance. */
function associationStatus({ Overview: { Status, DetailedStatus, AssociationStatusAggregatedCount = {} } }: Association): VNode {
  const idle = Status === "Success" && Object.keys(AssociationStatusAggregatedCount).length === 0;
  return idle ? <Outcome is="Skipped" text={w.command.unmatched} /> : <Explained is={Status} why={DetailedStatus} />;
}

const listAssociations = (region: string) => listed<Association & Targeted>(region, "ListAssociations", "Associations");

const associationRows = async (region: string): Promise<Row[]> => (await listAssociations(region)).map((a) => ({
  id: a.AssociationId,
  cells: [
    <Called name={a.AssociationName ?? a.Name} id="" />, associationStatus(a), <Called name={describeTargets(a)} id="" />,
    a.ScheduleExpression, <When at={dateOf(a.LastExecutionDate)} />,
  ],
  actions: [
    ...a.Targets?.length ? [formAction(w.targets.edit, () => editAssociationTargets(region, a.AssociationId))] : [],
    { name: w.association.now, sure: w.command.asRoot(a.Name), run: () => ssm(region, "StartAssociationsOnce", { AssociationIds: [a.AssociationId] }) },
    { name: pageWords.lists.delete, sure: w.association.goes(a.Name), run: () => ssm(region, "DeleteAssociation", { AssociationId: a.AssociationId }) },
  ],
}));

export const documentChanges = (region: string, d: Document): Action[] => (d.Owner === "Amazon" ? [] : [
  formAction(w.document.edit, () => editDocument(region, d)),
  { name: pageWords.lists.delete, sure: w.document.goes(d.Name), run: () => ssm(region, "DeleteDocument", { Name: d.Name }) },
]);

const documentRows = async (region: string): Promise<Row[]> => (await listed<Document>(region, "ListDocuments", "DocumentIdentifiers")).map((d) => {
  const uses: Record<string, Action[]> = {
    Command: [formAction(w.document.run, () => runDocument(region, d.Name)), formAction(w.document.schedule, () => scheduleDocument(region, d.Name))],
    Automation: [formAction(w.document.run, () => startRunbook(region, d.Name))],
  };
  return {
    id: `${region} ${d.Name}`, cells: [<Called name={d.Name} id="" />, d.DocumentType, d.DocumentVersion, region],
    actions: [...(uses[d.DocumentType] ?? []), ...documentChanges(region, d)],
  };
});

const sessionRows = async (region: string): Promise<Row[]> => (await listed<Session>(region, "DescribeSessions", "Sessions", { State: "Active" })).map((s) => ({
  id: s.SessionId,
  cells: [instance(s.Target), s.Owner.replace(/.*[:/]/, ""), <When at={dateOf(s.StartDate)} />],
  actions: [{ name: w.session.end, sure: w.session.goes(s.SessionId), run: () => ssm(region, "TerminateSession", { SessionId: s.SessionId }) }],
}));

export const Commands = (): VNode => (
  <>
    <Head />
    <List polled title={w.managed.title} none={w.managed.none} load={instanceRows} columns={[[w.instance], [w.status], [w.managed.updates, "p2"], [w.managed.system, "p3"]]} />
    <List polled title={w.command.title} none={w.command.none} load={commandRows} create={[runShell()]}
      columns={[[w.document.one], [w.status], [w.command.done, "p2"], [w.started, "p2"], [w.command.comment, "p3"]]} />
    <List title={w.association.title} none={w.association.none} load={associationRows}
      columns={[[w.name], [w.status, "tall"], [w.targets.instances, "p2"], [w.document.schedule, "p3"], [w.association.last, "p3"]]} />
    <List title={w.document.title} none={w.document.none} load={documentRows} create={[newDocument]}
      columns={[[w.name], [w.document.type, "p2"], [w.version, "p3"], ["Region", "p3"]]} />
    <List title={w.session.title} none={w.session.none} load={sessionRows} columns={[[w.instance], [w.session.user], [w.started, "p2"]]} />
  </>
);
