/** The texts of the pages for S3. */
import type { BucketSize } from "../data/s3-folders.ts";
import { count, dateOnly, moment, plural } from "../words.ts";
import { bytes } from "./sizes.ts";

/** Writes the control characters of a key as escapes, such as \x0a. */
export const visible = (key: string): string => key.replace(/[\0-\x1f]/g, (c) => `\\x${c.charCodeAt(0).toString(16).padStart(2, "0")}`);

const keepOpen = "Keep this tab open until the deletion ends.";

const days = (n: string): string => plural(Number(n), "day");

export const bucketWords = {
  title: "Your buckets", none: "No buckets. A bucket stores files that your programs read and write through the S3 API.",
  name: "Name", nameHelp: "3 to 63 lowercase letters, digits, hyphens and dots. All accounts share one namespace.",
  region: "Region", created: "Created", create: "Create bucket",
  bucketGoes: (name: string): string => `The bucket ${name} and its settings will be deleted. It must be empty.`,
  views: "Views of the bucket", tabs: { "": "Objects", versions: "Versions", settings: "Settings" },

  location: "Location", prefix: "Prefix", search: "Find by prefix", noObjects: "No objects on this page.",
  size: "Size", modified: "Age", version: "Version", current: "Current", noncurrent: "Noncurrent", marker: "Delete marker", state: "State",
  download: "Download",
  objectGoes: (key: string): string => `${key} will be deleted. You can recover it only if versioning is enabled.`,
  versionGoes: (key: string, id: string): string => `Version ${id} of ${key} will be deleted permanently.`,
  markerGoes: (key: string): string => `The delete marker of ${key} will be removed. The newest remaining version becomes current.`,

  bucketSize: (s: BucketSize): string => `${s.source === "partial" ? "At least " : ""}${bytes(s.bytes)}`, unknownSize: "Unknown",
  sizeAge: { listed: "now", measured: "quota usage, measured every 4 hours", partial: "not fully counted" },
  calculate: "Calculate size", calculationStopped: "You stopped the calculation, so these figures are incomplete.",
  calculateHelp: (path: string): string => `This lists everything in ${visible(path)} and adds up the sizes. Unfinished uploads are not counted.`,
  total: (n: number, size: number, noun = "object"): string => `${bytes(size)} in ${plural(n, noun)}`,

  deleteFolder: "Delete folder", empty: "Empty", emptyBucket: "Empty bucket", bucketName: "Bucket name",
  confirmHelp: (name: string): string => `Type ${name} to confirm.`,
  folderGoes: (prefix: string): string =>
    `All objects whose keys begin with ${prefix} will be deleted. You can recover them only if versioning is enabled. ${keepOpen}`,
  folderVersionsGo: (prefix: string): string =>
    `All versions, delete markers and unfinished uploads whose keys begin with ${prefix} will be deleted permanently. ${keepOpen}`,
  contentsGo: (bucket: string): string =>
    `All objects, versions, delete markers and unfinished uploads in ${bucket} will be deleted permanently. ${keepOpen}`,
  deleted: (deleted: number, refused: number): string => `${count(deleted)} deleted${refused > 0 ? `, ${count(refused)} refused` : ""}.`,
  deletionStopped: "You stopped the deletion.",
  deletionFailed: (reason: string, counts: string): string => `The deletion is incomplete: ${counts} ${reason}`,
  refusedKeys: (first: string, n: number): string => (n === 1 ? first : `${first} and ${count(n - 1)} more`),
  moreReasons: (n: number): string => `Not shown: ${plural(n, "other reason")}.`,

  upload: "Upload", uploadHelp: "A file replaces the object with the same key. Keep this tab open until the upload ends.",
  files: "Files", folder: "Folder", folderHelp: "The beginning of the keys, such as photos/2026/. The folder does not have to exist.",
  uploadFolder: "Upload folder", localFolder: "Local folder", localFolderHelp: "The keys include this folder's name. Empty folders are skipped.",
  uploadsLeft: (waiting: number, failed: number): string => `${plural(waiting, "file")} left${failed > 0 ? `, ${count(failed)} failed` : ""}`,
  cancelAll: "Cancel all", dismissAll: "Dismiss all",
  uploads: "Uploads", cancel: "Cancel upload", dismiss: "Dismiss", uploadBroke: "The upload was interrupted. Try again.",
  sent: (sent: number, size: number): string => `${bytes(sent)} of ${bytes(size)}`,

  share: "Share", createLink: "Create link", minutes: "Valid for minutes",
  shareHelp: "Anyone who has the link and can reach this server can download the object.",
  noLink: "A link cannot name this object, because browsers remove . and .. from paths. Copy the object to another key first.",
  linkEnds: (at: Date): string => `The link works until ${moment(at)}, or until you sign out.`,

  versioning: "Versioning", editVersioning: "Change versioning", neverEnabled: "Not enabled",
  versioningHelp: "Versioning keeps replaced and deleted objects, which count for your quota. Suspending it keeps the existing versions.",
  encryption: "Default encryption", editEncryption: "Change default encryption",
  noEncryption: "None. An object is encrypted only if its upload requests encryption.",
  encryptionHelp: "The default applies to new objects. Existing objects do not change.",
  algorithms: { "": "None", AES256: "SSE-S3", "aws:kms": "SSE-KMS" } as Readonly<Record<string, string>>,
  kmsKey: "KMS key", defaultKey: "alias/aws/s3",
  kmsKeyHelp: "A key ID, alias or ARN. Leave it empty for the default key. Uploads and downloads need permission to use the key.",
  lock: "Object Lock", noLock: "Not enabled. To enable it, use aws s3api put-object-lock-configuration.",
  noRetention: "Enabled, without a default retention.",
  retention: (mode: string, d: string, years: string): string =>
    `Enabled. New versions are retained for ${years === "" ? days(d) : plural(Number(years), "year")} in ${mode.toLowerCase()} mode.`,
  cors: "CORS", noCORS: "No rules. To let pages of other origins use the bucket, use aws s3api put-bucket-cors.",
  corsRule: (methods: string, origins: string): string => `${methods} from ${origins}`,
  block: "Public access block", editBlock: "Edit public access block", on: "On", off: "Off",
  blockHelp: "If you turn off both settings for policies, a bucket policy can make objects public.",
  blocks: {
    BlockPublicPolicy: "Refuse public policies", RestrictPublicBuckets: "Limit a public policy to this account",
    BlockPublicAcls: "Refuse public ACLs", IgnorePublicAcls: "Ignore public ACLs",
  },
  policy: "Bucket policy", editPolicy: "Edit bucket policy", document: "Policy", noPolicy: "No policy. Only this account has access.",
  policyHelp: "A JSON policy that names principals. Leave it empty to remove the policy.",

  rules: "Lifecycle rules", noRules: "No rules. Objects stay until you delete them.", addRule: "Add rule", effect: "Effect",
  ruleHelp: "Enter at least one number of days. The rule also deletes existing objects.", allObjects: "Apply to all objects in the bucket",
  days: "Expire objects after days", noncurrentDays: "Delete noncurrent versions after days", uploadDays: "Abort incomplete uploads after days",
  enable: "Enable", disable: "Disable", ruleGoes: (id: string): string => `The rule ${id} will be deleted.`,
  ruleStarts: (id: string): string => `The rule ${id} will delete the objects that it matches.`,
  /** By the name of the rule's element. */
  ruleParts: {
    Prefix: (p) => `prefix ${p}`, Tag: (t) => `tag ${t}`,
    ObjectSizeGreaterThan: (n) => `larger than ${bytes(Number(n))}`, ObjectSizeLessThan: (n) => `smaller than ${bytes(Number(n))}`,
    Days: (n) => `expire after ${days(n)}`, Date: (d) => `expire on ${dateOnly(new Date(`${d.slice(0, 10)}T12:00`))}`, ExpiredObjectDeleteMarker: () => "remove expired delete markers",
    NoncurrentDays: (n) => `delete noncurrent versions after ${days(n)}`, NewerNoncurrentVersions: (n) => `keep ${plural(Number(n), "noncurrent version")}`,
    DaysAfterInitiation: (n) => `abort uploads after ${days(n)}`,
  } as Readonly<Record<string, (value: string) => string>>,
  noTags: "No tags.", tagGoes: (key: string): string => `The tag ${key} will be deleted.`,
} as const;
