/** The texts of the list of hosts and of a host's page. */
import { count, plural } from "../words.ts";

export const hostPageWords = {
  sum: (up: number, all: number) => (up === all ? `${plural(up, "host")} up` : `${count(up)} of ${plural(all, "host")} up`),
  missing: "This host does not exist, or was removed.",
  actions: "Actions",
  tabs: { label: "Host", overview: "Overview", instances: "Instances", storage: "Storage", hardware: "Devices and cores" },
  states: {
    up: "up",
    down: (time: string) => `down for ${time}`,
    retiring: "retiring",
    maintenance: "in maintenance",
    cordoned: "cordoned",
    unapproved: "to be approved",
    unready: "not ready",
  },

  cpu: "CPU",
  ioWait: (share: string) => `${share} I/O wait`,
  ofCPUs: (n: number) => `of ${plural(n, "CPU")}`,
  unmeasured: "not measured",
  memory: "Memory allocated",
  resident: "Resident",
  swapped: "Swapped",
  guestMemory: (promised: string, resident: string, swapped: string) => `${promised} promised, ${resident} resident, ${swapped} swapped`,
  warning: (text: string) => `Warning: ${text}.`,
  of: (total: string) => `of ${total}`.replaceAll(" ", "\u00a0"), // it wraps as a whole
  inUse: (share: string) => `${share} of all memory in use`,
  disk: "Disk",
  traffic: (rate: string) => `${rate} read and written`,
  instances: "Instances",
  vcpus: (n: number) => `${plural(n, "vCPU")} allocated`,

  details: "Details",
  facts: {
    id: "ID", zone: "Zone", rack: "Rack", processor: "Processor", hypervisor: "Hypervisor", address: "Address", storage: "Storage",
    ratios: "Overcommit", guestMemory: "Guests' memory", swap: "Swap", guardian: "Guardian", version: "Version", joined: "Joined",
  },
  local: "Local disks",
  shared: (name: string) => `Shared: ${name}`,
  ratios: (cpu: number, memoryPercent: number) =>
    `CPU: ${cpu === 0 ? "default" : `${cpu}×`}, memory: ${memoryPercent === 0 ? "default" : `${memoryPercent / 100}×`}`,
  guardian: (runs: boolean): string => (runs ? "Running" : "Not running"),

  retiring: (guests: number, volumes: number, snapshots: number) =>
    `Retiring. Still on the host: ${plural(guests, "guest")}, ${plural(volumes, "volume")} and ${plural(snapshots, "snapshot")}.`,
  retired: "The host is empty. You can remove it without losing anything.",

  noGuests: "No instances run on this host.",
  guestColumns: { name: "Name", account: "Account", state: "State", cpu: "CPU", memory: "Memory", disk: "Disk", network: "Network" },
  busyCPUs: (busy: number, vcpus: number) => `${busy.toFixed(1)} of ${plural(vcpus, "vCPU")}`,
  guestHelp: "Each bar is a share of the instance's own size. The columns sort by what an instance takes from the host.",
  allInstances: "Show in All instances",
  noStorage: "This host has not reported any pools or drives.",
  space: (used: string, size: string) => `${used} of ${size} used`,
};

export const lossWords = {
  title: (down: boolean): string => (down ? "What depends on this host" : "If this host dies now"),
  noData: "The server has no outlook for this host.",
  fates: {
    "lost": "Lost",
    "by-itself": "Returns automatically",
    "by-command": "Returns by a command",
    "waits": "Waits",
    "turned-off": "Turned off",
  } as Readonly<Record<string, string>>,
  noCopy: (kind: string) => (kind === "instance" ? "It is terminated, because its root volume has no other copy." : `This ${kind} has no other copy.`),
  keptDisk: "This old disk is lost, with the last writes before its failover. The volume that replaced it is not affected. " +
    "This volume has the state error until its owner deletes it.",
  copy: (kind: string, age: string) => `The latest other copy of this ${kind} is ${age} old.`,
  startsOn: (host: string) => `It starts on ${host}.`,
  staysStopped: (why: string) => `It stays stopped: ${why}.`,
  left: (why: string) => `It stays on the host: ${why}.`,
  showAll: (n: number) => `Show all ${count(n)}`,
  absent: (hosts: readonly string[]) => `These hosts have not connected since the server was restored, and may have newer data: ${hosts.join(", ")}.`,
};

export const hostFormWords = {
  edit: "Edit",
  editHost: (host: string) => `Edit ${host}`,
  save: "Save",
  rack: "Rack",
  rackHelp: "Spread placement groups keep their instances in different racks.",
  cpuRatio: "vCPUs for each CPU",
  memoryRatio: "Memory ratio",
  ratioHelp: "Leave it empty to use the cluster's setting.",

  approve: "Approve",
  approveHost: (host: string) => `Approve ${host}`,
  approves: (change: string) => `Mica accepts what the host now reports: ${change}`,

  notRetired: "The host is still in use. Retire it first.",
  retire: "Retire",
  retireHost: (host: string) => `Retire ${host}`,
  retires: "Mica drains the host, and then moves its stopped instances, volumes and snapshots to other hosts. Uncordon stops that.",
  departures: (moves: number, stops: number) => `${plural(moves, "instance")} will migrate, and ${count(stops)} will be stopped.`,
  stops: (why: string, erases: boolean) => `${why}${erases ? " (its instance store is erased)" : ""}`,
  holds: (volumes: number, snapshots: number) => `The host has ${plural(volumes, "volume")} and ${plural(snapshots, "snapshot")} to move.`,

  remove: "Remove",
  removeHost: (host: string) => `Remove ${host}`,
  removes: "This cannot be undone. The host cannot rejoin with the same ID.",
  retireFirst: "Retire the host first, so that nothing is lost.",
  failOverFirst: "Try a failover first. It keeps the host and its last writes.",
  lost: "The host will not return, so give up its data",
  typeName: (name: string) => `Type ${name} to confirm`,
  wrongName: (name: string) => `Nothing was changed. Type ${name} to confirm.`,
  nothingLost: "No data is lost.",

  restore: "Restore missing volumes",
  restores: "Use this after a reinstallation or a new disk. Each volume whose file is missing returns to its latest snapshot or backup, " +
    "which cannot be undone. If the files are on a disk that is not mounted, mount it instead.",
  noneMissing: "The host has reported no missing volume with data. A host checks its files once a minute.",

  removeServer: (server: string) => `Remove the server ${server}`,
  removesServer: "The server loses its vote, and its certificate is rejected at once. Its machine stays a host.",
  bucketsFirst: "If the server may return, fail its buckets over instead. That keeps their last writes.",
  serverLost: "Give up the buckets and images that only this server has",
  force: "Remove it even if the cluster loses its quorum",
  noneReported: "The server has recorded no data that only it has.",
  keepsAuthority: "The removed server still has the CA key on its disk. To invalidate that key, run this on a server:",
};

type Kinds = readonly { readonly kind: string }[];

function byKind(items: Kinds): string {
  const kinds = [...new Set(items.map((i) => i.kind))];
  const counts = kinds.map((kind) => plural(items.filter((i) => i.kind === kind).length, kind));
  return new Intl.ListFormat("en-GB").format(counts) || "Nothing";
}

export const failoverWords = {
  action: "Fail over",
  title: (host: string) => `Fail over ${host}`,
  text: (host: string) => `Instances, file systems and buckets return to their newest copies on other machines. The later writes stay on ${host}. ` +
    "If it returns, its disks become detached volumes.",
  scope: "What to fail over",
  scopes: { replicated: "Everything that is replicated", all: "Also what has only a snapshot or a backup", chosen: "Only what I choose" },
  chosen: "Instances and file systems",
  off: "The machine is off",
  offHelp: "Make sure of this first. If the machine is only cut off from the network, its guests would run twice.",
  confirmOff: "Nothing was changed, because Mica cannot tell that the guests have stopped. Make sure that the machine is off, and confirm it.",
  returning: (items: Kinds) => `${byKind(items)} will fail over`,
  staying: (items: Kinds) => `${byKind(items)} will stay on the host`,
  buckets: "Fail over buckets",
  bucketsText: (server: string) => `Each bucket of ${server} is restored on another server, from its newest copy. The later writes stay on ${server}.`,
};
