/** Texts of the Accounts page and of the list of all accounts' instances. */
import { count, plural } from "../words.ts";

export const accountWords = {
  about: "Each account has its own users, networks and instances. Quotas apply to each region separately.",
  list: "Usage and quotas",
  none: "No accounts.",
  operator: "operator",
  columns: { name: "Name", id: "ID", region: "Region", instances: "Instances", vcpus: "vCPUs", storage: "Storage (GiB)", snapshots: "Snapshots" },
  of: (limit: number) => ` of ${count(limit)}`,
  create: "Create accounts",
  names: "Names",
  namesHelp: "One account on each line. You can paste one or more columns from a spreadsheet.",
  willCreate: (names: readonly string[]) => (names.length === 0
    ? "Each account gets a default VPC and an administrator user with a generated password."
    : `${plural(names.length, "account")} will be created: ${names.slice(0, 3).map((name) => `“${name}”`).join(", ")}` +
      `${names.length > 3 ? ` and ${count(names.length - 3)} more` : ""}. Accounts cannot be renamed.`),
  noNames: "Enter at least one name.",
  twice: (name: string) => `“${name}” is in the list twice. Each account needs its own name. No account was created.`,
  user: "Administrator user name",
  mustReset: "Require a new password at the first sign-in",
  vcpus: "vCPU quota",
  vcpusHelp: "For running instances. Special families, such as GPU instances, each get the same quota.",
  storage: "Storage quota (GiB)",
  storageHelp: "The total size of volumes of all types.",
  memory: "Memory quota (GiB)",
  memoryHelp: "For running instances and capacity reservations.",
  memoryColumn: "Memory (GiB)",
  snapshotSize: "Snapshot size quota (GiB)",
  snapshotSizeHelp: "Each snapshot counts with the full size of its volume.",
  devices: "Device quota",
  devicesHelp: "GPUs and other host devices of running instances.",
  autoStop: "Automatic stop",
  snapshots: "Snapshot quota",
  usual: "Leave a quota empty to use the cloud's default.",
  creating: (n: number, of: number) => `Creating account ${count(n + 1)} of ${count(of)}. Keep this page open.`,
  created: (n: number, of: number) => (n === of ? `Created ${plural(n, "account")}.` : `Created ${count(n)} of ${plural(of, "account")}.`),
  once: "The passwords are shown only once, so save them now.",
  signIn: (user: string) => `To sign in, enter the account's name, the user name “${user}” and the password.`,
  password: "Password",
  download: "Download CSV",
  outcomes: {
    refused: (reason: string) => `Not created (${reason})`,
    skipped: () => "Not created, because of the failure above.",
    exists: (reason: string) => `Created, but the answer with its password was lost: ${reason} Run “mica account key” to get an access key for it.`,
    unknown: (reason: string) => `It may have been created, so check the list of accounts: ${reason}`,
  },
  quotas: "Quotas",
  change: "Change quotas",
  changes: (name: string, region: string) =>
    `These quotas apply to ${name} in ${region}. A lower quota blocks new resources, and does not stop or delete any. An empty field changes nothing.`,
  other: "Another quota",
  noOther: "None",
  otherLimit: "New limit",
  quotaChoice: (name: string, limit: number | null) => `${name} (${limit === null ? "unlimited" : count(limit)})`,
};

export const fleetWords = {
  title: "Instances of all accounts",
  own: "Only this account",
  everything: "Show all",
  onHost: (name: string) => `on ${name}`,
  ofAccount: (name: string) => `of ${name}`,
  columns: { name: "Name", account: "Account", state: "State", host: "Host", type: "Type", address: "Private IP", public: "Public IP", id: "ID" },
  unlisted: "Cannot list the instances of all accounts",
};
