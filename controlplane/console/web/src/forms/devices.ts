/** Forms for the operator's device inventory, and for the devices of an instance. */
import { ec2 } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import { addDevice, changeDevice, devicesInTags, devicesTag, listCandidates } from "../data/devices.ts";
import { accountName } from "../data/fleet-search.ts";
import type { Device } from "../data/types.gen.ts";
import { choicesOf, type Choice, type Form } from "../parts/form.ts";
import { deviceWords as w } from "../words/devices.ts";
import { byLabel } from "./network-fields.ts";
import { hostChoices } from "./pools.tsx";

/** The value of the account field for a device without a grant. */
const forTypes = "types";

async function grantChoices(): Promise<Choice[]> {
  await cloud.knownHosts(); // the accounts are listed with them
  const accounts = Object.keys(cloud.fleet.Accounts).map((id) => ({ value: id, label: w.add.only(accountName(id)) }));
  return [{ value: forTypes, label: w.add.types }, ...byLabel(accounts)];
}

export const addDeviceForm = (): Form => ({
  action: w.add.action,
  text: w.add.text,
  fields: [
    { name: "host", label: w.columns.host, kind: "select", choices: () => hostChoices() },
    {
      name: "device", label: w.columns.device, kind: "select", dependsOn: ["host"], none: w.add.noDevice,
      choices: async (v) => (v.text("host") === "" ? [] : await listCandidates(v.text("host"))).map((d) => ({ value: d.id, label: `${d.description} (${d.id})` })),
    },
    { name: "class", label: w.columns.class, kind: "text", help: w.add.classHelp },
    {
      name: "account", label: w.add.account, kind: "select", help: w.add.accountHelp, initial: forTypes,
      choices: grantChoices,
    },
    { name: "noWipe", label: w.add.noWipe, kind: "check", when: (v) => v.text("account") === forTypes },
  ],
  run: async (v) => {
    const account = v.text("account") === forTypes ? "" : v.text("account");
    await addDevice(v.text("host"), v.text("device"), { class: v.text("class"), account, no_wipe: v.checked("noWipe") });
  },
});

export const removeDeviceForm = (d: Device): Form => ({
  action: w.remove.action, text: w.remove.text(d.id), danger: true, run: () => changeDevice(d, "remove"),
});

export const wipedForm = (d: Device): Form => ({
  action: w.wiped.label, text: w.wiped.text(d.id, accountName(d.used_by ?? "")), danger: true, run: () => changeDevice(d, "enable", true),
});

/** Sets an instance's tag. A name that is no longer granted stays in the list, so that the user can remove it. */
export const instanceDevicesForm = (i: Instance, granted: readonly string[]): Form => ({
  action: w.instance.action,
  text: w.instance.text,
  fields: [{
    name: "devices", label: w.title, kind: "several", optional: true, none: w.instance.noGrants,
    initial: devicesInTags(i.tags), choices: choicesOf([...new Set([...granted, ...devicesInTags(i.tags)])]),
  }],
  run: async (v) => {
    if (!v.changed("devices")) return;

    const tag = { ResourceId: [i.id], "Tag.1.Key": devicesTag }, names = v.list("devices").join(",");
    return names === "" ? ec2(i.region, "DeleteTags", tag) : ec2(i.region, "CreateTags", { ...tag, "Tag.1.Value": names });
  },
});
