/** When and why an instance's guest was last started. */
import { json } from "./api.ts";
import { useCloud, type Instance } from "./cloud.ts";
import { useLoaded } from "./hooks.ts";
import type { LastStart } from "./types.gen.ts";

export function useLastStart(i: Instance): LastStart | undefined {
  const [start] = useLoaded(() => json<LastStart>(`starts/${i.id}`), [i, useCloud().changed], { keep: true });
  return start;
}
