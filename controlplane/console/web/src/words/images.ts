/** Texts of the Images page. */
import { count } from "../words.ts";

const mib = (bytes: number): string => count(Math.ceil(bytes / 2 ** 20));

/** EC2's names for the stages of an import. */
const stages: Readonly<Record<string, string>> = { pending: "Starting", downloading: "Downloading", converting: "Converting" };

export const imageWords = {
  none: "No images yet. An instance starts from an image, so get one from the catalog, from a URL or from a file.",
  launch: "Launch",
  delete: "Delete",
  deleteText: (name: string, shared: boolean) =>
    `The image ${name} and its snapshots will be deleted, and ${shared ? "no account will" : "you will no longer"} be able to launch it. ` +
    "Existing instances are not affected. Snapshots that another image or a backup uses are kept.",
  snapshotsLeft: (ids: readonly string[]) => `The image was deleted, but not ${ids.join(", ")}. A snapshot is locked, or you lack the permission.`,
  share: "Share",
  shareText: (name: string) => `All accounts will be able to launch ${name}, and so to read everything on its disk.`,
  unshare: "Stop sharing",
  unshareText: (name: string) => `${name} will no longer be public. Sharing with units and existing instances are not affected.`,
  everyone: "All accounts",
  private: "Not public", // DescribeImages does not say whether an image is shared with accounts or units
  sharedBy: (account: string) => `From ${account}`,
  isoSize: (gib: string) => `${gib} GiB ISO`,
  unknownUser: "unknown",

  fromCatalog: "Get from catalog",
  catalogText: "The cloud downloads the distribution's official image and verifies its published checksum. You can close this page meanwhile.",
  system: "System",
  architecture: "Architecture",
  architectureHelp: "The list has the architectures of this region’s hosts. The image must be built for the one that you select.",
  emptyCatalog: "The catalog is empty. The operator can list images in /etc/mica/images.yaml.",
  entry: (site: string, user: string) => `The image comes from ${site}.${user === "" ? "" : ` You log in as ${user}.`}`,
  note: (title: string, note: string) => `${title} ${note}.`,
  alreadyAvailable: (id: string) => `This image is already available as ${id}, so nothing was downloaded or changed.`,
  sharingKept: "If it is not shared yet, use Share in its row.",
  fromURL: "Import from URL",
  urlText: "The cloud downloads the disk. You can close this page meanwhile.",
  url: "URL",
  iso: "An ISO becomes an image with an empty root volume and a CD. Launch it to install the system, or insert it into an instance.",
  formats: "A qcow2, raw, VMDK, VHD, VHDX, VDI, OVA or ISO file, optionally compressed with gzip, xz, zstd, bzip2 or zip.",
  checksum: "Checksum (optional)",
  checksumHelp: "The file's SHA-256 or SHA-512. Without a checksum, the download is not verified.",
  upload: "Upload file",
  uploadText: "Keep this tab open until the file has been sent. You can use other pages of the console meanwhile.",
  file: "Disk file",
  name: "Name (optional)",
  nameHelp: "The default is the name of the file.",
  loginUser: "Login user (optional)",
  loginUserHelp: "The user for SSH, such as debian or ubuntu.",
  shareAll: "Share with all accounts",
  shareAllHelp: "Every account of this cloud can then launch the image.",

  imports: "Imports",
  stage: (stage: string, percent: number) => `${stages[stage] ?? stage}, ${percent}%`,
  sending: (sent: number, size: number) => `Uploading, ${mib(sent)} of ${mib(size)} MiB`,
  uploadBroke: "The connection broke during the upload. Try again. A reverse proxy may also limit the size of uploads.",
  cancel: "Stop import",
  cancelText: (name: string) => `The import of ${name} will stop, and the data that has arrived will be deleted.`,
  dismiss: "Dismiss",
} as const;
