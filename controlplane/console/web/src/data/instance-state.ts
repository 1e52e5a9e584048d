/** What state an instance is really in. DescribeInstances says "running" also for a paused guest, or if its host is lost. */
import { states } from "../words.ts";

export type State = keyof typeof states;

/** A status check that a running instance fails, or has not passed yet. */
export interface Trouble {
  readonly kind: "host lost" | "paused" | "impaired" | "initializing";
  readonly why: string;
}

/** The state reasons of stops that nobody planned. The stops of a budget, a teacher or a drain are not among them. */
const failures = /^Server\.(InternalError|HostLost|MigrationFailed|Insufficient\w+)$/;

export function stateOf(name: string, reasonCode: string): State {
  if (name === "shutting-down") return "stopping";
  if (name === "stopped" && failures.test(reasonCode)) return "failed";
  return name in states ? (name as State) : "pending";
}

/** Returns a state reason's message without its code. */
export const reasonOf = (message: string): string => message.replace(/^(Server|Client)\.\w+: /, "");

/** `reason` is what the host reports about an instance whose status check fails. It is empty if the user cannot read it. */
export const impairment = (reason: string): Trouble => ({ kind: reason.includes("the guest is paused") ? "paused" : "impaired", why: reason });

export const lostHost: Trouble = { kind: "host lost", why: "Its host does not respond, so the instance may not be running" };

export const initializing: Trouble = { kind: "initializing", why: "Initializing: the guest has not answered its status check yet" };

const stops: Readonly<Record<string, string>> = {
  "Server.ScheduledStop": "stopped by a drain",
  "Server.SpotInstanceShutdown": "interrupted",
  "Client.InstanceExpired": "expired",
  "Client.InstanceIdle": "stopped when idle",
  "Client.UserInitiatedHibernate": "hibernated",
};

function stopLabel(code: string, why: string): string | undefined {
  if (code !== "Server.AccountStopped") return stops[code];
  if (why.startsWith("The account's budget")) return "stopped by a budget";
  return why.startsWith("The teacher") ? "stopped by the teacher" : "stopped by the operator";
}

export interface Condition {
  /** The mark to draw. */
  readonly shape: State;
  readonly label: string;
  readonly why: string;
}

export function conditionOf({ state, reasonCode, why }: { state: State; reasonCode: string; why: string }, trouble?: Trouble): Condition {
  if (state === "running" && trouble?.kind === "initializing") return { shape: state, label: states[state], why: trouble.why };
  if (state === "running" && trouble !== undefined) return { shape: "failed", label: trouble.kind, why: trouble.why };
  if (state === "running") return { shape: state, label: states[state], why: "" };
  return { shape: state, label: (state === "stopped" ? stopLabel(reasonCode, why) : undefined) ?? states[state], why };
}
