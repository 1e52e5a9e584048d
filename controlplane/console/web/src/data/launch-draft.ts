/** What is entered in the launch form, and where its first values come from. */
import { pageDrafts } from "../parts/form-draft.ts";
import { settingWords } from "../words/instance-settings.ts";
import { launchWords as w } from "../words/launch.ts";
import { ec2, filtered, messageOf } from "./api.ts";
import { autoStopOf, noAutoStop, type AutoStop } from "./auto-stop.ts";
import { cloud, type Instance } from "./cloud.ts";
import { defaultImage } from "./image-choice.ts";
import { describeInstance, profileIn, userDataOf } from "./instance-settings.ts";
import { anywhere, offerOf, type Group, type Offer } from "./launch-offer.ts";
import { namesOf, numberingOf } from "./numbering.ts";
import { portSpec } from "./ports.ts";
import { defaultSize, typedSize, type TypedSize } from "./sizes.ts";
import { groupDescription } from "./tools.ts";

/** The values of `Draft.key` for a key pair that does not exist yet. */
export const newKey = "\0new", pastedKey = "\0pasted";

export interface Draft extends TypedSize {
  readonly name: string;
  readonly count: string;
  readonly image: string;
  readonly key: string;
  readonly publicKey: string;
  readonly password: string;
  /** GiB of the root volume. Empty is the image's size. */
  readonly disk: string;
  readonly subnet: string;
  /** Whether to assign an IPv6 address. Null leaves that to the subnet. */
  readonly ipv6: boolean | null;
  /** The ARN of a LAN, or empty. */
  readonly lan: string;
  readonly lanOnly: boolean;
  readonly groups: readonly string[];
  /** Names of granted host devices. */
  readonly devices: readonly string[];
  readonly ownGroup: boolean;
  readonly ssh: boolean;
  readonly ports: string;
  readonly profile: string;
  readonly data: string;
  readonly autoStop: AutoStop;
  /** Whether to enable fast launch for this image and size. */
  readonly fast: boolean;
}

export const emptyDraft: Draft = {
  name: "", count: "1", image: "", key: "", publicKey: "", password: "", ...defaultSize, disk: "",
  subnet: "", ipv6: null, lan: "", lanOnly: false, groups: [], devices: [], ownGroup: true, ssh: true, ports: "", profile: "", data: "",
  autoStop: noAutoStop, fast: false,
};

/** An offer, the values to start with, and remarks about those values. */
export interface Start { readonly offer: Offer; readonly values: Partial<Draft>; readonly notes: readonly string[] }

/** Starts with a region's default image, or with the image `wanted`. */
export async function startIn(region: string, wanted = ""): Promise<Start> {
  const offer = await offerOf(region, wanted);
  const usual = defaultImage(offer.images, offer.architectures);
  const image = (wanted === "" ? usual : offer.images.find((i) => i.id === wanted))?.id ?? "";
  return { offer, values: { image, devices: [], subnet: "", key: offer.keys[0] ?? newKey }, notes: wanted !== "" && image === "" ? [w.missingImage(wanted)] : [] };
}

/** Starts in the region that has an image. */
async function startWithImage(regions: readonly string[], id: string): Promise<Start> {
  const found = await Promise.all(regions.map((r) => ec2(r, "DescribeImages", filtered({ "image-id": id }))));
  return startIn(regions[found.findIndex((n) => n.list("imagesSet").length > 0)] ?? regions[0] ?? "", id);
}

/** Copies an instance's security groups. The group of its launch is not shared: a new group gets the same ports, if the form can express them. */
function groupsLike(i: Instance, offer: Offer): Partial<Draft> {
  const copyable = (g: Group): boolean =>
    g.description === groupDescription && g.inbound.every((r) => r.source === anywhere && r.from > 0 && ["tcp", "udp"].includes(r.protocol));
  const own = offer.groups.find((g) => i.groups.includes(g.id) && copyable(g));
  const ports = own?.inbound.map(portSpec) ?? [];
  const groups = i.groups.filter((id) => id !== own?.id);
  return { groups, ownGroup: own !== undefined, ssh: ports.includes("22"), ports: ports.filter((p) => p !== "22").join(", ") };
}

/** Starts with the settings of an instance. */
async function startLike(id: string): Promise<Start> {
  await cloud.whole();
  await cloud.some([id]);
  const i = cloud.instances.get(id);
  if (i === undefined) throw new Error(w.like.missing(id));
  const [{ offer, values, notes: missing }, described] = await Promise.all([startIn(i.region, i.image), describeInstance(i)]);
  const notes = [w.like.copied(i.name || i.id), ...missing];
  const skip = (what: string) => (e: unknown): string => {
    notes.push(w.like.notCopied(what, messageOf(e)));
    return "";
  };
  const root = i.volumes.find((v) => v.device === described.text("rootDeviceName"))?.id;
  const [data, disk] = await Promise.all([
    userDataOf(i).then((d) => d.text ?? Promise.reject(new Error(settingWords.userData.binary))).catch(skip(w.like.userData)),
    root === undefined ? "" : ec2(i.region, "DescribeVolumes", { VolumeId: [root] }).then((n) => n.text("volumeSet", "item", "size"), skip(w.like.disk)),
  ]);
  const size = offer.sizes.find((s) => s.name === i.type);
  const name = i.name === "" ? "" : (namesOf(numberingOf(i.name), 1)[0] ?? "");
  const key = i.key === "" || offer.keys.includes(i.key) ? i.key : newKey;
  const network = { subnet: i.subnet, ipv6: i.ipv6 !== "", lan: i.outpost, lanOnly: i.lanOnly, ...groupsLike(i, offer) };
  const copied = { name, key, data, disk, profile: profileIn(described), ...network, ...(size && typedSize(size)) };
  return { offer, notes, values: { ...values, ...copied, autoStop: { ...autoStopOf(i), expires: "" } } };
}

/** Starts as the page's address says: /launch, /launch?image=ID or /launch?like=ID. The first two also take region=NAME. */
export function startFrom(query: URLSearchParams): Promise<Start> {
  const regions = cloud.regions, like = query.get("like"), image = query.get("image");
  const region = regions.find((r) => r === query.get("region"));
  if (like !== null) return startLike(like);
  if (region !== undefined) return startIn(region, image ?? "");
  return image !== null ? startWithImage(regions, image) : startIn(regions[0] ?? "");
}

interface Kept { readonly region: string; readonly draft: Draft }

const keyOf = (query: URLSearchParams): string => `/launch?${query}`;

/** Keeps a draft in memory, without its password, until the launch or the sign-out. */
export function keepLaunchDraft(query: URLSearchParams, region: string, draft: Draft): void {
  pageDrafts.set(keyOf(query), { region, draft: { ...draft, password: "" } } satisfies Kept);
}

export const forgetLaunchDraft = (query: URLSearchParams): void => void pageDrafts.delete(keyOf(query));

/** Starts with what was typed at this address before. It returns null if nothing was typed. */
export function startFromKept(query: URLSearchParams): Promise<Start> | null {
  const kept = pageDrafts.get(keyOf(query)) as Kept | undefined;
  if (kept === undefined) return null;

  // The image may have been deleted meanwhile.
  return startIn(kept.region, kept.draft.image).then((s) => ({ ...s, values: { ...kept.draft, image: s.values.image ?? "" } }));
}
