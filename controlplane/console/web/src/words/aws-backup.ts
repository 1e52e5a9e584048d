/** The texts of the pages of AWS Backup. */
export const awsBackupWords = {
  name: "Name", status: "Status", resource: "Resource", type: "Type", types: { EC2: "Instance", EBS: "Volume", EFS: "File system" },
  keep: "Days to keep", keepHelp: "Leave it empty to keep backups until you delete them.",
  role: "Role", roleHelp: "A name or an ARN. The default role is created if it does not exist.",
  plan: {
    title: "Backup plans", none: "No backup plans. A plan backs up the resources that have a tag, on a schedule.", create: "Create backup plan",
    text: "The plan backs up all instances, volumes and file systems that have the tag at the scheduled time. "
      + 'The operator must have turned on backups or peer copies. Use "Back up now" to check that.',
    expressions: "Such as cron(0 */6 ? * * *). A plan runs at most once an hour.",
    resources: "Resources", schedule: "Schedule", last: "Last run", nothing: "No resources",
    kept: (vault: string, days?: number) => `Kept in ${vault} ${days === undefined ? "until deleted" : `for ${days} d`}`,
    goes: (name: string) => `The plan ${name} is deleted, and creates no more backups. Its recovery points stay until they expire.`,
  },
  vault: {
    title: "Vaults", one: "Vault", none: "No vaults. The first plan or backup creates a vault.", lock: "Lock", locked: "Locked",
    help: "The vault is created if it does not exist.", goes: (name: string) => `The vault ${name} is deleted. Plans that use it will fail.`,
  },
  now: { action: "Back up now", text: "The backup of an instance includes all its volumes. The instance keeps running." },
  point: {
    title: "Recovery points", none: "No recovery points. Create a backup plan, or back up now.",
    created: "Created", expires: "Expires", never: "Never",
    goes: (name: string, time: string) => `The backup of ${name} from ${time} is deleted.`,
  },
  restore: {
    action: "Restore", of: (name: string) => `Restore ${name}`,
    text: (time: string) => `This creates a new resource with the data from ${time}. The original does not change.`,
    notes: {
      EC2: "The instance starts at once, with new IP addresses and without user data.",
      EBS: "Attach the volume afterwards.", EFS: "Add a mount target afterwards.",
    },
    move: "Change the subnet or security groups", subnet: "Subnet", groups: "Security groups", zone: "Availability zone",
    tags: "Copy the original's tags", tagsHelp: "Plans that select these tags then also back up the new resource.",
    roleHelp: (usual: string) => `Leave it empty to use your own permissions, or enter a role such as ${usual}.`,
  },
  job: {
    backups: "Backups", noBackups: "No backup jobs.", restores: "Restores", noRestores: "No restore jobs.",
    started: "Started", progress: "Progress", created: "New resource", original: "Original",
    stop: "Stop", stops: (name: string) => `The backup of ${name} ends without a recovery point.`,
  },
};
