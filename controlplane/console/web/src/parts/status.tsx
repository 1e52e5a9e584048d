/** The state of a resource, as the API names it. */
import type { VNode } from "preact";
import type { State } from "../data/cloud.ts";
import { Condition } from "./mark.tsx";

function shapeOf(state: string): State {
  if (/^(healthy|Healthy|active|available|associated|completed|in-use|InService|Successful|succeeded)$/.test(state)) return "running";
  if (/^(unhealthy|Unhealthy|error|failed|Failed)$/.test(state)) return "failed";
  return /^(unused|suspended|closed|deleted|disabled|dropped|ended|terminated|canceled|cancelled|Cancelled|Standby)$/.test(state) ? "stopped" : "pending";
}

export const Status = ({ is }: { is: string }): VNode => <Condition is={shapeOf(is)}>{is}</Condition>;
