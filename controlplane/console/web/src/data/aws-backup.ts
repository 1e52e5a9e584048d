/** Calls of AWS Backup. The operator's backups are in backups.ts. */
import { jsonPages, send } from "./api.ts";
import type { Texts } from "./commands.ts";

export type Vault = Texts<"BackupVaultName"> & { readonly NumberOfRecoveryPoints: number; readonly Locked: boolean };
export type Plan = Texts<"BackupPlanId" | "BackupPlanName"> & { readonly LastExecutionDate?: number };
interface Kept { readonly Lifecycle?: { readonly DeleteAfterDays: number } }
export type CopyAction = Kept & Texts<"DestinationBackupVaultArn">;
export type Rule = Kept & Texts<"RuleName" | "ScheduleExpression" | "ScheduleExpressionTimezone" | "TargetBackupVaultName"> & {
  readonly CopyActions?: readonly CopyAction[];
};

export type TagTest = Texts<"ConditionKey"> & Partial<Texts<"ConditionType" | "ConditionValue">>;
export interface Selection {
  readonly SelectionName?: string;
  readonly Resources?: readonly string[];
  readonly NotResources?: readonly string[];
  readonly ListOfTags?: readonly TagTest[];
  readonly Conditions?: Readonly<Record<string, readonly TagTest[]>>;
}

type Entry = Partial<Texts<"StatusMessage" | "ResourceName">> & { readonly CreationDate: number; readonly ResourceType: "EC2" | "EBS" | "EFS" };
export type BackupJob = Entry & Texts<"BackupJobId" | "State" | "PercentDone" | "ResourceArn" | "BackupVaultName">;
export type RestoreJob = Entry & Texts<"RestoreJobId" | "Status" | "PercentDone" | "SourceResourceArn" | "CreatedResourceArn">;
export type CopyJob = Entry & Texts<"CopyJobId" | "State" | "ResourceArn" | "SourceBackupVaultArn" | "DestinationBackupVaultArn">;
export type Point = Entry & Texts<"RecoveryPointArn" | "Status" | "ResourceArn" | "BackupVaultName"> & {
  /** Only a copy has it. */
  readonly SourceBackupVaultArn?: string;
  readonly CalculatedLifecycle?: { readonly DeleteAt?: number };
};

export async function backup<T>(region: string, method: string, path: string, body?: object): Promise<T> {
  const answer = await send(`api/${region}/backup/${path}`, {
    method: "POST", body: body === undefined ? "" : JSON.stringify(body), headers: { "Content-Type": "application/json", "X-Mica-Method": method },
  });
  return JSON.parse((await answer.text()) || "{}") as T;
}

const listed = <T>(region: string, path: string, member: string, enough?: number): Promise<T[]> => jsonPages(
  ({ NextToken }) => backup(region, "GET", NextToken ? `${path}?nextToken=${encodeURIComponent(NextToken)}` : path), member, "NextToken", enough);

export const idOf = (arn: string): string => arn.replace(/.*[:/]/, "");
export const regionOf = (arn: string): string => arn.split(":")[3] ?? "";
export const nameOf = (x: Point | BackupJob | CopyJob): string => x.ResourceName ?? idOf(x.ResourceArn);

export const vaultPath = (name: string): string => `backup-vaults/${encodeURIComponent(name)}`;
export const planPath = (p: Plan): string => `backup/plans/${p.BackupPlanId}`;
export const pointPath = (p: Point): string => `${vaultPath(p.BackupVaultName)}/recovery-points/${encodeURIComponent(p.RecoveryPointArn)}`;

export const listVaults = (region: string): Promise<Vault[]> => listed(region, "backup-vaults/", "BackupVaultList");
export const listPlans = (region: string): Promise<Plan[]> => listed(region, "backup/plans/", "BackupPlansList");

type Rules = Texts<"BackupPlanName"> & { readonly Rules: readonly Rule[] };
export const getRules = async (region: string, plan: Plan): Promise<Rules> =>
  (await backup<{ BackupPlan: Rules }>(region, "GET", `${planPath(plan)}/`)).BackupPlan;

const newestJobs = 1000;
export const listBackupJobs = (region: string): Promise<BackupJob[]> => listed(region, "backup-jobs/", "BackupJobs", newestJobs);
export const listCopyJobs = (region: string): Promise<CopyJob[]> => listed(region, "copy-jobs/", "CopyJobs", newestJobs);
export const listRestoreJobs = (region: string): Promise<RestoreJob[]> => listed(region, "restore-jobs/", "RestoreJobs", newestJobs);

/** Returns the recovery points of all vaults, the newest first. */
export async function listPoints(region: string): Promise<Point[]> {
  const inVault = (v: Vault) => listed<Point>(region, `${vaultPath(v.BackupVaultName)}/recovery-points/`, "RecoveryPoints");
  return (await Promise.all((await listVaults(region)).map(inVault))).flat().sort((a, b) => b.CreationDate - a.CreationDate);
}

export async function selectionPaths(region: string, plan: Plan): Promise<string[]> {
  const path = `${planPath(plan)}/selections/`;
  return (await listed<Texts<"SelectionId">>(region, path, "BackupSelectionsList")).map((s) => path + s.SelectionId);
}
