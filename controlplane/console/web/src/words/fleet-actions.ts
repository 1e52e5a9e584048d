/** The texts of the operator's actions on an instance of any account, including its migration. */
import { plural } from "../words.ts";

export const fleetActionWords = {
  verbs: { start: "Start", stop: "Stop", reboot: "Reboot", terminate: "Terminate" },
  effects: {
    start: "The account's quotas apply, and the account pays for the run time.",
    stop: "The volumes are kept. The owner sees that the operator stopped it, and can start it again.",
    reboot: "Its guest restarts.",
    terminate: "It is deleted permanently, with the volumes that are set to be deleted with it.",
  },
  owner: (id: string, account: string) => `${id} belongs to the account ${account}.`,
  reason: "Reason",
  reasonHelp: "The instance's owner sees this text.",
  force: "Turn it off without a shutdown",
  ignoreProtection: "Stop it even if it has stop protection",
};

export const migrateWords = {
  action: "Migrate",
  title: (name: string) => `Migrate ${name}`,
  host: "Host",
  automatic: "Automatic",
  live: (from: string, to: string) => `The instance moves from ${from} to ${to} while it runs. Its connections stay open.`,
  stopped: (volumes: number, from: string, to: string) => `The instance stays stopped. Mica moves ${plural(volumes, "volume")} from ${from} to ${to}.`,
  running: (to: string) => (to === "" ? "The operator is migrating this instance." : `Migrating to ${to}.`),
  done: (to: string, age: string) => (to === "" ? `The operator migrated this instance ${age} ago.` : `Migrated to ${to} ${age} ago.`),
  failed: (cause: string) => `The migration failed: ${cause}`,
  canceled: "The migration was canceled.",
  cancel: "Cancel migration",
  dismiss: "Dismiss",
};
