/** The texts of the page Replication. */
import { count, plural } from "../words.ts";

export function interval(seconds: number): string {
  if (seconds % 3600 === 0) return plural(seconds / 3600, "hour");
  return seconds % 60 === 0 ? plural(seconds / 60, "minute") : plural(seconds, "second");
}

export const replicationWords = {
  settings: "Replication settings",
  save: "Save",
  tiles: { recoverable: "Recoverable", lag: "Longest lag", every: "Interval", failover: "Failover" },
  of: (n: number) => `of ${count(n)} replicated`,
  late: (n: number) => (n === 0 ? "No replica is late" : `${count(n)} late`),
  lagNote: "A failover leaves these writes behind",
  byTag: "By tag",
  tagNote: "The tag mica:replicate sets an instance's own interval",
  mode: (automatic: boolean): string => (automatic ? "Automatic" : "Manual"),
  modeNote: (automatic: boolean): string => (automatic ? "Mica starts the replicas of a lost host" : "You decide when a host is lost"),
  bandwidth: (kib: number) => (kib === 0 ? "No bandwidth limit" : `Each host sends at most ${count(kib / 1024)} MiB/s`),
  unguarded: (hosts: readonly string[]) => `Failover stays manual on ${hosts.join(", ")}. Run this command there:`,
  unlimited: (hosts: readonly string[]) => `The bandwidth limit does not apply to ${hosts.join(", ")}. Upgrade Mica there.`,
  warning: (problem: string, remedy: string) => `Warning: ${problem}. To avoid that, ${remedy}.`,

  replicas: "Replicas",
  none: "Nothing is replicated. Choose an interval in the settings, or give an instance the tag mica:replicate.",
  states: { none: "not recoverable", late: "late", current: "up to date", ready: "recoverable", copying: (percent: number) => `copying, ${percent}%` },
  chosen: (peer: string) => `${peer} is chosen`,
  now: "Replicate now",

  all: "Replicate all instances on local disks",
  minutes: "Interval (minutes)",
  failover: "Fail over automatically",
  failoverHelp: "This needs mica guardian on the hosts. A replicated instance is then turned off whenever its host loses the cluster's quorum.",
  limit: "Bandwidth limit (MiB/s)",
  limitHelp: "The limit applies to each host. Leave it empty for no limit.",

  choosePeer: "Choose peer",
  peerText: "The present replica stays until the first replica on the new peer is complete.",
  peer: "Peer",
  pool: "Pool",
  automatic: "Automatic",
  byType: "By each volume's type",
};

export const peerCopyWords = {
  title: "Peer copies",
  about: "Snapshots, images, buckets and the cloud's state that only one machine has are copied to another host.",
  state: (on: boolean, seconds: number) => (on ? `On. Buckets are copied every ${interval(seconds)}.` : "Off."),
  none: "Nothing needs a copy, or there is no second machine.",
  turnOn: "Turn on peer copies",
  change: "Change interval",
  minutes: "Time between a bucket's copies (minutes)",
  turnOff: "Turn off peer copies",
  turnsOff: "Each copy is deleted as soon as its original is available.",
  verify: "Verify now",
  verifies: "Mica updates all copies, reads them back, and repairs damage.",
  columns: { data: "Data", hosts: "Copy on", state: "State", saved: "Copied", verified: "Verified" },
  item: (kind: string, names: readonly string[]) =>
    `${kind} ${names.slice(0, 3).join(", ")}${names.length > 3 ? ` and ${count(names.length - 3)} more` : ""}`,
  states: { problem: "problem", pending: "pending", complete: "complete" },
  repaired: (host: string) => `Damage on ${host} was repaired.`,
  keyUnseen: "Restoring the state needs the backup key. Run this on a server, and store the key away from these machines:",
};
