/** Search in the instances of all accounts. */
import { cloud, stateOf, type State } from "./cloud.ts";
import { hasWords, states } from "../words.ts";
import type { FleetInstance } from "./types.gen.ts";

export const fleetState = (i: FleetInstance): State => stateOf(i.State, i.Code ?? "");

/** An account's name, or its ID if it has no name. */
export const accountName = (id: string): string => cloud.fleet.Accounts[id] || id;

/** Returns the instances that have every word in their name, ID, account, host, type, state or addresses. */
export function searchFleet(list: readonly FleetInstance[], text: string): FleetInstance[] {
  if (text.trim() === "") return [...list];
  const has = hasWords(text), hosts = new Map(cloud.hosts.map((h) => [h.ID, h.Name]));
  return list.filter((i) => {
    const parts = [i.Name, i.ID, i.Account, accountName(i.Account), hosts.get(i.Host), i.Type, states[fleetState(i)], i.PrivateIP, i.PublicIP];
    return has(parts.join(" "));
  });
}
