/** The role and the vaults that the forms of AWS Backup create if they are missing. */
import { backup, listVaults, vaultPath } from "../data/aws-backup.ts";
import type { ServiceRole } from "../data/service-role.ts";
import type { FormField, Work } from "../parts/form.ts";
import { awsBackupWords as w } from "../words/aws-backup.ts";

export const defaultRole: ServiceRole = {
  name: "AWSBackupDefaultServiceRole", path: "/service-role/", service: "backup.amazonaws.com",
  policies: ["AWSBackupServiceRolePolicyForBackup", "AWSBackupServiceRolePolicyForRestores"],
};

export const roleField: FormField = { kind: "text", name: "role", label: w.role, help: w.roleHelp, initial: defaultRole.name };

export async function ensureVault(region: string, name: string, work: Work): Promise<void> {
  if ((await listVaults(region)).some((x) => x.BackupVaultName === name)) return;

  await backup(region, "PUT", vaultPath(name), {});
  work.undo(name, () => backup(region, "DELETE", vaultPath(name)));
}
