/** The account's volumes. */
import { volumeWords as w } from "../words/storage.ts";
import { ec2, filtered, sleep, tagged, type Node, type Params } from "./api.ts";
import { cloud, type Instance } from "./cloud.ts";
import { describeInstance } from "./instance-settings.ts";

export interface Volume {
  readonly id: string;
  readonly name: string;
  readonly region: string;
  readonly zone: string;
  readonly size: number;
  readonly type: string;
  /** The volume's state, or "attaching" or "detaching". */
  readonly state: string;
  /** The ID of the instance that it is attached to, or empty. */
  readonly instance: string;
  readonly device: string;
  readonly deletedWithInstance: boolean;
  /** The snapshot that it was created from, or empty. */
  readonly source: string;
  /** The volume that it replaced in a rollback, or empty. */
  readonly origin: string;
  readonly created: Date | null;
}

function volumeOf(n: Node, region: string): Volume {
  const attachment = n.at("attachmentSet", "item"), tags = n.tags();
  return {
    id: n.text("volumeId"), name: tags["Name"] ?? "", region, zone: n.text("availabilityZone"), size: Number(n.text("size")), type: n.text("volumeType"),
    state: attachment.text("status").endsWith("ing") ? attachment.text("status") : n.text("status"),
    instance: attachment.text("instanceId"), device: attachment.text("device"), deletedWithInstance: attachment.text("deleteOnTermination") === "true",
    source: n.text("snapshotId"), origin: tags["mica:origin"] ?? "", created: n.time("createTime"),
  };
}

export const listVolumes = async (region: string, params: Params = {}): Promise<Volume[]> =>
  (await ec2(region, "DescribeVolumes", params)).list("volumeSet").map((n) => volumeOf(n, region));

/** Describes the modifications that are running or have failed, by volume ID. It is empty for a user who may not list them. */
export async function openModifications(region: string): Promise<ReadonlyMap<string, string>> {
  const params = filtered({ "modification-state": ["modifying", "optimizing", "failed"] });
  const all = await ec2(region, "DescribeVolumesModifications", params).then((n) => n.list("volumeModificationSet"), () => []);
  return new Map(all.map((m) => [m.text("volumeId"), w.modification(m.text("modificationState"), m.text("progress"), m.text("statusMessage"))]));
}

/** Says why volumes have the state "error", by volume ID. It is empty for a user who may not ask. */
export async function faultsOf(region: string, volumes: readonly Volume[]): Promise<ReadonlyMap<string, string>> {
  if (!volumes.some((v) => v.state === "error")) return new Map();

  const params = filtered({ "volume-status.status": ["impaired"] });
  const all = await ec2(region, "DescribeVolumeStatus", params).then((n) => n.list("volumeStatusSet"), () => []);
  return new Map(all.map((s) => [s.text("volumeId"), s.text("eventsSet", "item", "description")]));
}

/** The name of the instance that a volume is attached to. */
export const holderOf = (v: Volume): string => cloud.instances.get(v.instance)?.name || v.instance;

/** A volume's name, or else where it is attached. It is empty for an unattached volume without a name. */
export const labelOf = (v: Volume): string => v.name || (v.instance === "" ? "" : `${holderOf(v)} ${v.device}`);

/** Root volumes have one of these names. */
export const isRootDevice = (device: string): boolean => /^\/dev\/(xvda|sda1?|vda)$/.test(device);

/** Creates a volume and returns its ID. */
export async function createVolume(region: string, name: string, params: Params): Promise<string> {
  return (await ec2(region, "CreateVolume", { VolumeType: "gp3", ...params, ...tagged("volume", { Name: name }) })).text("volumeId");
}

export async function untilAvailable(region: string, id: string): Promise<void> {
  for (;;) {
    const state = (await listVolumes(region, { VolumeId: [id] }))[0]?.state ?? "deleted";
    if (state === "available") return;
    if (state !== "creating") throw new Error(w.failed(id, state));
    await sleep(500);
  }
}

/** The stream of changes does not name an instance when only its volumes change. A failure here must not fail that change. */
const refreshInstance = (id: string): Promise<void> => cloud.some([id]).catch(() => {});

export async function detachVolume(v: Volume, force: boolean): Promise<void> {
  await ec2(v.region, "DetachVolume", { VolumeId: v.id, InstanceId: v.instance, Force: force || undefined });
  await refreshInstance(v.instance);
}

/** Attaches a volume at the first free device name, or as the root volume. */
export async function attachVolume(to: Instance, volume: string, asRoot = false): Promise<void> {
  const now = await describeInstance(to);
  // /dev/sdf and /dev/xvdf are the same attachment point.
  const taken = now.list("blockDeviceMapping").map((m) => m.text("deviceName").replace(/^(\/dev\/)?(xvd|sd)/, ""));
  const letter = [..."fghijklmnopqrstuvwxyz"].find((l) => !taken.includes(l));
  if (letter === undefined) throw new Error(w.noDevice(to.name || to.id));
  const device = asRoot ? now.text("rootDeviceName") : `/dev/sd${letter}`;
  await ec2(to.region, "AttachVolume", { VolumeId: volume, InstanceId: to.id, Device: device });
  await refreshInstance(to.id);
}

/** Replaces the root volume of a running instance with a new volume from a snapshot, and waits for the result. */
export async function replaceRoot(root: Volume, snapshot: string): Promise<void> {
  let task = (await ec2(root.region, "CreateReplaceRootVolumeTask", { InstanceId: root.instance, SnapshotId: snapshot })).at("replaceRootVolumeTask");
  const ids = [task.text("replaceRootVolumeTaskId")];
  while (task.text("taskState") === "pending" || task.text("taskState") === "in-progress") {
    await sleep(1000);
    task = (await ec2(root.region, "DescribeReplaceRootVolumeTasks", { ReplaceRootVolumeTaskId: ids })).at("replaceRootVolumeTaskSet", "item");
  }
  await refreshInstance(root.instance);
  if (task.text("taskState") !== "succeeded") throw new Error(w.rootNotReplaced(holderOf(root)));
}
