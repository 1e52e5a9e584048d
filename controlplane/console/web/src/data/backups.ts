/** The state of the cloud's backups. Only the operator can read it. */
import { useEffect, useState } from "preact/hooks";
import { json } from "./api.ts";
import { useCloud } from "./cloud.ts";

export interface Backup {
  readonly id: string;
  readonly state: string;
  readonly begun: string;
  readonly verified?: string;
  readonly volumes: number;
  readonly images: number;
  /** Absent while the leader runs an earlier release. */
  readonly buckets?: number;
  /** Bytes that this backup added to the repository. */
  readonly stored: number;
  readonly reasons?: readonly string[];
}

export interface Backups {
  /** Missing if backups were never turned on. */
  readonly place?: string;
  readonly enabled: boolean;
  readonly hours: number;
  readonly at: string;
  readonly keep: number;
  readonly access?: string;
  readonly next?: string;
  readonly last_good?: string;
  readonly problems?: readonly string[];
  readonly records?: readonly Backup[];
  readonly copy?: { readonly place: string };
  readonly upgrading?: boolean;
}

/**
 * Polls the state of the backups. It also asks again when `round` changes. Each request makes a host check that the
 * repository is reachable. The state is null until the first answer, and for anyone but the operator.
 */
export function useBackups(seconds: number, round = 0): [state: Backups | null, failure: unknown] {
  const c = useCloud();
  const [got, set] = useState<[Backups | null, unknown]>([null, null]);
  const wanted = c.session?.operator === true && (c.loaded || c.failure !== null);
  useEffect(() => {
    let timer = 0, left = false;
    const poll = async (first = false): Promise<void> => {
      if (first || !document.hidden) {
        await json<Backups>("operator/backups/summary").then((b) => left || set([b, null]), (e: unknown) => left || set((was) => [was[0], e]));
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
