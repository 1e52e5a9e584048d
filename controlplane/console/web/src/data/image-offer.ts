/** The images that forms offer, and the import of a catalog image for a launch. */
import { launchWords } from "../words/launch.ts";
import { ec2, sleep, type Node } from "./api.ts";
import { cloud } from "./cloud.ts";
import { byTrust, mayPreselect, originOf, type Candidate } from "./image-choice.ts";
import { importFailureOf, importImage, isoSnapshotOf, type CatalogEntry } from "./images.ts";
import type { Needs } from "./sizes.ts";

export interface Image extends Candidate, Needs {
  readonly description: string;
  readonly rootDevice: string;
  /** Whether the root volume outlives its instance. */
  readonly keepsRoot: boolean;
  readonly windows: boolean;
  /** The snapshot of an ISO's CD, or empty. */
  readonly cd: string;
  /** The login user, if it is known. */
  readonly user: string;
}

function imageOf(n: Node, operators: ReadonlySet<string>): Image {
  const id = n.text("imageId"), owner = n.text("imageOwnerId"), rootDevice = n.text("rootDeviceName");
  const root = n.list("blockDeviceMapping").find((m) => m.text("deviceName") === rootDevice);
  return {
    id, owner, rootDevice,
    name: n.text("name"),
    description: n.text("description"),
    origin: originOf(n.tags(), owner === cloud.session?.account, operators.has(id)),
    created: n.text("creationDate"),
    iso: isoSnapshotOf(n) !== "",
    cd: isoSnapshotOf(n),
    arch: n.text("architecture"),
    uefi: n.text("bootMode") === "uefi",
    user: n.tags()["mica:login-user"] ?? "",
    windows: n.text("platform") === "windows",
    keepsRoot: root?.text("ebs", "deleteOnTermination") === "false",
  };
}

/** Lists the available images in the order of trust. Snapshots of instances are left out, except for the image `wanted`. */
export async function offeredImages(region: string, wanted = ""): Promise<Image[]> {
  // Only the server knows which account is the operator's.
  const [all, ofOperator] = await Promise.all([ec2(region, "DescribeImages"), ec2(region, "DescribeImages", { Owner: ["operator"] })]);
  const operators = new Set(ofOperator.list("imagesSet").map((n) => n.text("imageId")));

  return all.list("imagesSet")
    .filter((n) => n.text("imageState") === "available")
    .map((n) => imageOf(n, operators))
    .filter((i) => i.origin !== "snapshot" || i.id === wanted)
    .sort(byTrust);
}

const catalogPrefix = "catalog:";

/** Reports whether an ID stands for a catalog entry, which has no image yet. */
export const isCatalogID = (id: string): boolean => id.startsWith(catalogPrefix);

/** Returns the entries that no trusted image provides yet. The image of debian/12 is named debian-12. */
export function catalogImages(entries: readonly CatalogEntry[], present: readonly Image[], arch: string): Image[] {
  const names = new Set(present.filter((i) => mayPreselect(i) && i.arch === arch).map((i) => i.name));
  return entries.filter((e) => !names.has(e.name.replaceAll("/", "-"))).map((e) => ({
    id: catalogPrefix + e.name, name: e.title || e.name, description: e.note, user: e.user, origin: "catalog", arch,
    owner: "", created: "", rootDevice: "", cd: "", iso: false, uefi: false, windows: false, keepsRoot: false,
  }));
}

/** Imports a catalog image and returns its ID. `signal` ends the wait, and the import then continues on the server. */
export async function importFromCatalog(region: string, image: Image, progress: (percent: number) => void, signal: AbortSignal): Promise<string> {
  const begun = await importImage(region, image.arch, { "mica:catalog": image.id.slice(catalogPrefix.length) });
  const id = begun.text("importTaskId");
  if (id === "") return begun.text("imageId"); // the image exists already

  for (;;) {
    const task = (await ec2(region, "DescribeImportImageTasks", { ImportTaskId: [id] })).at("importImageTaskSet", "item");
    signal.throwIfAborted();
    if (task.text("status") === "completed") return task.text("imageId");
    if (task.text("status") !== "active") throw new Error(launchWords.importFailed(image.name, importFailureOf(task)));

    progress(Number(task.text("progress")));
    await sleep(1000);
  }
}
