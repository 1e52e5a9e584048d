/** The forms that create, attach, detach, resize and restore volumes. */
import { ec2, filtered, type Params } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import {
  attachVolume, createVolume, detachVolume, holderOf, isRootDevice, labelOf, listVolumes, replaceRoot, untilAvailable, type Volume,
} from "../data/volumes.ts";
import { choicesOf, type Choice, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { volumeWords as w } from "../words/storage.ts";
import { instancesByID, zonesOf } from "./network-fields.ts";

const nameField: FormField = { kind: "text", name: "name", label: w.name, optional: true };

const types = choicesOf(["gp3", "gp2", "io1", "io2", "st1", "sc1", "standard"]);

const shapeFields: readonly FormField[] = [
  nameField,
  { kind: "number", name: "size", label: w.size, initial: 8, min: 1 },
  { kind: "select", name: "type", label: w.type, initial: "gp3", choices: types },
  { kind: "number", name: "iops", label: w.iops, initial: 100, min: 100, when: (v) => v.text("type").startsWith("io") },
];

const shape = (v: Values): Params => ({ Size: v.number("size"), VolumeType: v.text("type"), Iops: v.text("iops") || undefined });

/** The running and stopped instances that match, as choices. */
const instanceChoices = (match: (i: Instance) => boolean): Promise<Choice[]> =>
  instancesByID((i) => match(i) && ["running", "stopped", "failed"].includes(i.state));

function chosenInstance(v: Values): Instance {
  const i = cloud.instances.get(v.text("instance"));
  if (i === undefined) throw new Error(w.gone(v.text("instance")));
  return i;
}

/** Creates a volume and attaches it. If it cannot be attached, the form deletes it. */
async function createAttached(i: Instance, name: string, params: Params, work: Work): Promise<void> {
  work.progress(w.creating);
  const id = await createVolume(i.region, name, { AvailabilityZone: i.zone, ...params });
  work.undo(id, () => ec2(i.region, "DeleteVolume", { VolumeId: id }));
  await untilAvailable(i.region, id);
  work.progress(w.attaching);
  await attachVolume(i, id);
}

export const createVolumeForm: Form = {
  action: w.create, regional: true,
  fields: [...shapeFields, { kind: "select", name: "zone", label: w.zone, help: w.zoneHelp, choices: (v) => zonesOf(v.region).then(choicesOf) }],
  run: (v) => createVolume(v.region, v.text("name"), { AvailabilityZone: v.text("zone"), ...shape(v) }),
};

export const addVolumeForm = (i: Instance): Form => ({
  action: w.add, text: w.addText(i.name || i.id), fields: shapeFields,
  run: (v, work) => createAttached(i, v.text("name"), shape(v), work),
});

const lacksRoot = (i: Instance | undefined): boolean => i !== undefined && i.state !== "running" && !i.volumes.some((v) => isRootDevice(v.device));

/** Attaches one of the unattached volumes to an instance. */
export const attachToInstanceForm = (i: Instance): Form => ({
  action: w.attachVolume,
  fields: [
    {
      kind: "select", name: "volume", label: w.volume, none: w.noVolumes(i.zone),
      choices: async () => (await listVolumes(i.region, filtered({ "status": "available" })))
        .filter((v) => v.zone === i.zone).map((v) => ({ value: v.id, label: `${v.name === "" ? v.id : `${v.name} (${v.id})`}, ${v.size} GiB` })),
    },
    { kind: "check", name: "root", label: w.asRoot, initial: true, when: () => lacksRoot(i) },
  ],
  run: (v) => attachVolume(i, v.text("volume"), v.checked("root")),
});

/** Attaches a volume to one of the instances in its zone. */
export const attachVolumeForm = (volume: Volume): Form => ({
  action: w.attachVolume, text: w.attachText(volume.name || volume.id, volume.size),
  fields: [
    { kind: "select", name: "instance", label: w.instance, none: w.noInstances(volume.zone), choices: () => instanceChoices((i) => i.zone === volume.zone) },
    { kind: "check", name: "root", label: w.asRoot, initial: true, when: (v) => lacksRoot(cloud.instances.get(v.text("instance"))) },
  ],
  run: (v) => attachVolume(chosenInstance(v), volume.id, v.checked("root")),
});

/** EC2 detaches a root volume only from a stopped instance. */
export const canDetach = (v: Volume): boolean =>
  v.instance !== "" && (!isRootDevice(v.device) || ["stopped", "failed"].includes(cloud.instances.get(v.instance)?.state ?? ""));

export const detachVolumeForm = (volume: Volume): Form => ({
  action: w.detachVolume, danger: true,
  text: isRootDevice(volume.device) ? w.detachRoot(holderOf(volume)) : w.detachText(volume.device, holderOf(volume)),
  fields: cloud.instances.get(volume.instance)?.state === "running" ? [{ kind: "check", name: "force", label: w.force, help: w.forceHelp }] : [],
  run: (v) => detachVolume(volume, v.checked("force")),
});

export const resizeVolumeForm = (volume: Volume): Form => ({
  action: w.resizeVolume, danger: true, text: w.noShrink(labelOf(volume) || volume.id, volume.size),
  fields: [
    { kind: "number", name: "size", label: w.newSize, help: w.resizeHelp, min: volume.size, optional: true },
    { kind: "select", name: "type", label: w.type, help: w.typeHelp, initial: volume.type, choices: types },
    { kind: "number", name: "iops", label: w.iops, initial: 100, min: 100, when: (v) => v.text("type").startsWith("io") && !volume.type.startsWith("io") },
  ],
  run: (v) => ec2(volume.region, "ModifyVolume", {
    VolumeId: volume.id,
    Size: v.text("size") || undefined,
    // The same type without a size repeats a move to another pool that has failed.
    ...((v.changed("type") || v.text("size") === "") && { VolumeType: v.text("type"), Iops: v.text("iops") || undefined }),
  }),
});

/**
 * Creates a volume from one of some snapshots, and optionally attaches it. `to` is the instance that is selected at first.
 * Leave it out for a root volume's snapshots, because the guest could boot from the copy.
 */
export const restoreVolumeForm = (region: string, snapshots: readonly Choice[], to?: Instance): Form => ({
  action: w.restore,
  text: (v) => <><p>{w.restoreText}</p>{v.text("instance") !== "" && <p class="notice warn">{w.sameUUID}</p>}</>,
  fields: [
    { kind: "select", name: "snapshot", label: w.source, choices: snapshots },
    nameField,
    {
      kind: "select", name: "instance", label: w.attachTo, initial: to?.id ?? "",
      choices: async () => [{ value: "", label: w.unattached }, ...await instanceChoices((i) => i.region === region)],
    },
    { kind: "select", name: "zone", label: w.zone, help: w.zoneHelp, choices: () => zonesOf(region).then(choicesOf), when: (v) => v.text("instance") === "" },
  ],
  run: (v, work) => {
    const params = { SnapshotId: v.text("snapshot") }, name = v.text("name") || w.restoredName(v.text("snapshot"));
    if (v.text("instance") === "") return createVolume(region, name, { ...params, AvailabilityZone: v.text("zone") });
    return createAttached(chosenInstance(v), name, params, work);
  },
});

export const rollBackRootForm = (root: Volume, snapshot: string): Form => ({
  action: w.rollBackRoot,
  danger: true,
  text: w.rollBackRootText(holderOf(root)),
  run: () => replaceRoot(root, snapshot),
});
