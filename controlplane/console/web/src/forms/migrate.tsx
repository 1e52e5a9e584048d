/** The form that moves a running or stopped instance to another host. */
import { hasCode, json } from "../data/api.ts";
import { cloud, hostName } from "../data/cloud.ts";
import type { Migration } from "../data/types.gen.ts";
import type { Choice, Form, Values } from "../parts/form.ts";
import { natural } from "../words.ts";
import { migrateWords as w } from "../words/fleet-actions.ts";

/** The server's preview explains why a listed host is unsuitable. */
async function destinationsOf(instance: string): Promise<Choice[]> {
  await cloud.operator();
  const current = cloud.fleet.Instances.find((i) => i.ID === instance);
  const zone = cloud.hostsByID.get(current?.Host ?? "")?.Zone;

  // A stopped instance's volumes may have left the host on which it last ran.
  const runsOn = current?.State === "stopped" ? "" : current?.Host;
  const others = cloud.hosts.filter((h) => h.Up && h.ID !== runsOn && (zone === undefined || h.Zone === zone));
  const named = others.map((h) => ({ value: h.ID, label: h.Name })).sort((a, b) => natural(a.label, b.label));
  return [{ value: "", label: w.automatic }, ...named];
}

export function migrateForm(i: { readonly id: string; readonly name: string }): Form {
  const query = (v: Values): string => String(new URLSearchParams({ to: v.text("host") }));
  return {
    action: w.title(i.name || i.id),
    submit: w.action,
    fields: [{ kind: "select", name: "host", label: w.host, choices: () => destinationsOf(i.id) }],
    preview: async (v) => {
      const older = (e: unknown): Promise<null> => (hasCode(e, "UnknownRoute") ? Promise.resolve(null) : Promise.reject(e));
      const plan = await json<Migration>(`operator/instances/${i.id}/migrate?${query(v)}`).catch(older);
      if (plan === null) return null;

      const from = hostName(plan.from), to = hostName(plan.to);
      return <p>{plan.volumes === undefined ? w.live(from, to) : w.stopped(plan.volumes.length, from, to)}</p>;
    },
    run: (v) => json(`operator/instances/${i.id}/migrate?${query(v)}`, "POST"),
  };
}
