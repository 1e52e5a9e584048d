/** The mount target and the security group with which the console lets clients mount a new file system. */
import type { Work } from "../parts/form.ts";
import { fileWords as w } from "../words/file-systems.ts";
import type { Instance } from "./cloud.ts";
import { efs, groupsOf, listFileSystems, type MountTarget } from "./file-systems.ts";
import { describe, ifPermitted, poll } from "./resources.ts";
import { allowPort, createSecurityGroup, deleteGroupWhenFree } from "./security-groups.ts";

const nfsPort = 2049;

/** Marks a group that is deleted with its mount target. The value is the file system's ID. */
const ownerTag = "mica:file-system";

export interface Clients {
  readonly vpc: string;
  readonly instances: readonly Instance[];
  readonly groups: readonly string[];
}

/** An instance is admitted by its address, because its groups can have other members. */
const sourceOf = (i: Instance): string => (i.address === "" ? `${i.ipv6}/128` : `${i.address}/32`);

export async function admitClients(region: string, FileSystemId: string, clients: Clients, work: Work): Promise<void> {
  const SubnetId = clients.instances[0]?.subnet ?? (await describe(region, "subnet", { "vpc-id": clients.vpc }))[0]?.id;
  if (SubnetId === undefined) throw new Error(w.noSubnet);

  const settings = { vpc: clients.vpc, name: `nfs-${FileSystemId}`, description: w.groupOf(FileSystemId), tags: { [ownerTag]: FileSystemId } };
  const group = await createSecurityGroup(region, settings, work);
  for (const source of [...clients.instances.map(sourceOf), ...clients.groups]) {
    await allowPort(region, group, { protocol: "tcp", port: nfsPort, source }, work);
  }

  await poll(async () => (await listFileSystems(region, { FileSystemId }))[0]?.LifeCycleState === "available");
  await efs(region, "POST", "mount-targets", { FileSystemId, SubnetId, SecurityGroups: [group] });
}

/** Also deletes the group that `admitClients` has created, unless something else uses it. */
export async function deleteMountTarget(region: string, target: MountTarget): Promise<void> {
  const attached = await groupsOf(region, target).catch((): string[] => []); // the deletion does not need this permission
  await efs(region, "DELETE", `mount-targets/${target.MountTargetId}`);

  const owned = await ifPermitted(describe(region, "group", { [`tag:${ownerTag}`]: target.FileSystemId }));
  for (const { id } of owned?.filter((group) => attached.includes(group.id)) ?? []) {
    const users = await describe(region, "interface", { "group-id": id });
    if (users.every((user) => user.id === target.NetworkInterfaceId)) await deleteGroupWhenFree(region, id);
  }
}
