/** Forms that edit, approve and drain a host, and undo the drain. */
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import type { FleetInstance, Host, Started } from "../data/types.gen.ts";
import type { Form } from "../parts/form.ts";
import { hostFormWords } from "../words/host-pages.ts";
import { hostWords as w } from "../words/hosts.ts";

/** Changes a host, and waits until the page shows the result. */
export async function changeHost(h: Host, action: "cordon" | "uncordon" | "drain" | "approve"): Promise<void> {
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

export const approveForm = (h: Host): Form => ({
  action: hostFormWords.approveHost(h.Name),
  text: hostFormWords.approves(h.Waits),
  run: () => changeHost(h, "approve"),
});

export function editHostForm(h: Host): Form {
  const t = hostFormWords;
  const ratio = { kind: "number", min: 0, optional: true, help: t.ratioHelp } as const;
  return {
    action: t.editHost(h.Name),
    submit: t.save,
    fields: [
      { kind: "text", name: "rack", label: t.rack, help: t.rackHelp, optional: true, initial: h.Rack },
      { ...ratio, name: "cpu", label: t.cpuRatio, max: 1000, ...(h.VCPURatio > 0 && { initial: h.VCPURatio }) },
      { ...ratio, name: "memory", label: t.memoryRatio, max: 10, step: 0.01, ...(h.MemoryPercent > 0 && { initial: h.MemoryPercent / 100 }) },
    ],
    run: async (v) => {
      if (!v.changed("rack", "cpu", "memory")) return;

      await json(`operator/hosts/${h.ID}`, "PATCH", {
        ...(v.changed("rack") && { rack: v.text("rack") }),
        ...(v.changed("cpu") && { vcpu_ratio: v.number("cpu") }),
        ...(v.changed("memory") && { memory_percent: Math.round(100 * v.number("memory")) }),
      });
      await cloud.operator();
    },
  };
}
