/** The pages of AWS Backup. */
import { page, type Page } from "./page.ts";

const finders = (): Promise<typeof import("../search/aws-backup.ts")> => import("../search/aws-backup.ts");

export const awsBackup: readonly Page[] = [
  page({
    title: "Backup plans", addresses: ["/backup-plans"], group: "Backups",
    keywords: "back up schedule tag vaults retention",
    finds: [async () => (await finders()).backupPlans, async () => (await finders()).backupVaults],
    command: "backup/backup/plans/",
    manual: "how-to/aws-backup",
    view: async () => (await import("../pages/aws-backup.tsx")).BackupPlans,
  }),
  page({
    title: "Recovery points", addresses: ["/recovery-points"], group: "Backups",
    keywords: "restore backups",
    finds: [async () => (await finders()).recoveryPoints],
    command: "backup/*/recovery-points/",
    manual: "how-to/aws-backup",
    view: async () => (await import("../pages/aws-backup.tsx")).RecoveryPoints,
  }),
  page({
    title: "Backup jobs", addresses: ["/backup-jobs"], group: "Backups",
    keywords: "restore copy jobs",
    finds: [async () => (await finders()).backupJobs],
    command: "backup/backup-jobs/",
    manual: "how-to/aws-backup",
    view: async () => (await import("../pages/aws-backup.tsx")).BackupJobs,
  }),
];
