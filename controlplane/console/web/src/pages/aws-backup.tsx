/** The lists of AWS Backup: plans, vaults, recovery points and jobs. */
import type { VNode } from "preact";
import { ignoring } from "../data/api.ts";
import {
  backup, getRules, idOf, listBackupJobs, listCopyJobs, listPlans, listPoints, listRestoreJobs, listVaults, nameOf, planPath, pointPath, regionOf,
  selectionPaths, vaultPath,
  type BackupJob, type CopyJob, type Plan, type Point, type RestoreJob, type Rule, type Selection, type TagTest,
} from "../data/aws-backup.ts";
import { dateOf } from "../data/commands.ts";
import { backUpNow, newPlan, restoreForm } from "../forms/aws-backup.ts";
import { copyForm } from "../forms/backup-copy.ts";
import { assignResources, editRule, editSelection } from "../forms/backup-plan.ts";
import { scheduleText } from "../forms/schedule-fields.ts";
import { Called, Link, When } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Action, type Row } from "../parts/list.tsx";
import { dateTime, moment } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { awsBackupWords as w } from "../words/aws-backup.ts";
import { Explained } from "./command.tsx";
import { LifecyclePolicies } from "./lifecycle-policies.tsx";

function selectionText({ Resources = [], NotResources = [], ListOfTags = [], Conditions = {} }: Selection): string {
  const tag = (t: TagTest, sign = "="): string => t.ConditionKey.replace("aws:ResourceTag/", "") + sign + (t.ConditionValue ?? "");
  const short = (arn: string): string => (arn.endsWith(":*") ? arn : arn.replace(/.*:/, ""));
  const any = [...Resources.map(short), ...ListOfTags.map((t) => tag(t))].join(" or ");
  const all = Object.entries(Conditions).flatMap(([operator, tests]) => tests.map((t) => tag(t, operator.includes("Not") ? "≠" : "=")));
  return [any, ...all, ...NotResources.map((arn) => `not ${short(arn)}`)].filter(Boolean).join(", and ");
}

const vaultText = (arn: string): string => w.vault.inRegion(idOf(arn), regionOf(arn));

const ruleText = (r: Rule): string => [
  scheduleText(r.ScheduleExpression, r.ScheduleExpressionTimezone),
  w.plan.kept(r.TargetBackupVaultName, r.Lifecycle?.DeleteAfterDays),
  ...(r.CopyActions ?? []).map((a) => w.copy.planned(vaultText(a.DestinationBackupVaultArn), a.Lifecycle?.DeleteAfterDays)),
].join(". ");

const lines = (texts: readonly string[]): VNode => <>{texts.map((text) => <p class="reason">{text}</p>)}</>;

async function planRow(region: string, plan: Plan): Promise<Row> {
  const { Rules } = await getRules(region, plan);
  const paths = await selectionPaths(region, plan);
  const selections = await Promise.all(paths.map(async (path) => (await backup<{ BackupSelection: Selection }>(region, "GET", path)).BackupSelection));

  // A user who may delete only selections must not empty the plan, so the plan is tried first.
  const remove = async (): Promise<void> => {
    if (await ignoring(backup(region, "DELETE", planPath(plan)), "InvalidRequestException")) return;
    for (const path of [...await selectionPaths(region, plan), planPath(plan)]) await backup(region, "DELETE", path);
  };

  const among = (all: readonly unknown[], label: string, name = ""): string => (all.length === 1 ? label : `${label}: ${name}`);
  const actions: Action[] = [
    ...paths.map((path, n) =>
      formAction(among(paths, w.plan.editResources, selections[n]?.SelectionName), () => editSelection(region, plan, path, selectionText))),
    ...paths.length === 0 ? [formAction(w.plan.assign, () => assignResources(region, plan))] : [],
    ...Rules.map(({ RuleName }) => formAction(among(Rules, w.plan.editRule, RuleName), () => editRule(region, plan, RuleName))),
    { name: pageWords.lists.delete, sure: w.plan.goes(plan.BackupPlanName), run: remove },
  ];

  return {
    id: plan.BackupPlanId, actions,
    cells: [
      <Called name={plan.BackupPlanName} id="" />, paths.length === 0 ? w.plan.nothing : lines(selections.map(selectionText)),
      lines(Rules.map(ruleText)), <When at={dateOf(plan.LastExecutionDate)} />,
    ],
  };
}

/** Leaves out a plan that is deleted while it loads. */
async function planRows(region: string): Promise<Row[]> {
  const rows = await Promise.all((await listPlans(region)).map((plan) => ignoring(planRow(region, plan), "ResourceNotFoundException")));
  return rows.filter((row) => row !== undefined);
}

const vaultRows = async (region: string): Promise<Row[]> => (await listVaults(region)).map(({ BackupVaultName: name, ...v }) => ({
  id: `${region}/${name}`,
  cells: [<Link to={`/recovery-points?find=${name}`} name={name} />, v.NumberOfRecoveryPoints, v.Locked && w.vault.locked],
  actions: [{ name: pageWords.lists.delete, sure: w.vault.goes(name), run: () => backup(region, "DELETE", vaultPath(name)) }],
}));

export const BackupPlans = (): VNode => (
  <>
    <List main title={w.plan.title} none={w.plan.none} load={planRows} create={[newPlan, backUpNow]}
      columns={[[w.name], [w.plan.resources, "tall"], [w.plan.schedule, "tall p2"], [w.plan.last, "p3"]]} />
    <List title={w.vault.title} none={w.vault.none} load={vaultRows} columns={[[w.name], [w.point.title], [w.vault.lock, "p2"]]} />
    <LifecyclePolicies />
  </>
);

const status = (is: string, why?: string): VNode => <Explained is={is.charAt(0) + is.slice(1).toLowerCase()} why={why} />;
// A restored resource has the name of its original, so the ID is always shown.
const source = (x: Point | BackupJob | CopyJob): VNode =>
  <><Called name={nameOf(x)} id="" />{x.ResourceName && <p class="quiet reason">{idOf(x.ResourceArn)}</p>}</>;
const progress = (j: BackupJob | RestoreJob): string => `${Number(j.PercentDone)}%`;

const exactTime = (at: Date): VNode =>
  <time dateTime={at.toISOString()} title={moment(at)}>{dateTime(at)}</time>;

const pointRows = async (region: string): Promise<Row[]> => (await listPoints(region)).map((p) => {
  const created = new Date(p.CreationDate * 1000), expires = dateOf(p.CalculatedLifecycle?.DeleteAt);
  return {
    id: p.RecoveryPointArn,
    cells: [
      source(p), exactTime(created), status(p.Status, p.StatusMessage), w.types[p.ResourceType],
      <>{p.BackupVaultName}{p.SourceBackupVaultArn && <p class="quiet reason">{w.copy.from(vaultText(p.SourceBackupVaultArn))}</p>}</>,
      expires ? exactTime(expires) : w.point.never,
    ],
    actions: [
      ...p.Status === "COMPLETED" ? [formAction(w.restore.action, () => restoreForm(region, p)), formAction(w.copy.action, () => copyForm(region, p))] : [],
      { name: pageWords.lists.delete, sure: w.point.goes(nameOf(p), moment(created)), run: () => backup(region, "DELETE", pointPath(p)) },
    ],
  };
});

export const RecoveryPoints = (): VNode => (
  <List main title={w.point.title} none={w.point.none} load={pointRows} create={[backUpNow]}
    columns={[[w.resource, "tall"], [w.point.created, "tall"], [w.status, "tall p2"], [w.type, "p3"], [w.vault.one, "tall p3"], [w.point.expires, "p3"]]} />
);

const backupRows = async (region: string): Promise<Row[]> => (await listBackupJobs(region)).map((j) => ({
  id: j.BackupJobId,
  cells: [source(j), status(j.State, j.StatusMessage), progress(j), <When at={dateOf(j.CreationDate)} />, j.BackupVaultName],
  actions: j.State === "CREATED" || j.State === "RUNNING"
    ? [{ name: w.job.stop, sure: w.job.stops(nameOf(j)), run: () => backup(region, "POST", `backup-jobs/${j.BackupJobId}`) }] : [],
}));

const restoreRows = async (region: string): Promise<Row[]> => (await listRestoreJobs(region)).map((j) => {
  const id = idOf(j.CreatedResourceArn), pages = { EC2: `/instances/${id}`, EBS: `/storage?find=${id}`, EFS: `/storage/${region}/${id}` };
  return {
    id: j.RestoreJobId, actions: [],
    cells: [
      <Link to={pages[j.ResourceType]} name={id} />, status(j.Status, j.StatusMessage), progress(j),
      <When at={dateOf(j.CreationDate)} />, idOf(j.SourceResourceArn),
    ],
  };
});

const copyRows = async (region: string): Promise<Row[]> => (await listCopyJobs(region)).map((j) => ({
  id: j.CopyJobId, actions: [],
  cells: [
    source(j), status(j.State, j.StatusMessage), vaultText(j.DestinationBackupVaultArn),
    <When at={dateOf(j.CreationDate)} />, idOf(j.SourceBackupVaultArn),
  ],
}));

const jobColumns = [[w.status, "tall"], [w.job.progress, "p2"], [w.job.started, "p2"]] as const;

/** The restores are first, because plans make the list of backups long. */
export const BackupJobs = (): VNode => (
  <>
    <Head />
    <List title={w.job.restores} none={w.job.noRestores} load={restoreRows} columns={[[w.job.created], ...jobColumns, [w.job.original, "p3"]]} />
    <List title={w.job.backups} none={w.job.noBackups} load={backupRows} create={[backUpNow]}
      columns={[[w.resource, "tall"], ...jobColumns, [w.vault.one, "p3"]]} />
    <List title={w.job.copies} none={w.job.noCopies} load={copyRows}
      columns={[[w.resource, "tall"], [w.status, "tall"], [w.copy.vault, "p2"], [w.job.started, "p2"], [w.vault.one, "p3"]]} />
  </>
);
