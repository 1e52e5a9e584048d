/** The state of the cloud's backups. Only the operator can read it. */
import { json } from "./api.ts";
import { useCloud } from "./cloud.ts";
import { useLoaded, type Loaded } from "./hooks.ts";
import type { BackupStatus } from "./types.gen.ts";

/**
 * Polls the state of the backups. It also asks again when `round` changes. Each request makes a host check that the
 * repository is reachable. The state is undefined until the first answer, and for anyone but the operator.
 */
export function useBackups(seconds: number, round = 0): Loaded<BackupStatus | undefined> {
  const c = useCloud();
  const wanted = c.session?.operator === true && (c.loaded || c.failure !== null);
  const load = async (): Promise<BackupStatus | undefined> => (wanted ? json("operator/backups/summary") : undefined);
  return useLoaded(load, [wanted, round], { keep: true, pause: () => (wanted ? seconds * 1000 : null) });
}
