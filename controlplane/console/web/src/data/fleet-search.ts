/** Search in the instances of all accounts. */
import { cloud, hostName } from "./cloud.ts";
import { hasWords } from "../words.ts";
import { conditionOf, impairment, lostHost, reasonOf, stateOf, type Condition } from "./instance-state.ts";
import type { FleetInstance } from "./types.gen.ts";

export function fleetCondition(i: FleetInstance): Condition {
  const reasonCode = i.Code ?? "", hostIsDown = cloud.hostsByID.get(i.Host)?.Up === false;
  const trouble = hostIsDown ? lostHost : i.Impaired === undefined ? undefined : impairment(i.Impaired);
  return conditionOf({ state: stateOf(i.State, reasonCode), reasonCode, why: reasonOf(i.Reason ?? "") }, trouble);
}

/** An account's name, or its ID if it has no name. */
export const accountName = (id: string): string => cloud.fleet.Accounts[id] || id;

export const fleetTextOf = (i: FleetInstance): string =>
  [i.Name, i.ID, i.Account, accountName(i.Account), hostName(i.Host), i.Type, fleetCondition(i).label, i.PrivateIP, i.PublicIP].join(" ");

/** Returns the instances that have every word in their name, ID, account, host, type, state or addresses. */
export function searchFleet(list: readonly FleetInstance[], text: string): FleetInstance[] {
  const has = hasWords(text);
  return text.trim() === "" ? [...list] : list.filter((i) => has(fleetTextOf(i)));
}
