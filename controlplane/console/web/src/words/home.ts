import { count, plural } from "../words.ts";

export const homeWords = {
  title: "Home",
  well: "No problems",
  wrong: (n: number) => `${plural(n, "problem")} ${n === 1 ? "needs" : "need"} attention`,
  problemsUnknown: "Cannot check for problems",
  allProblems: (n: number) => `Show all ${count(n)}`,
  advice: "Advice",
  running: (n: number, hosts: number) => `${plural(n, "instance")} running${hosts > 0 ? ` on ${plural(hosts, "host")}` : ""}`,
  elsewhere: (n: number) => `${count(n)} of them in other accounts`,
  stranded: (n: number) => `${plural(n, "more instance")} ${n === 1 ? "is" : "are"} on hosts that are down.`,

  of: (total: string) => `of ${total}`,
  cpu: "CPU",
  vcpus: (used: number, cpus: number) => `${plural(used, "vCPU")} on ${plural(cpus, "CPU")}`,
  allocated: "vCPUs",
  memory: "Memory",
  memoryAllocated: "Memory allocated",
  memoryUsed: "Memory in use",
  free: (amount: string) => `${amount} free`,
  storage: "Storage",
  disk: "Disk",
  unknown: "The hosts report no disks",
  protection: "Protection",
  backupsOff: "Backups are off",
  noBackupYet: "No complete backup yet",
  lastBackup: (age: string) => `Last backup ${age} ago`,
  protectedOf: (total: number) => `of ${count(total)} have a copy`,

  hosts: "Hosts",
  hostsUp: (up: number, all: number) => `${count(up)} of ${count(all)} up`,
  allHosts: "All hosts",
  moreHosts: (n: number) => `${plural(n, "more host")}`,
  noHosts: "No host has joined yet.",
  downFor: (time: string) => `down for ${time}`,
  guests: (n: number) => `${count(n)} running`,
  unprotected: (n: number) => `${count(n)} without a copy`,
  load: "Load of the hosts",

  instances: "Instances",
  yourInstances: "Your instances",
  allInstances: "Show all",
  runningTile: "Running",
  stopped: (n: number) => `${count(n)} stopped`,
  quotas: { "vcpus-standard": "vCPUs", "memory-gib": "Memory", "volume-gib": "Volumes" },
  plannedStop: (n: number) => `${plural(n, "instance")} ${n === 1 ? "was" : "were"} stopped`,
  others: (n: number) => `and ${count(n)} more`,
  latest: "Recent events",

  setup: {
    title: "Set up your cloud",
    progress: (done: number, all: number) => `${done} of ${all} done`,
    hide: "Hide",
    done: "Done: ",
    image: ["Get an image", "Choose one from the catalog, or upload your own."],
    instance: ["Launch an instance", "It takes a name and one click."],
    backups: ["Turn on backups", "They cover all volumes, buckets and the cloud's state."],
    password: ["Set a password", "You can then sign in without a link."],
    second_host: ["Add a second host", "Instances can then migrate and fail over."],
  },
} as const;

/** Splits an amount of MiB into a short number and its unit. */
export function amountOf(mib: number): [number: string, unit: string] {
  const [divisor, unit] = mib >= 1 << 20 ? [1 << 20, "TiB"] : [1 << 10, "GiB"];
  const value = mib / divisor;
  return [count(Number(value.toFixed(value < 10 ? 1 : 0))), unit];
}
