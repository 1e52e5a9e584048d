/** Forms that connect to a source of machines, and import some of its machines. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { grantedLANs } from "../data/lans.ts";
import { describe } from "../data/resources.ts";
import { sh } from "../data/shell.ts";
import type { ImportKeys, ImportPlan, ImportRequest, ImportSource, SourceMachine } from "../data/types.gen.ts";
import { choicesOf, labelled, openForm, type Choice, type Form, type FormField, type Values } from "../parts/form.ts";
import { Command } from "../parts/parts.tsx";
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

const usesSSH = (v: Values): boolean => ["proxmox", "libvirt"].includes(v.text("kind"));

function addressOf(v: Values): string {
  if (!usesSSH(v)) return v.text("kind") === "file" ? v.text("file") : "qemu:///system";

  // The address is the command's shortest, because Mica recognizes an earlier import by it.
  const proxmox = v.text("kind") === "proxmox";
  const user = proxmox && v.text("user") === "root" ? "" : `${encodeURIComponent(v.text("user"))}@`;
  const host = /^[\da-f]*:[\da-f]*:[\da-f:.]*$/i.test(v.text("host")) ? `[${v.text("host")}]` : v.text("host");
  const port = v.number("port") === 22 ? "" : `:${v.number("port")}`;
  return proxmox ? `proxmox://${user}${host}${port}` : `qemu+ssh://${user}${host}${port}/system`;
}

function Instructions({ keys, user }: { keys: ImportKeys; user: string }): VNode {
  const type = keys.host_key.startsWith("ssh-ed25519") ? "ed25519" : keys.host_key.startsWith("ecdsa") ? "ecdsa" : "rsa";
  return (
    <div class="work">
      <p>{w.authorize(user)}</p>
      <Command text={sh`mkdir -p ~/.ssh && echo ${keys.server_key} >> ~/.ssh/authorized_keys`} />
      <p>{w.compare}</p>
      <Command text={sh`ssh-keygen -lf ${`/etc/ssh/ssh_host_${type}_key.pub`}`} />
      <p><code class="fingerprint">{keys.fingerprint}</code></p>
    </div>
  );
}

/** `found` gets the source's machines. */
export function sourceForm(found: (listing: Listing) => void): Form {
  const trustForm = (source: ImportSource, keys: ImportKeys, entered: Values): Form => ({
    action: w.trust(entered.text("host")),
    submit: w.list,
    wide: true,
    back: () => form,
    text: <Instructions keys={keys} user={entered.text("user")} />,
    fields: [{ kind: "check", name: "matches", label: w.matches }],
    run: async (v, work) => {
      if (!v.checked("matches")) throw new Error(w.unconfirmed);
      work.progress(w.listing);
      found(await listMachines({ ...source, host_key: keys.host_key }));
    },
  });

  const form: Form = {
    action: w.choose,
    submit: w.connect,
    regional: true,
    fields: [
      { kind: "select", name: "kind", label: w.kind, help: w.vmware, choices: labelled(w.kinds), initial: "proxmox" },
      { kind: "text", name: "host", label: w.host, placeholder: "pve1.example.org", when: usesSSH },
      { kind: "text", name: "user", label: w.user, initial: "root", when: usesSSH },
      { kind: "number", name: "port", label: w.port, initial: 22, min: 1, max: 65535, when: usesSSH },
      { kind: "text", name: "file", label: w.file, help: w.fileHelp, placeholder: "/srv/export/server.ova", when: (v) => v.text("kind") === "file" },
      { kind: "check", name: "v2v", label: w.v2v, when: (v) => /\.ov[af]$/i.test(v.text("file")) },
    ],
    run: async (v, work) => {
      const source = { address: addressOf(v), region: v.region, v2v: v.checked("v2v") };
      work.progress(w.connecting);
      if (!usesSSH(v)) return found(await listMachines(source));

      openForm(trustForm(source, await json("operator/imports/keys", "POST", source), v));
    },
  };
  return form;
}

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
      return <pre class="transcript">{plan.text.trimEnd()}</pre>;
    },
    run: (v) => json("operator/imports", "POST", request(v)),
  };
}
