import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { conditionOf, impairment, initializing, lostHost, reasonOf, stateOf, type Trouble } from "./instance-state.ts";

function shown(name: string, reason: string, trouble?: Trouble): [shape: string, label: string] {
  const reasonCode = reason.split(":")[0] ?? "";
  const { shape, label } = conditionOf({ state: stateOf(name, reasonCode), reasonCode, why: reasonOf(reason) }, trouble);
  return [shape, label];
}

test("a planned stop is no failure", () => {
  const labels = {
    "Server.AccountStopped: The teacher stopped all instances of the class": "stopped by the teacher",
    "Server.AccountStopped: The account's budget is used up": "stopped by a budget",
    "Server.AccountStopped: The account was suspended": "stopped by the operator",
    "Server.ScheduledStop: Stopped due to a scheduled retirement: its host is being drained": "stopped by a drain",
    "Server.SpotInstanceShutdown: Spot instance shutdown": "interrupted",
    "Server.ReasonOfALaterRelease: Some text": "stopped",
    "Client.UserInitiatedShutdown: User initiated shutdown": "stopped",
  };
  for (const [reason, label] of Object.entries(labels)) deepEqual(shown("stopped", reason), ["stopped", label]);
});

test("an unplanned stop is a failure", () => {
  for (const code of ["InternalError", "HostLost", "MigrationFailed", "InsufficientInstanceCapacity", "InsufficientVolumeCapacity"]) {
    deepEqual(shown("stopped", `Server.${code}: why`), ["failed", "failed"]);
  }
});

test("a failed status check changes only a running instance", () => {
  const full = impairment("the host's storage is full or failing: the guest is paused and resumes when the storage is writable again");
  deepEqual(shown("running", "", full), ["failed", "paused"]);
  deepEqual(shown("running", "", impairment("")), ["failed", "impaired"]);
  deepEqual(shown("running", "", lostHost), ["failed", "host lost"]);
  deepEqual(shown("stopped", "", lostHost), ["stopped", "stopped"]);
  deepEqual(shown("running", ""), ["running", "running"]);
});

test("an instance that is initializing has not failed", () => {
  const running = { state: "running", reasonCode: "", why: "" } as const;
  deepEqual(conditionOf(running, initializing), { shape: "running", label: "running", why: initializing.why });
  equal(conditionOf(running).why, "");
});

test("a reason loses only its code", () => {
  equal(reasonOf("Server.HostLost: host a was lost: why"), "host a was lost: why");
});
