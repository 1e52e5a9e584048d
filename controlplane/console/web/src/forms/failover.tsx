/** The forms that bring back what a dead host or server had. Each shows the server's plan first. */
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import type { DataItem, HostChange, Problem, Server } from "../data/types.gen.ts";
import { DataItems } from "../parts/data-items.tsx";
import { labelled, type Choice, type Form, type Values } from "../parts/form.ts";
import { failoverWords as w, lossWords } from "../words/host-pages.ts";

/** An older server would ignore a choice and fail everything over, so a choice has its own route. */
function pathOf(host: string, v: Values, parameters: Readonly<Record<string, string>>): string {
  const scope = v.text("scope");
  const query = new URLSearchParams(parameters);
  if (scope === "all") query.set("all", "true");
  for (const id of v.list("chosen")) query.append("only", id);

  return `operator/hosts/${host}/${scope === "replicated" ? "failover" : "failover-chosen"}?${query}`;
}

async function residentsOf(host: string): Promise<Choice[]> {
  const plan = await json<HostChange>(`operator/hosts/${host}/failover-chosen?all=true&off=true`);
  return [...plan.loss ?? [], ...plan.left ?? []]
    .filter((i) => i.kind === "instance" || i.kind === "file system")
    .map((i) => ({ value: i.id, label: `${i.name ?? i.id} (${accountName(i.account)})` }));
}

/** `only` has the IDs of the instances or file systems that are chosen at first. */
export async function failoverForm(host: string, only: readonly string[] = [], scope = "replicated"): Promise<Form> {
  if (!cloud.hostsByID.has(host)) await cloud.operator();
  const name = cloud.hostsByID.get(host)?.Name ?? host;

  // The server refuses a failover that would affect other data than the plan that was shown.
  const digests = new Map<string, string>();
  const planPath = (v: Values): string => pathOf(host, v, { off: "true" });

  return {
    action: w.title(name),
    submit: w.action,
    danger: true,
    text: w.text(name),
    fields: [
      { kind: "select", name: "scope", label: w.scope, choices: labelled(w.scopes), initial: only.length > 0 ? "chosen" : scope },
      { kind: "several", name: "chosen", label: w.chosen, choices: () => residentsOf(host), initial: only, when: (v) => v.text("scope") === "chosen" },
      { kind: "check", name: "off", label: w.off, help: w.offHelp },
    ],
    preview: async (v) => {
      const { digest = "", loss = [], left = [], absent } = await json<HostChange>(planPath(v));
      digests.set(planPath(v), digest);
      return (
        <>
          {absent !== undefined && <p class="notice warn">{lossWords.absent(absent)}</p>}
          {left.length > 0 && <><b>{w.staying(left)}</b><DataItems of={left} /></>}
          <b>{w.returning(loss)}</b>
          <DataItems of={loss} />
        </>
      );
    },
    run: async (v) => {
      const accept = digests.get(planPath(v)) ?? "";
      const off = String(v.checked("off"));

      // Without the operator's word, only the host's guardian can vouch that the guests have ended.
      if (!v.checked("off")) {
        const vouched = await json<HostChange>(pathOf(host, v, { off })).catch(() => null);
        if (vouched?.digest !== accept) throw new Error(w.confirmOff);
      }

      await json(pathOf(host, v, { off, accept }), "POST");
      await cloud.operator();
    },
  };
}

/** Opens with the same scope as the problem's command. */
export const failoverRemedy = (problem: Problem): Promise<Form> =>
  failoverForm(problem.subject ?? "", [], problem.remedy.command.endsWith(" --all") ? "all" : "replicated");

/** A host's failover includes its machine's buckets. This form is for a server that is not a host. */
export const bucketFailoverForm = (s: Server): Form => ({
  action: w.buckets,
  danger: true,
  text: w.bucketsText(s.Name || s.ID),
  preview: async () => {
    const items = await json<DataItem[]>("operator/buckets/failover", "POST", { server: s.ID, dry_run: true });
    return <><b>{w.returning(items.filter((i) => i.saved !== undefined))}</b><DataItems of={items} /></>;
  },
  run: () => json("operator/buckets/failover", "POST", { server: s.ID }),
});
