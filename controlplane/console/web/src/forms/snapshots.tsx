/** The forms that take a snapshot of an instance, roll it back, clone it, and create an image from it. */
import { ec2 } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import { failbackEffects, instanceSnapshots, rollbackEffects, startClone, startFailback, startRollback, takeSnapshot } from "../data/instance-snapshots.ts";
import type { InstanceSnapshot } from "../data/types.gen.ts";
import type { Form } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { snapshotWords as w } from "../words/storage.ts";

/** Opens the instance's page, whose top shows the progress. */
export function showProgress(i: Instance): void {
  if (location.pathname.split("/")[2] === i.id) scrollTo(0, 0);
  else go(`/instances/${i.id}`);
}

export const snapshotForm = (i: Instance): Form => ({
  action: w.take, text: w.takeText(i.name || i.id),
  fields: [{ kind: "text", name: "name", label: w.name, help: w.nameHelp, optional: true }],
  run: (v) => takeSnapshot(i, v.text("name")).then(() => go(`/instances/${i.id}/snapshots`)),
});

export async function rollbackForm(i: Instance, s: InstanceSnapshot): Promise<Form> {
  const effects = await rollbackEffects(i, s);
  return {
    action: w.rollBack, danger: true, text: <>{effects.map((line) => <p key={line}>{line}</p>)}</>,
    run: () => startRollback(i, s).then(() => showProgress(i)),
  };
}

export const failbackForm = (i: Instance): Form => ({
  action: w.failBack, danger: true,
  preview: async () => (await failbackEffects(i)).map((line) => <p key={line}>{line}</p>),
  run: () => startFailback(i).then(() => showProgress(i)),
});

/** Suggests "web-2" for "web", or the next number that no instance has. */
function cloneName(i: Instance): string {
  const taken = new Set([...cloud.instances.values()].filter((x) => x.state !== "terminated").map((x) => x.name));
  const base = (i.name || "clone").replace(/-\d+$/, "");
  let n = 2;
  while (taken.has(`${base}-${n}`)) n++;
  return `${base}-${n}`;
}

export const cloneForm = (i: Instance, from?: InstanceSnapshot): Form => ({
  action: w.cloneInstance, text: w.cloneText(i.name || i.id),
  fields: [
    { kind: "text", name: "name", label: w.name, initial: cloneName(i) },
    {
      kind: "select", name: "from", label: w.from, initial: from?.id ?? "",
      choices: async () => [
        { value: "", label: w.now },
        ...(await instanceSnapshots(i.region, i.id)).filter((s) => s.state === "available").map((s) => ({ value: s.id, label: w.choice(s.name) })),
      ],
    },
  ],
  run: (v) => startClone(i, v.text("name"), v.text("from")).then(() => showProgress(i)),
});

export const imageForm = (i: Instance): Form => ({
  action: w.createImage, text: w.imageText(i.name || i.id),
  fields: [
    { kind: "text", name: "name", label: w.name, help: w.imageNameHelp },
    { kind: "text", name: "description", label: w.description, optional: true },
    { kind: "check", name: "reboot", label: w.reboot, help: w.rebootHelp, when: () => i.state === "running" },
  ],
  run: async (v, work) => {
    const params = { InstanceId: i.id, Name: v.text("name"), Description: v.text("description") || undefined, NoReboot: !v.checked("reboot") };
    const made = await ec2(i.region, "CreateImage", params);
    work.show(<p>{w.imageBegun(v.text("name"), made.text("imageId"))}</p>);
  },
});
