/** The forms that insert and eject CDs, and that choose an instance's hardware set. */
import { ec2 } from "../data/api.ts";
import { drives, ejectCD, insertCD } from "../data/cds.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import { imageChoices } from "../data/image-choice.ts";
import { offeredImages } from "../data/image-offer.ts";
import { createVolume, untilAvailable, type Volume } from "../data/volumes.ts";
import { choicesOf, type Form } from "../parts/form.ts";
import { cdWords as w, hardwareWords } from "../words/cds.ts";

/** `taken` are the devices that have a volume. */
export const insertCDForm = (i: Instance, taken: readonly string[]): Form => ({
  action: w.insert,
  fields: [
    {
      kind: "select", name: "iso", label: w.iso, none: w.noISOs,
      choices: async () => imageChoices((await offeredImages(i.region)).filter((image) => image.iso), (iso) => iso.cd),
    },
    { kind: "select", name: "drive", label: w.drive, none: w.drivesFull, choices: choicesOf(drives.filter((d) => !taken.includes(d))) },
  ],
  run: async (v, work) => {
    work.progress(w.inserting);
    const id = await createVolume(i.region, "", { AvailabilityZone: i.zone, SnapshotId: v.text("iso") });
    work.undo(id, () => ec2(i.region, "DeleteVolume", { VolumeId: id }));
    await untilAvailable(i.region, id);
    await insertCD(i, id, v.text("drive"));
  },
});

export const ejectCDForm = (i: Instance, cd: Volume): Form => ({
  action: w.ejectCD,
  text: w.ejectText(cd.device, i.name || i.id, cd.deletedWithInstance),
  run: (_, work) => {
    work.progress(w.ejecting);
    return ejectCD(cd, cd.deletedWithInstance);
  },
});

/** `next` is the hardware set that the instance would get at its next start. An arm64 instance has no SATA. */
export const hardwareForm = (i: Instance, next: string, arm64: boolean): Form => ({
  action: hardwareWords.action,
  text: hardwareWords.text,
  fields: [
    {
      kind: "select", name: "set", label: hardwareWords.label, help: hardwareWords.help, initial: next,
      choices: [
        { value: "virtio", label: hardwareWords.virtio }, { value: "scsi", label: hardwareWords.scsi },
        ...(arm64 ? [] : [{ value: "compatible", label: hardwareWords.compatible }]),
      ],
    },
    { kind: "check", name: "cd", label: hardwareWords.bootCD, help: hardwareWords.bootCDHelp, initial: i.tags["mica:boot"] === "cdrom" },
    { kind: "check", name: "watchdog", label: hardwareWords.watchdog, help: hardwareWords.watchdogHelp, initial: i.tags["mica:watchdog"] === "reset" },
  ],
  run: async (v) => {
    if (v.changed("set")) await ec2(i.region, "CreateTags", { ResourceId: [i.id], "Tag.1.Key": "mica:hardware", "Tag.1.Value": v.text("set") });
    for (const [field, key, value] of [["cd", "mica:boot", "cdrom"], ["watchdog", "mica:watchdog", "reset"]] as const) {
      if (!v.changed(field)) continue;
      if (v.checked(field)) await ec2(i.region, "CreateTags", { ResourceId: [i.id], "Tag.1.Key": key, "Tag.1.Value": value });
      else await ec2(i.region, "DeleteTags", { ResourceId: [i.id], "Tag.1.Key": key });
    }
    await cloud.some([i.id]);
  },
});
