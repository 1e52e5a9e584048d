/** The instances of all accounts. Only the operator can list them. */
import { useEffect } from "preact/hooks";
import { cloud, useCloud, type Cloud } from "./cloud.ts";

/** The address of the list of all accounts' instances, limited to a host, an account or a search text. */
export const fleetLink = (only: { host?: string; account?: string; find?: string } = {}): string =>
  `/instances?${new URLSearchParams({ accounts: "all", ...only })}`;

/**
 * Keeps the hosts and the fleet up to date while a page shows them. The stream of changes covers only the operator's own
 * account, so this polls. Polling begins after the account's own instances are listed, and slows down if answers are slow.
 */
export function useFleet(): Cloud {
  const c = useCloud();
  const wanted = c.session?.operator === true && (c.loaded || c.failure !== null);
  useEffect(() => {
    let timer = 0, left = false;
    const poll = async (): Promise<void> => {
      const began = performance.now();
      if (!document.hidden) await cloud.operator();
      if (!left) timer = setTimeout(() => void poll(), Math.min(30_000, 1500 + 10 * (performance.now() - began)));
    };
    if (wanted) void poll();
    return () => {
      left = true;
      clearTimeout(timer);
    };
  }, [wanted]);
  return c;
}
