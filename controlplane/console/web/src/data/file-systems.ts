/** Calls of EFS. */
import { send } from "./api.ts";
import type { Tag, Tagged } from "./tags.ts";

export interface FileSystem {
  readonly FileSystemId: string;
  readonly FileSystemArn: string;
  readonly Name?: string;
  readonly LifeCycleState: string;
  readonly NumberOfMountTargets: number;
  readonly SizeInBytes: { readonly Value: number };
  readonly KmsKeyId?: string;
  readonly Tags: readonly Tag[];
}

export interface MountTarget {
  readonly MountTargetId: string;
  readonly FileSystemId: string;
  readonly NetworkInterfaceId: string;
  readonly SubnetId: string;
  readonly VpcId: string;
  readonly AvailabilityZoneName: string;
  readonly IpAddress: string;
  readonly LifeCycleState: string;
}

export const sizeTag = "mica:size", defaultSize = "20GiB";

export const regionOf = (f: FileSystem): string => f.FileSystemArn.split(":")[3] ?? "";
export const pageOf = (f: FileSystem): string => `/storage/${regionOf(f)}/${f.FileSystemId}`;
export const sizeOf = (f: FileSystem): string => f.Tags.find((t) => t.Key === sizeTag)?.Value ?? defaultSize;
export const asTagged = (f: FileSystem): Tagged[] => [{ region: regionOf(f), ResourceARN: f.FileSystemArn, Tags: f.Tags }];

export const efs = (region: string, method: string, path: string, body?: object): Promise<Response> =>
  send(`api/${region}/elasticfilesystem/2015-02-01/${path}`, {
    method: "POST", body: body === undefined ? "" : JSON.stringify(body), headers: { "Content-Type": "application/json", "X-Mica-Method": method },
  });

const get = async <T>(region: string, path: string): Promise<T> => (await efs(region, "GET", path)).json();

export async function listFileSystems(region: string, query: Record<string, string> = {}): Promise<FileSystem[]> {
  const page = await get<{ FileSystems: FileSystem[]; NextMarker?: string }>(region, `file-systems?${new URLSearchParams(query)}`);
  return page.NextMarker === undefined ? page.FileSystems : [...page.FileSystems, ...await listFileSystems(region, { Marker: page.NextMarker })];
}

export const mountTargets = async (f: FileSystem): Promise<MountTarget[]> =>
  (await get<{ MountTargets: MountTarget[] }>(regionOf(f), `mount-targets?FileSystemId=${f.FileSystemId}`)).MountTargets;

export const groupsOf = async (region: string, t: MountTarget): Promise<string[]> =>
  (await get<{ SecurityGroups: string[] }>(region, `mount-targets/${t.MountTargetId}/security-groups`)).SecurityGroups;
