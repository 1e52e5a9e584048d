/** How search lists the resources of AWS Backup. */
import * as backup from "../data/aws-backup.ts";
import { byName, regional } from "./finder.ts";

export const backupPlans = regional("backup plan", backup.listPlans, (p) => ({ id: p.BackupPlanId, name: p.BackupPlanName }));

export const backupVaults = regional("backup vault", backup.listVaults, (v) => byName(v.BackupVaultName));

export const recoveryPoints = regional("recovery point", backup.listPoints, (p) => (
  { id: backup.idOf(p.RecoveryPointArn), name: backup.nameOf(p), more: backup.idOf(p.ResourceArn) }));

export const backupJobs = regional("backup job", backup.listBackupJobs, (j) => byName(j.BackupJobId));
