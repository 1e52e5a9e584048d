/** The server's summary of the hosts, for the operator's first page. */
import { json, sleep } from "./api.ts";
import { useCloud } from "./cloud.ts";
import { useLoaded, type Loaded } from "./hooks.ts";
import type { Overview } from "./types.gen.ts";

let answered = (): void => {};

/** Waits for the next overview, but not for long. A list of thousands of instances would otherwise delay the first page. */
export const afterOverview = (): Promise<void> => Promise.race([new Promise<void>((done) => (answered = done)), sleep(2000)]);

export function useOverview(): Loaded<Overview> {
  const c = useCloud();
  const load = (): Promise<Overview> => json<Overview>("operator/overview").finally(answered);
  // The server counts all instances for each answer, so a large cloud is asked less often.
  const pause = (last?: Overview): number => 3000 + (last?.instances ?? 0);
  return useLoaded(load, [c.refreshed], { keep: true, pause });
}
