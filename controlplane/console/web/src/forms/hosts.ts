/** Forms that drain a host and undo the drain. */
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import type { FleetInstance, Host, Started } from "../data/types.gen.ts";
import type { Form } from "../parts/form.ts";
import { hostWords as w } from "../words/hosts.ts";

/** Changes a host, and waits until the page shows the result. */
export async function changeHost(h: Host, action: "cordon" | "uncordon" | "drain"): Promise<void> {
  await json(`operator/hosts/${h.ID}/${action}`, "POST");
  await cloud.operator();
}

/** The instances of all accounts that a host's drain stopped, and that are still stopped. */
export const drainedFrom = (h: Host): FleetInstance[] => cloud.fleet.Instances.filter((i) => i.DrainedFrom === h.ID);

/** The server accepts this many IDs in one request. */
const batch = 500;

export function startDrainedForm(h: Host): Form {
  const stopped = drainedFrom(h), started = new Set<string>();
  const label = (i: FleetInstance): string => `${i.Name || i.ID}${i.Account === cloud.session?.account ? "" : ` (${accountName(i.Account)})`}`;
  return {
    action: w.start(stopped.length),
    text: w.starts(h.Name, stopped.map(label)),
    run: async () => {
      const left = stopped.filter((i) => !started.has(i.ID)), reasons: Record<string, string> = {}; // a second try skips what has started
      for (let n = 0; n < left.length; n += batch) {
        const instances = left.slice(n, n + batch).map((i) => i.ID);
        const got = await json<Started>(`operator/hosts/${h.ID}/start-drained`, "POST", { instances });
        for (const id of got.started ?? []) started.add(id);
        Object.assign(reasons, got.failed);
      }
      await cloud.operator();
      const failed = left.filter((i) => !started.has(i.ID)).map((i) => `${label(i)}: ${reasons[i.ID]?.replace(/\.?$/, ".")}`);
      if (failed.length > 0) throw new Error(w.notStarted(failed, stopped.length));
    },
  };
}
