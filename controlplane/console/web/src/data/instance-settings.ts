/** Reads and changes an instance's user data and role, and restarts an instance around a change. */
import type { Work } from "../parts/form.ts";
import { states } from "../words.ts";
import { settingWords } from "../words/instance-settings.ts";
import { ec2, filtered, hasCode, iam, messageOf, pages, sleep, type Node, type Params } from "./api.ts";
import { cloud, type Instance, type State } from "./cloud.ts";
import { fromBase64 } from "./encoding.ts";

const w = settingWords.restart;

/** Returns an instance as the API describes it, with the members that `Instance` lacks. */
export async function describeInstance(i: Instance): Promise<Node> {
  return (await ec2(i.region, "DescribeInstances", { InstanceId: [i.id] })).at("reservationSet", "item", "instancesSet", "item");
}

/** The API shows compatible hardware as the lack of ENA. Only a filter tells SCSI from virtio. */
export async function hardwareOf(i: Instance): Promise<{ set: "virtio" | "scsi" | "compatible"; arm64: boolean }> {
  const filter = { InstanceId: [i.id], "Filter.1.Name": "mica:hardware", "Filter.1.Value.1": "scsi" };
  // The page shows the command of the first request that is answered, so the filtered request must wait.
  const described = await describeInstance(i), filtered = await ec2(i.region, "DescribeInstances", filter);
  const scsi = filtered.at("reservationSet", "item", "instancesSet", "item").text("instanceId") === i.id;
  return {
    set: scsi ? "scsi" : described.text("enaSupport") === "false" ? "compatible" : "virtio",
    arm64: described.text("architecture") === "arm64",
  };
}

interface UserData {
  readonly encoded: string;
  readonly bytes: number;
  /** Null if the data is not UTF-8 text, such as gzip. */
  readonly text: string | null;
}

export async function userDataOf(i: Instance): Promise<UserData> {
  const encoded = (await ec2(i.region, "DescribeInstanceAttribute", { InstanceId: i.id, Attribute: "userData" })).text("userData", "value");
  const raw = fromBase64(encoded);
  try {
    return { encoded, bytes: raw.length, text: new TextDecoder("utf-8", { fatal: true }).decode(raw) };
  } catch {
    return { encoded, bytes: raw.length, text: null };
  }
}

export interface Profile { readonly name: string; readonly role: string }

/** Lists the instance profiles that have a role. */
export async function listProfiles(region: string): Promise<Profile[]> {
  const all = await pages((more) => iam(region, "ListInstanceProfiles", more), "InstanceProfiles", "Marker");
  return all.map((p) => ({ name: p.text("InstanceProfileName"), role: p.text("Roles", "member", "RoleName") })).filter((p) => p.role !== "");
}

/** Returns the name of the instance profile in a described instance or association. */
export const profileIn = (n: Node): string => n.text("iamInstanceProfile", "arn").replace(/.*\//, "");

/** Gives an instance a profile, or removes its profile if `name` is empty. */
export async function setProfile(i: Instance, name: string): Promise<void> {
  const found = await ec2(i.region, "DescribeIamInstanceProfileAssociations", filtered({ "instance-id": i.id }));
  const current = found.at("iamInstanceProfileAssociationSet", "item"), AssociationId = current.text("associationId");
  if (profileIn(current) === name) return;
  if (name === "") await ec2(i.region, "DisassociateIamInstanceProfile", { AssociationId });
  else if (AssociationId === "") await ec2(i.region, "AssociateIamInstanceProfile", { InstanceId: i.id, "IamInstanceProfile.Name": name });
  else await ec2(i.region, "ReplaceIamInstanceProfileAssociation", { AssociationId, "IamInstanceProfile.Name": name });
}

/** Waits while an instance starts or stops, and fails unless it ends in one of the wanted states. */
async function settle(id: string, ...wanted: readonly State[]): Promise<void> {
  for (const end = Date.now() + 600_000; ; await sleep(500)) {
    await cloud.some([id]);
    const { state, why } = cloud.instances.get(id) ?? { state: "terminated" as const, why: "" };
    if (wanted.includes(state)) return;
    if (state !== "pending" && state !== "stopping") throw new Error(w.unexpected(states[state], why));
    if (Date.now() > end) throw new Error(w.timeout(states[state]));
  }
}

/** Fails if the user lacks the permission for a call. Other errors depend on the instance's state, so they are ignored. */
async function checkPermission(region: string, action: string, params: Params): Promise<void> {
  await ec2(region, action, { ...params, DryRun: true }).catch((e: unknown) => {
    if (hasCode(e, "UnauthorizedOperation")) throw e;
  });
}

/**
 * Changes an attribute that requires a stopped instance. If `i` was running when the user was asked, it is stopped and
 * started again. If the change or the start then fails, the instance is started with the `previous` value.
 */
export async function modifyStopped(i: Instance, work: Work, next: Params, previous: Params): Promise<void> {
  const modify = (value: Params): Promise<unknown> => ec2(i.region, "ModifyInstanceAttribute", { InstanceId: i.id, ...value });
  if (i.state !== "running") return void (await modify(next));
  const ids = { InstanceId: [i.id] };
  const start = (): Promise<void> => ec2(i.region, "StartInstances", ids).then(() => settle(i.id, "running"));
  await checkPermission(i.region, "ModifyInstanceAttribute", { InstanceId: i.id, ...next });
  await checkPermission(i.region, "StartInstances", ids);
  work.progress(w.stopping);
  await ec2(i.region, "StopInstances", ids);
  await settle(i.id, "stopped", "failed");
  let changed = false;
  try {
    await modify(next);
    changed = true;
    work.progress(w.starting);
    await start();
  } catch (cause) {
    work.progress(w.restoring);
    await (changed ? modify(previous) : Promise.resolve()).then(start).catch((e: unknown) => {
      throw new Error(w.notRestored(messageOf(cause), messageOf(e)));
    });
    throw new Error(w.restored(messageOf(cause)));
  }
}
