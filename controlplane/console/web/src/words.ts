/** The pages' texts, in one place so that they can be translated. */

const number = new Intl.NumberFormat("en-GB");
export const count = (n: number): string => number.format(n);
export const plural = (n: number, one: string, many = `${one}s`): string => `${count(n)} ${n === 1 ? one : many}`;

/** Numbers within texts count as numbers: 9 GiB comes before 10 GiB. */
export const natural = new Intl.Collator("en", { numeric: true }).compare;

/** Returns a filter for the texts that have each of the wanted words somewhere. */
export function hasWords(wanted: string): (text: string) => boolean {
  const all = wanted.toLowerCase().split(/\s+/);
  return (text) => all.every((w) => text.toLowerCase().includes(w));
}

const clock = new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit", second: "2-digit" });
export const timeOf = (at: Date): string => clock.format(at);

const days = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", year: "numeric" });
const minutes = new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit" });
/** The console's one format of a date, such as "5 Jan 2027", in the viewer's time zone. */
export const dateOnly = (at: Date): string => days.format(at);
export const dateTime = (at: Date): string => `${dateOnly(at)}, ${minutes.format(at)}`;
/** Formats a time for a tooltip, in the viewer's time zone and in UTC. */
export const moment = (at: Date): string => `${dateOnly(at)}, ${timeOf(at)} (${at.toISOString().slice(0, 19).replace("T", " ")} UTC)`;

/** How long ago, in one unit. */
export function since(at: Date, now = Date.now()): string {
  const s = Math.max(0, Math.round((now - at.getTime()) / 1000));
  if (s < 60) return plural(s, "second");
  if (s < 3600) return plural(Math.floor(s / 60), "minute");
  if (s < 86400) return plural(Math.floor(s / 3600), "hour");
  return plural(Math.floor(s / 86400), "day");
}

export const states = { running: "running", pending: "starting", stopping: "stopping", stopped: "stopped", moving: "migrating", failed: "failed", terminated: "terminated" } as const;

export const words = {
  find: "Search by name, ID or tag",
  launch: "Launch",
  same: "Equivalent command",
  did: "Last action",
  showAll: "Show all",
  moreRequests: (n: number) => `This is incomplete: the action had ${plural(n, "more request")}.`,
  close: "Close",
  loading: "Loading",
  actionsOf: (name: string) => `Actions: ${name}`,
  ago: (time: string) => `${time} ago`,
  severities: { critical: "Critical", warning: "Warning", notice: "Notice" },
  more: { title: "More" },
  theme: { title: "Theme", system: "System", light: "Light", dark: "Dark" },
  form: {
    back: "Back",
    region: "Region",
    cancel: "Cancel", stop: "Stop",
    done: "Done",
    checkAgain: "Check again",
    restored: "Your earlier input was restored.",
    startOver: "Start over",
    overtaken: (label: string) => `Someone else changed “${label}” while you were editing. Submit again to overwrite their change.`,
    noChoices: "There is nothing to choose from yet.",
    selectOne: (label: string) => `${label}: select at least one.`,
    undoing: "Removing what was created",
    leftOver: (cause: string, left: readonly string[]) => `${cause} These were created and could not be removed: ${left.join(", ")}.`,
  },
  manual: "Manual",
  copy: "Copy",
  copied: "Copied",
  notCopied: "Copy blocked by browser",
  live: "Live",
  from: (time: string) => `Disconnected since ${time}, reconnecting`,
  toPage: "Skip to content",
  shortcuts: "Shortcuts",
  menu: "Menu",
  regions: (n: number) => `Showing ${count(n)} regions`,
  userMenu: (name: string) => `Signed in as ${name}`,
  signedIn: (user: string, account: string) => `Signed in as ${user} in the account ${account}`,
  operatorOnly: "Only the root user of the operator account can use this page.",
  teachersOnly: "Only the operator and teachers can use this page.",
  signOut: "Sign out",
  signIn: {
    key: "Access key",
    secret: "Secret key",
    account: "Account",
    accountHelp: "The account's name or 12-digit ID",
    user: "User",
    userHelp: "An IAM user, or root for the account's owner",
    password: "Password",
    code: "MFA code",
    issuer: "Web identity",
    role: "Role",
    leave: "Continue at the issuer",
    refused: (why: string) => `The identity provider denied the sign-in: ${why}`,
    stranger: "This sign-in has expired or was not started in this tab. Sign in again.",
    fresh: "New password",
    freshHelp: "You must choose a new password before you can sign in.",
    go: "Sign in",
    where: "To get a one-time sign-in link, run this command on the server:",
    wrong: "The access key or secret key is incorrect.",
    empty: "Enter both the access key and the secret key.",
  },
  ended: { title: "Your session has expired", text: "Sign in again to continue. Your unsaved input is kept.", go: "Continue" },
  home: { hostsUnknown: "Cannot list the hosts or their instances" },
  instances: {
    title: "Instances",
    where: "in all regions, zones and VPCs",
    allAccounts: "All accounts",
    filter: "Filter",
    match: (n: number) => plural(n, "match", "matches"),
    csv: "Copy as CSV",
    selected: (n: number) => `${count(n)} selected`,
    all: (n: number) => `Select all ${count(n)}`,
    clear: "Clear",
    none: "No instances yet",
    unlisted: "Cannot list instances",
    noMatch: "No matching instances.",
    first: "Launch instance",
    getImage: "Get an image",
    needsImage: "An instance starts from an image, and this account has no image yet. The launch form offers the catalog. You can also get an image from a URL or a file.",
    shell: "You can also use the mica command or the AWS CLI. New instances appear here automatically.",
    screenOf: (name: string) => `Screenshot of ${name}`,
  },
  actions: {
    start: "Start", stop: "Stop", reboot: "Reboot", terminate: "Terminate", console: "Console",
    snapshot: "Snapshot", clone: "Clone", migrate: "Migrate",
    some: (n: number, of: number) => ` ${count(n)} of ${count(of)}`,
  },
  failed: {
    request: "Request ID",
    unreachable: "Cannot reach the server. Your input is kept; the console is reconnecting.",
  },
} as const;
