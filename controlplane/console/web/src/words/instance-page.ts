/** The texts of an instance's page, and of the forms that stop, reboot and terminate instances. */
import { count, plural } from "../words.ts";

const some = (names: readonly string[]): string =>
  names.slice(0, 20).join(", ") + (names.length > 20 ? ` and ${count(names.length - 20)} more` : "");

export const instancePageWords = {
  actions: "Actions",
  tabs: {
    overview: "Overview", console: "Console", metrics: "Metrics", storage: "Storage", network: "Network", snapshots: "Snapshots",
    activity: "Activity", hood: "Under the hood",
  },
  lastMigration: "Last migration",
  restarted: (why: string) => `Mica restarted the instance, because ${why}.`,
  tiles: {
    cpu: "CPU",
    memory: "Memory",
    storage: "Storage",
    uptime: "Uptime",
    used: (percent: number) => `${Math.round(percent)}% in use`,
    unmeasured: "No measurement yet",
    notRunning: "Not running",
    since: (time: string) => `Since ${time}`,
  },
  facts: {
    id: "ID", image: "Image", zone: "Zone", vpc: "VPC", subnet: "Subnet", groups: "Security groups", key: "Key pair", stack: "Stack",
    group: "Scaling group", launched: "Launch time", public: "Public address", private: "Private address", ipv6: "IPv6 address",
    imageGone: "no longer available; the instance does not need it",
  },
  connect: "Connect",
  ports: "Open ports",
  lanOnly: "The instance gets its address from its LAN.",
  settings: "Settings",
  tags: "Tags",
  lastOutput: "Last console output",
  noOutput: "The instance has written nothing to its serial console.",
  notRunning: "The instance is not running.",
  oldMetrics: "The instance is not running. The charts show its earlier use.",
  jobs: "Jobs",
  noJobs: "No jobs.",
  events: "Events",
  noEvents: "No changes are recorded.",
};

export const protectionWords = {
  title: "Protection",
  open: "Change protection",
  on: "On",
  off: "Off",
  terminate: "Termination protection",
  terminateHelp: "Refuses requests to terminate the instance.",
  stop: "Stop protection",
  stopHelp: "Refuses requests to stop the instance. The guest can still shut itself down.",
  recovery: "Automatic recovery",
  recoveryHelp: "Lets Mica start the instance on another host if its host fails. This needs shared storage or automatic failover.",
};

export const noteWords = {
  title: "Notes",
  open: "Edit notes",
  action: "Save notes",
  none: "No notes.",
  help: (most: number) => `Up to ${count(most)} characters. Notes are stored in tags, so do not enter secrets.`,
  tooLong: (most: number) => `The notes are longer than ${count(most)} characters. Shorten them.`,
  tooManyTags: "The instance has too many tags for these notes, which need one tag for every 256 characters. Shorten the notes, or remove tags.",
  overtaken: "Someone else changed the notes while you were editing. Copy your text, and open this dialog again.",
};

export const actionWords = {
  title: (verb: string, n: number) => `${verb} ${plural(n, "instance")}`,
  stop: (names: readonly string[]) =>
    `${some(names)} will shut down. Volumes are kept. Data on an instance store is lost, and an auto-assigned public address is released.`,
  force: "Force the stop",
  forceHelp: "Turns the instance off without waiting for it to shut down. Data that is not yet on disk is lost.",
  reboot: (names: readonly string[]) => `${some(names)} will restart. Running programs and open connections will end.`,
  terminate: (names: readonly string[], volumes: number) =>
    `${some(names)} and ${plural(volumes, "attached volume")} will be deleted. This cannot be undone.`,
  skipped: (names: readonly string[]) => `This action does not apply to ${some(names)}.`,
  guarded: (names: readonly string[], protection: string) =>
    `${some(names)} ${names.length === 1 ? "has" : "have"} ${protection.toLowerCase()}.`,
  lift: (protection: string) => `Turn off ${protection.toLowerCase()}`,
  mustLift: (protection: string) => `To continue, select “Turn off ${protection.toLowerCase()}”.`,
  liftedOn: (name: string) => `the change to the protection of ${name}`,
};
