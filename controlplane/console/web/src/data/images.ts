/** Images, and the tasks that import them. The tags of ImportImage are described in docs/how-to/images.md. */
import { natural } from "../words.ts";
import { imageWords } from "../words/images.ts";
import { ec2, ec2Pages, json, tagged, type Node } from "./api.ts";

/** Leaves out the images that only hold an instance's snapshot. */
export const listImages = async (region: string): Promise<Node[]> =>
  (await ec2(region, "DescribeImages")).list("imagesSet")
    .filter((i) => i.tags()["mica:snapshot-of"] === undefined)
    .sort((a, b) => natural(a.text("name"), b.text("name")));

/** Returns the snapshot of an ISO's CD, or "" if the image is not an ISO. An ISO has an empty root volume. */
export function isoSnapshotOf(image: Node): string {
  const [root, cd] = image.list("blockDeviceMapping");
  return root?.text("ebs", "snapshotId") === "" && cd?.text("deviceName") === "/dev/sr0" ? cd.text("ebs", "snapshotId") : "";
}

export async function deleteImage(region: string, id: string): Promise<void> {
  const results = (await ec2(region, "DeregisterImage", { ImageId: id, DeleteAssociatedSnapshots: true })).list("deleteSnapshotResultSet");
  const left = results.filter((s) => !["success", "skipped"].includes(s.text("returnCode"))).map((s) => s.text("snapshotId"));
  if (left.length > 0) throw new Error(imageWords.snapshotsLeft(left));
}

export const setShared = (region: string, id: string, shared: boolean): Promise<Node> =>
  ec2(region, "ModifyImageAttribute", { ImageId: id, [`LaunchPermission.${shared ? "Add" : "Remove"}.1.Group`]: "all" });

export interface CatalogEntry { readonly name: string; readonly title: string; readonly user: string; readonly site: string; readonly note: string }

export const loadCatalog = (): Promise<CatalogEntry[]> => json("catalog");

/** Calls ImportImage with the tags that have a value. */
export function importImage(region: string, arch: string, tags: Readonly<Record<string, string>>, url?: string, platform = ""): Promise<Node> {
  const params = { Architecture: arch, Platform: platform || undefined, "DiskContainer.1.Url": url };
  return ec2(region, "ImportImage", { ...params, ...tagged("import-image-task", tags) });
}

/** An import that is running, or that has failed. */
export interface ImportTask {
  readonly id: string;
  readonly region: string;
  readonly name: string;
  readonly active: boolean;
  readonly percent: number;
  /** The stage of a running import, or the reason of a failure. */
  readonly message: string;
}

/** Returns a task's message without the wrapping that the API adds to a failure. */
export const importFailureOf = (task: Node): string =>
  task.text("statusMessage").replace(/^(Client|Server)Error: /, "").replace(/^Disk validation failed \[(.*)\]$/s, "$1");

const dismissed = "mica:dismissed";

/** Leaves out tasks that completed, were dismissed, or were cancelled without a reason. */
export async function listImports(region: string): Promise<ImportTask[]> {
  const all = await ec2Pages(region, "DescribeImportImageTasks", "importImageTaskSet");
  return all.flatMap((task) => {
    const id = task.text("importTaskId"), tags = task.tags(), active = task.text("status") === "active";
    const message = importFailureOf(task);
    if (!active && (message === "" || tags[dismissed] !== undefined)) return [];
    const name = tags["mica:image-name"] ?? tags["mica:catalog"] ?? (task.text("description") || id);
    return [{ id, region, name, active, percent: Number(task.text("progress")), message }];
  });
}

export const cancelImport = (task: ImportTask): Promise<Node> => ec2(task.region, "CancelImportTask", { ImportTaskId: task.id });

export const dismissImport = (task: ImportTask): Promise<Node> =>
  ec2(task.region, "CreateTags", { ResourceId: [task.id], "Tag.1.Key": dismissed, "Tag.1.Value": "true" });

const fileEndings = /(\.(gz|xz|zst|bz2|zip|tar|tgz|txz|qcow2|img|raw|vmdk|vhd|vhdx|vdi|ova|iso))+$/i;

/** Derives a valid image name from a file name: debian-12 from debian-12.qcow2.xz. */
export function nameOfFile(file: string): string {
  const name = file.replace(fileEndings, "").normalize("NFD").replace(/\p{M}/gu, "").replace(/[^\w()[\] .'@-]+/g, "-").slice(0, 128);
  return name.length >= 3 ? name : `image-${name}`.replace(/-$/, "");
}
