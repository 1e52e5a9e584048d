/** Forms that import some machines of a source, and resume an import. */
import { json } from "../data/api.ts";
import { needsPassword } from "../data/import-address.ts";
import { grantedLANs } from "../data/lans.ts";
import { describe } from "../data/resources.ts";
import type { ImportPlan, ImportRequest, ImportRun, ImportSource, SourceMachine } from "../data/types.gen.ts";
import { choicesOf, type Choice, type Form, type FormField, type Values } from "../parts/form.ts";
import { importWords as w } from "../words/import.ts";
import { withLabels } from "../words/machines.ts";

export interface Listing {
  readonly source: ImportSource;
  readonly machines: readonly SourceMachine[];
}

export const listMachines = async (source: ImportSource): Promise<Listing> =>
  ({ source, machines: await json("operator/imports/machines", "POST", source) });

export const machineName = (m: SourceMachine): string => m.Machine?.Name || m.Source;

export const bridgesOf = (machines: readonly SourceMachine[]): string[] =>
  [...new Set(machines.flatMap((m) => (m.Machine?.Interfaces ?? []).map((nic) => nic.Bridge)))].filter((bridge) => bridge !== "");

async function networkChoices(region: string): Promise<Choice[]> {
  const [lans, subnets] = await Promise.all([grantedLANs(region), describe(region, "subnet")]);
  return [
    { value: "", label: w.defaultSubnet },
    ...lans.map((lan) => ({ value: lan.name, label: w.lan(lan.name) })),
    ...subnets.map((s) => ({ value: s.id, label: w.subnet(s.label, s.node.text("cidrBlock")) })),
  ];
}

/** `initial` has the source's names of the machines that are selected at first. */
export function importForm({ source, machines }: Listing, initial: readonly string[]): Form {
  const bridges = bridgesOf(machines);
  const chosen = (v: Values): SourceMachine[] => machines.filter((m) => v.list("machines").includes(m.Source));
  const single = (v: Values): boolean => chosen(v).length === 1;
  const disks = (v: Values): string[] => (chosen(v)[0]?.Machine?.Disks ?? []).map((d) => d.Name);

  const networkField = (bridge: string, n: number): FormField => ({
    kind: "select", name: `network-${n}`, label: w.network(bridge),
    choices: (v) => networkChoices(v.region),
    when: (v) => bridgesOf(chosen(v)).includes(bridge),
  });
  const request = (v: Values): ImportRequest => ({
    ...source,
    machines: source.address.startsWith("/") ? [] : v.list("machines"),
    name: v.text("name"),
    type: v.text("type"),
    volume_type: v.text("volumeType"),
    skip_disks: v.list("skip"),
    new_macs: v.checked("newMACs"),
    networks: Object.fromEntries(bridges.map((bridge, n) => [bridge, v.text(`network-${n}`)]).filter(([, target]) => target !== "")),
  });

  return {
    action: w.importSeveral,
    submit: w.start,
    wide: true,
    region: source.region ?? "",
    text: w.imports,
    fields: [
      { kind: "several", name: "machines", label: w.machines, initial, choices: machines.map((m) => ({ value: m.Source, label: machineName(m) })) },
      ...bridges.map(networkField),
      { kind: "text", name: "name", label: w.name, help: w.nameHelp, optional: true, when: single },
      { kind: "text", name: "type", label: w.type, help: w.typeHelp, optional: true },
      { kind: "text", name: "volumeType", label: w.volumeType, placeholder: "gp3", optional: true },
      {
        kind: "several", name: "skip", label: w.skip, optional: true, dependsOn: ["machines"],
        choices: async (v) => choicesOf(disks(v)),
        when: (v) => single(v) && disks(v).length > 1,
      },
      { kind: "check", name: "newMACs", label: w.newMACs },
    ],
    preview: async (v) => {
      const plan = await json<ImportPlan>("operator/imports/plan", "POST", request(v));
      if (plan.obstacle !== undefined) throw new Error(withLabels(plan.obstacle, { "--new-macs": w.newMACs }));
      return <pre class="transcript">{w.planText(plan.text)}</pre>;
    },
    run: (v) => json("operator/imports", "POST", request(v)),
  };
}

export function resumeForm(run: ImportRun, name: string): Form {
  const asks = needsPassword(run.request.address);
  return {
    action: w.resumeImport(name),
    submit: w.resume,
    text: w.resumes,
    fields: asks ? [{ kind: "password", name: "password", label: w.password, help: w.passwordHelp }] : [],
    run: (v) => json(`operator/imports/${run.id}/resume`, "POST", asks ? { password: v.raw("password") } : undefined),
  };
}
