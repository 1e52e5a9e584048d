/** What the pages of hosts derive from a host's row. */
import type { Host, Load } from "./types.gen.ts";

export const hostLink = (id: string, tab = ""): string => (tab === "" ? `/hosts/${id}` : `/hosts/${id}/${tab}`);

/** The memory that guests can get. Ceph's daemons keep the rest. */
export const guestMemoryMiB = (h: Host): number => h.MemoryMiB - (h.CephMiB ?? 0);

/** The size and the used space of all pools of a host. */
export function diskOf(h: Host): { readonly size: number; readonly used: number } {
  const others = (h.Pools ?? []).filter((pool) => pool.Name !== "default" && pool.SharesDisk !== true);
  const pools = [h, ...others];
  const size = pools.reduce((sum, pool) => sum + pool.DiskMiB, 0);
  const free = pools.reduce((sum, pool) => sum + pool.FreeMiB, 0);
  return { size, used: size - free };
}

const sum = (a?: number | null, b?: number | null): number | undefined => ((a ?? b ?? null) === null ? undefined : (a ?? 0) + (b ?? 0));

/** Both directions together, in bytes per second. The result is undefined if neither was measured. */
export const diskRate = (load?: Load | null): number | undefined => sum(load?.DiskRead, load?.DiskWrite);
export const networkRate = (load?: Load | null): number | undefined => sum(load?.NetworkIn, load?.NetworkOut);

/** Returns a release's number, or the commit of a development build. */
export const shortVersion = (version: string): string => version.match(/-g([0-9a-f]{7})/)?.[1] ?? version;
