/** CDs: volumes that are created from an ISO and attached to one of an instance's two drives. */
import { cdWords as w } from "../words/cds.ts";
import { ec2, sleep, type Node } from "./api.ts";
import { cloud, type Instance } from "./cloud.ts";
import { isoSnapshotOf, listImages } from "./images.ts";
import { detachVolume, listVolumes, type Volume } from "./volumes.ts";

export const drives: readonly string[] = ["/dev/sr0", "/dev/sr1"];

export const isCD = (v: Volume): boolean => drives.includes(v.device);

export const listISOs = async (region: string): Promise<Node[]> =>
  (await listImages(region)).filter((i) => isoSnapshotOf(i) !== "" && i.text("imageState") === "available");

/** Puts a new volume into a drive. The volume is deleted when it is ejected, or with the instance. */
export async function insertCD(i: Instance, volume: string, device: string): Promise<void> {
  await ec2(i.region, "AttachVolume", { VolumeId: volume, InstanceId: i.id, Device: device });
  await ec2(i.region, "ModifyInstanceAttribute", {
    InstanceId: i.id, "BlockDeviceMapping.1.DeviceName": device, "BlockDeviceMapping.1.Ebs.DeleteOnTermination": true,
  });
  await cloud.some([i.id]);
}

/** Ejects a CD, and deletes its volume if `temporary` is set. */
export async function ejectCD(v: Volume, temporary: boolean): Promise<void> {
  await detachVolume(v, false);
  if (!temporary) return;
  for (const end = Date.now() + 120_000; (await listVolumes(v.region, { VolumeId: [v.id] }))[0]?.state !== "available"; await sleep(500)) {
    if (Date.now() > end) throw new Error(w.ejectStuck(v.id));
  }
  await ec2(v.region, "DeleteVolume", { VolumeId: v.id });
  await cloud.some([v.instance]);
}
