/** Texts about the plan of a drain, and about maintenance and upgrades. */
import { count, plural } from "../words.ts";

const jobKinds: Readonly<Record<string, string>> = { upgrade: "Upgrade", "self-test": "Self-test" };

export const maintenanceWords = {
  cordons: "The host will accept no new instances.",
  departures: (move: number, stop: number) => (move + stop === 0 ? "No instances run on it." : `${plural(move, "instance")} will migrate, and ${count(stop)} will be stopped.`),
  failedMigration: "An instance is also stopped if its migration fails twice.",
  noPlan: "The leader runs an older version, which has no preview. Every instance that cannot migrate will be stopped.",
  stops: (erases: boolean) => (erases ? "will be stopped, and its instance store erased" : "will be stopped"),
  unprotected: "will not be recoverable after its migration, until a new replica is complete",
  tabs: { label: "Maintenance", hosts: "Maintain hosts", upgrade: "Upgrade", selfTest: "Self-test" },
  about: "Maintenance empties one host at a time, runs its hook, reboots it if you ask for that, and returns it to service. " +
    "None has run in the last seven days.",
  waitingForServer: "Waiting for the server, which may be restarting. The job continues.",
  maintain: "Maintain hosts",
  hosts: "Hosts",
  all: "All hosts, one at a time",
  reboot: "Reboot after the hook",
  allowStop: "Stop and restart instances that cannot migrate",
  notice: "Notice before a stop, in minutes",
  runs: (hook: string) => `It runs ${hook}.`,
  blocked: (why: string) => `Blocked: ${why}.`,
  job: (kind: string, subject: string) => `${jobKinds[kind] ?? "Maintenance"} of ${subject}`,
  step: (done: number, steps: number) => `step ${count(done + 1)} of ${count(steps)}`,
  ending: "It ends after the current machine.",
  cancel: (again: boolean) => (again ? "Abandon the machine" : "End the job"),
  cancels: (again: boolean) => again
    ? "The job ends now. A host in maintenance stays cordoned, and a package that is being installed is rolled back."
    : "If the current machine is half done, the job finishes it first. It leaves the other machines as they are.",
  cancelsSelfTest: "The remaining checks are skipped, and the test's guests are deleted.",
};
