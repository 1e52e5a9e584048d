/** The state of the cloud's backups. Only the operator can read it. */
import { useEffect, useState } from "preact/hooks";
import { json } from "./api.ts";
import { useCloud } from "./cloud.ts";
import type { BackupStatus } from "./types.gen.ts";

/**
 * Polls the state of the backups. It also asks again when `round` changes. Each request makes a host check that the
 * repository is reachable. The state is null until the first answer, and for anyone but the operator.
 */
export function useBackups(seconds: number, round = 0): [state: BackupStatus | null, failure: unknown] {
  const c = useCloud();
  const [got, set] = useState<[BackupStatus | null, unknown]>([null, null]);
  const wanted = c.session?.operator === true && (c.loaded || c.failure !== null);
  useEffect(() => {
    let timer = 0, left = false;
    const poll = async (first = false): Promise<void> => {
      if (first || !document.hidden) {
        await json<BackupStatus>("operator/backups/summary").then((b) => left || set([b, null]), (e: unknown) => left || set((was) => [was[0], e]));
      }
      if (!left) timer = setTimeout(() => void poll(), seconds * 1000);
    };
    if (wanted) void poll(true);
    return () => {
      left = true;
      clearTimeout(timer);
    };
  }, [wanted, round]);
  return got;
}
