/** Texts of the Backups page. */
import { count, plural } from "../words.ts";

export const mebibytes = (bytes: number): string =>
  (bytes < 10 * 2 ** 30 ? `${count(Math.ceil(bytes / 2 ** 20))} MiB` : `${count(Math.round(bytes / 2 ** 30))} GiB`);

const every = (hours: number): string => (hours === 24 ? "Every day" : hours === 1 ? "Every hour" : `Every ${hours} hours`);

export const backupWords = {
  title: "Backups",
  never: "Backups are off",
  about: "A backup contains every volume, file system and bucket of every account, the imported images and the servers' state. Each backup stores only the blocks that changed.",
  health: { good: "Healthy", bad: "Needs attention", off: "Off", first: "Waiting for the first backup", unknown: "Unknown" },
  facts: { place: "Location", schedule: "Schedule", last: "Last good backup", next: "Next backup", copy: "Second copy", complete: "Complete backups" },
  keeps: (keep: number) => `Mica keeps the newest ${count(keep)}`,
  every,
  schedule: (hours: number, at: string, keep: number) =>
    `${every(hours)} ${hours === 24 ? "at" : "from"} ${at} UTC, keeping ${plural(keep, "complete backup")}`,
  noneYet: "None",
  ago: (time: string) => `${time} ago`,
  access: {
    trial: "This cloud is a trial restore. It never writes to the repository.",
    waiting: "This cloud was restored. Backups resume when the original cloud has been inactive for 75 minutes, or when you back up now.",
  } as Readonly<Record<string, string>>,
  upgrading: "Backups are not verified until you finish the upgrade with “mica cluster upgrade --finish”.",
  turnOn: "Turn on backups",
  turnsOn: "The first backup starts now. The directory also becomes the place where all hosts store snapshots.",
  change: "Change settings",
  changes: "A backup starts now. If you change the directory, the hosts copy the existing backups and snapshots there.",
  expires: (keep: number) => `All but the newest ${plural(keep, "complete backup")} will then be deleted. This cannot be undone.`,
  place: "Directory",
  placeHelp: "Mount it from another machine, at the same path on all hosts. An S3 bucket needs a session with machine access.",
  anyPlace: "Directory or bucket",
  anyPlaceHelp: "A directory that all hosts mount from another machine, or s3://BUCKET/PREFIX?endpoint=https://HOST. The hosts need the bucket's credentials.",
  replace: "The disk or bucket was replaced",
  replaceHelp: "Mica creates a new repository at the same location.",
  takeOver: "Take over another cloud's repository",
  takeOverHelp: "That cloud can then no longer back up to it.",
  more: "More",
  needsAccess: "Backing up to a bucket, or keeping a second copy,",
  keepCopy: "Keep a second copy",
  keepsCopy: "Mica copies the backups to an empty location, now and after every backup. The same key opens the copy.",
  copying: "Copying the newest backup",
  endCopy: "Stop the second copy",
  endsCopy: "Later backups are not copied. The second repository is not deleted.",
  hours: "Interval",
  at: "Time of day (UTC)",
  badTime: (text: string) => `“${text}” is not a time of day. Enter hours and minutes, such as 03:00.`,
  keep: "Backups to keep",
  checking: "Checking that all hosts can use the directory",
  keyText: "Backups are on. You need this key to restore the cloud, so store it away from these machines. " +
    "Anyone with the key and the backups can read every disk and secret.",
  keyOnce: "The console shows the key only once. On a server, “mica backup key” prints it again.",
  saveKey: "Download key",
  turnOff: "Turn off backups",
  turnsOff: "No more backups will be created, verified or expired, and a running backup is cancelled. Existing backups are kept.",
  now: "Back up now",
  backingUp: "Creating a backup. It continues if you leave this page.",
  backedUp: (id: string, volumes: number, images: number, buckets: number) =>
    `${id} is complete: ${plural(volumes, "volume")}, ${plural(images, "image")} and ${plural(buckets, "bucket")} were read back.`,
  notComplete: (id: string, state: string, reasons: readonly string[]) => `${id} is ${state}: ${reasons.join("; ")}`,
  verify: "Verify",
  verifying: (id: string) => `Reading all data of ${id}. Keep this page open.`,
  verified: (id: string, bytes: number) => `${id} is intact. ${mebibytes(bytes)} were read.`,
  history: "History",
  noBackups: "No backups yet.",
  columns: { begun: "Started", state: "State", volumes: "Volumes", images: "Images", buckets: "Buckets", stored: "Stored", verified: "Verified" },
  restore: "Restore",
  contents: "Instances and volumes",
  contentsOf: (id: string) => `Restore from ${id}`,
  empty: "This backup contains no volumes.",
  itemColumns: { name: "Name", kind: "Type", account: "Account", size: "Size (GiB)", id: "ID" },
  kindOf: (id: string) => (id.startsWith("i-") ? "instance" : id.startsWith("fs-") ? "file system" : "volume"),
  deleted: " (deleted)",
  volumeOf: (name: string) => `Volume of ${name}`,
  files: "Files",
  restoreCopy: "Restore a copy",
  copies: (name: string, account: string, kind: string) => (kind === "instance"
    ? `A new instance with the data of ${name} will start in the account ${account}, with new addresses. The original is not changed.`
    : `A new ${kind} with the data of “${name}” will be created in the account ${account}. The original is not changed.`),
  inPlace: "Overwrite",
  overwrite: "Overwrite from backup",
  overwrites: (name: string, account: string, kind: string) =>
    `The data of ${name} in the account ${account} will be replaced with the data in this backup. ` +
    (kind === "file system"
      ? "Unmount it first. The current data becomes a new file system."
      : "An instance that uses it must be stopped. The current data is first saved in a snapshot."),
  restoring: "Checking the backup and restoring. This can take a long time for large volumes.",
  copied: (copy: string, original: string) => `${copy} is a copy of ${original}.`,
  replaced: (volume: string, snapshot: string | undefined) => `${volume} was restored.${snapshot === undefined ? "" : ` Its previous data is in ${snapshot}.`}`,
  starting: (id: string) => `The new instance ${id} is starting.`,
  canStart: (id: string) => `You can start ${id} now.`,
  whole: "Restore the whole cloud",
  wholeText: "Install Mica on a machine that can reach the backups, save the backup key there as backup.key, and run:",
};

export const fileWords = {
  title: (item: string) => `Files of ${item}`,
  back: (backup: string) => `All of ${backup}`,
  opening: "Reading the backup. The first folder can take a minute.",
  up: "Parent folder",
  files: "Files",
  empty: "This folder is empty.",
  truncated: "This folder has more entries than are listed. Download the folder to get all of them.",
  name: "Name",
  kind: "Type",
  size: "Size",
  age: "Age",
  download: "Download",
  filesystems: "File systems",
  device: "Device",
  volume: "Volume",
  mounted: "Mounted at",
} as const;
