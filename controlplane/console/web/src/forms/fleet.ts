/** The operator's actions on an instance of any account. */
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import type { FleetInstance } from "../data/types.gen.ts";
import { openForm, type Form, type FormField } from "../parts/form.ts";
import type { MenuItem } from "../parts/menu.tsx";
import { fleetActionWords as w, migrateWords } from "../words/fleet-actions.ts";
import { failoverWords } from "../words/host-pages.ts";
import { failoverForm } from "./failover.tsx";
import { migrateForm } from "./migrate.tsx";

type Verb = keyof typeof w.verbs;

const reason: FormField = { kind: "text", name: "reason", label: w.reason, help: w.reasonHelp, optional: true };

const fields: Readonly<Record<Verb, readonly FormField[]>> = {
  start: [],
  reboot: [],
  stop: [reason, { kind: "check", name: "force", label: w.force }, { kind: "check", name: "protected", label: w.ignoreProtection }],
  terminate: [reason],
};

const actionForm = (i: FleetInstance, verb: Verb): Form => ({
  action: `${w.verbs[verb]} ${i.Name || i.ID}`,
  danger: verb !== "start",
  text: `${w.owner(i.ID, accountName(i.Account))} ${w.effects[verb]}`,
  fields: fields[verb],
  run: async (v) => {
    const body = { reason: v.text("reason"), force: v.checked("force"), ignore_protection: v.checked("protected") };
    await json(`operator/instances/${i.ID}/${verb}`, "POST", body);
    await cloud.operator();
  },
});

/** The items of an instance's row menu. */
export function fleetActions(i: FleetInstance): (MenuItem | false)[] {
  const running = i.State === "running", stopped = i.State === "stopped";
  const hostIsDown = cloud.hostsByID.get(i.Host)?.Up === false;
  const item = (verb: Verb, possible: boolean): MenuItem =>
    ({ name: `${w.verbs[verb]}…`, danger: verb === "terminate", disabled: !possible, run: () => openForm(actionForm(i, verb)) });

  return [
    hostIsDown && { name: `${failoverWords.action}…`, run: () => void failoverForm(i.Host, [i.ID]).then(openForm) },
    item("start", stopped),
    item("stop", !stopped && i.State !== "shutting-down"),
    item("reboot", running),
    { name: `${migrateWords.action}…`, disabled: !running && !stopped, run: () => openForm(migrateForm({ id: i.ID, name: i.Name })) },
    item("terminate", i.State !== "shutting-down"),
  ];
}
