/** The operator's forms that add, edit and remove a LAN. */
import { listUsage } from "../data/accounts.ts";
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import type { OperatedLAN } from "../data/types.gen.ts";
import { changedParts } from "../parts/form-merge.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { lanWords } from "../words/lans.ts";

const w = lanWords.form;

const pairs = (devices: Readonly<Record<string, string>>): string[] => Object.entries(devices).map(([host, device]) => `${host}=${device}`);

const settingFields = (l?: OperatedLAN): FormField[] => [
  { kind: "text", name: "device", label: w.device, help: w.deviceHelp, optional: true, initial: l?.device ?? "" },
  { kind: "number", name: "vlan", label: w.vlan, help: w.vlanHelp, optional: true, min: 1, max: 4094, ...(l?.vlan ? { initial: l.vlan } : {}) },
  { kind: "lines", name: "hosts", label: w.hosts, help: w.hostsHelp, optional: true, initial: pairs(l?.host_devices ?? {}).join("\n") },
  {
    kind: "several", name: "accounts", label: w.accounts, help: w.accountsHelp, optional: l !== undefined,
    initial: l?.accounts?.map((a) => a.id) ?? [cloud.session?.account ?? ""],
    choices: async () => (await listUsage()).map((a) => ({ value: a.id, label: a.name || a.id })),
  },
];

interface Settings { readonly device: string; readonly vlan: number; readonly host_devices: Record<string, string> }

function settingsOf(v: Values): Settings {
  const exceptions = v.text("hosts").split("\n").filter((line) => line.trim() !== "").map((line) => {
    const [host = "", device = "", ...more] = line.split("=").map((s) => s.trim());
    if (host === "" || device === "" || more.length > 0) throw new Error(w.badHost(line));
    return [host, device] as const;
  });
  return { device: v.text("device") || "none", vlan: v.number("vlan"), host_devices: Object.fromEntries(exceptions) };
}

export const addLANForm = (): Form => ({
  action: w.add,
  regional: true,
  fields: [{ kind: "text", name: "name", label: w.name }, ...settingFields()],
  run: async (v) => {
    const settings = settingsOf(v), grant = v.list("accounts");
    await json("operator/lans", "POST", { name: v.text("name"), region: v.region, ...settings, grant });
  },
});

/** Sends only what the user changed, so that it does not undo someone else's change. */
export const editLANForm = (l: OperatedLAN): Form => ({
  action: w.edit,
  text: w.editText,
  fields: settingFields(l),
  run: async (v) => {
    const typed = settingsOf(v), had = (l.accounts ?? []).map((a) => a.id), chosen = v.list("accounts");
    const before = l.host_devices ?? {};
    const exceptions = Object.keys({ ...before, ...typed.host_devices })
      .filter((host) => before[host] !== typed.host_devices[host])
      .map((host) => [host, typed.host_devices[host] ?? "default"]);
    const settings = changedParts<object>(v, {
      device: { device: typed.device },
      vlan: { vlan: typed.vlan },
      hosts: { host_devices: Object.fromEntries(exceptions) },
    });

    const grant = chosen.filter((id) => !had.includes(id)), revoke = had.filter((id) => !chosen.includes(id));
    await json(`operator/lans/${l.name}/change`, "POST", { ...settings, grant, revoke });
  },
});

export const removeLANForm = (l: OperatedLAN): Form => ({
  action: w.remove,
  danger: true,
  text: w.removes(l.name, l.instances?.length ?? 0),
  run: async () => {
    const force = (l.instances ?? []).length > 0;
    await json(`operator/lans/${l.name}/remove?force=${force}`, "POST");
  },
});
