/** The state of a gateway, load balancer, target or scaling activity, as the API names it. */
import type { VNode } from "preact";
import type { State } from "../data/cloud.ts";
import { Condition } from "./mark.tsx";

function shapeOf(state: string): State {
  if (/^(healthy|active|available|associated|InService|Successful|succeeded)$/.test(state)) return "running";
  if (/^(unhealthy|failed|Failed)$/.test(state)) return "failed";
  return /^(unused|suspended|closed|terminated|canceled|cancelled|Cancelled|Standby)$/.test(state) ? "stopped" : "pending";
}

export const Status = ({ is }: { is: string }): VNode => <Condition is={shapeOf(is)}>{is}</Condition>;
