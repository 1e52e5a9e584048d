/** Texts about draining hosts and about their graphs. */
import { count, plural } from "../words.ts";

export const hostWords = {
  draining: (left: number) => (left === 0 ? "drained" : `draining, ${count(left)} left`),
  stoppedByDrain: (n: number) => `${plural(n, "instance")} stopped by the drain`,
  start: (n: number) => `Start ${plural(n, "instance")}`,
  starts: (host: string, names: readonly string[]) =>
    `${host} accepts instances again. The drain stopped ${names.slice(0, 5).join(", ")}${names.length > 5 ? ` and ${count(names.length - 5)} more` : ""}.`,
  notStarted: (failed: readonly string[], of: number) => `${count(failed.length)} of ${plural(of, "instance")} did not start. ${failed.slice(0, 5).join(" ")}`,
  instancesOn: (n: number, host: string) => `${plural(n, "instance")} on ${host}`,
  usage: "Load",
  unlisted: "Cannot list the hosts or their instances",
  needsSecond: "CPU models, rebalancing and encryption appear here when the cloud has a second host.",
  down: (host: string) => `${host} is down, so it reports no metrics.`,
  noMetrics: "No metrics yet. Mica stores them once the cloud has an instance, and the first ones take about 30 seconds. " +
    "A host reports none with --guest-metrics=false, or if it is simulated without --sim-load.",
};

export const coreWords = {
  title: "Dedicated cores",
  node: "NUMA node",
  cpus: "CPUs",
  cores: "Cores in use",
  hugePages: "Huge pages in use",
  instances: "Instances",
  nodeOf: (host: string, node: number) => `${host}, node ${node}`,
  used: (used: number, of: number) => `${count(used)} of ${count(of)}`,
  pinned: (instance: string, cpus: string) => `${instance} on CPUs ${cpus}`,
  problem: (detail: string) => `--dedicated-cpus: ${detail}.`,
};

export const edgeWords = {
  bgp: "BGP sessions",
  host: "Host",
  peer: "Router",
  as: "AS number",
  state: "State",
  unknown: "unknown, because the host is down",
  failed: "failed",
  outside: "Outside IPv6 address",
  standsFor: (inside: string) => `for ${inside}`,
  outsideHelp: "Your LAN and the internet see the instance at this address. Its first half changes with your LAN's prefix.",
};

export const replicaWords = {
  title: "Replica",
  none: "Not recoverable.",
  current: (on: string) => `Up to date on ${on}.`,
  to: (time: string, on: string) => `Recoverable to ${time} on ${on}.`,
  late: "The next replica is late.",
  problem: (why: string) => `Reason: ${why}.`,
  automatic: "It fails over automatically.",
  manual: "If its host fails, you can fail it over here.",
  hostDown: (host: string) => `Its host ${host} is down. A failover starts it from this replica.`,
  all: "Replication",
};

export const outlookWords = {
  nothing: "Nothing is lost.",
  down: "It is down now, and the other entries still count on its copies.",
  stateOn: (host: string) => `The API stops. Restoring the state from its copy on ${host} needs the key that “mica backup key” prints.`,
  onlyState: "The API stops, and the cloud's state needs a backup.",
  stopsCeph: "Volumes and buckets in Ceph may pause until a host returns. If none does, they need a backup.",
  stopsAPI: "The API stops until you recover the cluster.",
  lost: (what: string) => `Lost: ${what}.`,
  byItself: (what: string) => `Back without a command: ${what}.`,
  byCommand: (what: string) => `Back by a command: ${what}.`,
  turnsOff: (what: string) => `Other hosts turn off ${what}.`,
  hasBackups: "The backups and all snapshots are on its disk.",
  stopped: (what: string) => `Of those, ${what} cannot start.`,
  waiting: (what: string) => `No other host takes ${what}.`,
  commands: (all: readonly string[]) => `Run ${all.map((command) => `“${command}”`).join(", then ")}.`,
  writes: (age: string) => `The oldest copy is ${age} old.`,
};
