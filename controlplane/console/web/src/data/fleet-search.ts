/** Search in the instances of all accounts. */
import { cloud, hostName, stateOf, type State } from "./cloud.ts";
import { hasWords, states } from "../words.ts";
import type { FleetInstance } from "./types.gen.ts";

export const fleetState = (i: FleetInstance): State => stateOf(i.State, i.Code ?? "");

/** An account's name, or its ID if it has no name. */
export const accountName = (id: string): string => cloud.fleet.Accounts[id] || id;

export const fleetTextOf = (i: FleetInstance): string =>
  [i.Name, i.ID, i.Account, accountName(i.Account), hostName(i.Host), i.Type, states[fleetState(i)], i.PrivateIP, i.PublicIP].join(" ");

/** Returns the instances that have every word in their name, ID, account, host, type, state or addresses. */
export function searchFleet(list: readonly FleetInstance[], text: string): FleetInstance[] {
  const has = hasWords(text);
  return text.trim() === "" ? [...list] : list.filter((i) => has(fleetTextOf(i)));
}
