/** Turns the launch form's draft into a request, and sends it. */
import { lanWords } from "../words/lans.ts";
import { launchWords as w } from "../words/launch.ts";
import { ec2, ec2Version, form, postBody, recipe, tagged, type Params } from "./api.ts";
import { autoStopTags } from "./auto-stop.ts";
import { cloud } from "./cloud.ts";
import { devicesTag } from "./devices.ts";
import { randomHex, toBase64 } from "./encoding.ts";
import { isCatalogID } from "./image-offer.ts";
import { pastedSuffix } from "./key.ts";
import { createKeyPair, importKeyPair } from "./keypairs.ts";
import { deviceIndex, lanInterfaces, type LANOrder } from "./lans.ts";
import { newKey, pastedKey, type Draft } from "./launch-draft.ts";
import { anywhere, type Offer, type Subnet } from "./launch-offer.ts";
import { namesOf, numberingOf } from "./numbering.ts";
import { parsePorts, portSpec, sshPort } from "./ports.ts";
import { sizeFor, type Needs, type Size } from "./sizes.ts";
import { groupDescription, tagsOf, type Order } from "./tools.ts";
import type { Launched, Recipes } from "./types.gen.ts";

/** Adds a number to a name that is taken. */
function unused(name: string, taken: readonly string[]): string {
  let free = name;
  for (let n = 2; taken.includes(free); n++) free = `${name}-${n}`;
  return free;
}

export const subnetOf = (d: Draft, offer: Offer): Subnet | undefined =>
  offer.subnets.find((s) => (d.subnet === "" ? s.isDefault : s.id === d.subnet));

export const needsOf = (d: Draft, offer: Offer): Needs => offer.images.find((i) => i.id === d.image)
  ?? { arch: offer.architectures[0] ?? "x86_64", uefi: false };

/** Resolves a draft's LAN. `primary` is the chosen subnet, or any default subnet. */
export function lanOrderOf(d: Draft, offer: Offer, primary: Subnet | undefined): LANOrder | null {
  const lan = offer.lans.find((l) => l.arn === d.lan);
  if (lan === undefined) return null;
  const fits = (s: Subnet): boolean =>
    s.outpost === lan.arn && s.localIndex === String(deviceIndex(d.lanOnly)) && s.vpc === primary?.vpc && (d.subnet === "" || s.zone === primary.zone);
  return { ...lan, only: d.lanOnly, subnet: offer.subnets.find(fits)?.id ?? "" };
}

/** A draft with its choices resolved. `invalid` is why it cannot be launched. */
export interface Resolved { readonly order: Order; readonly size: Size | null; readonly invalid: Error | null }

/** Resolves a draft. `suffix` makes the name of the new security group unique. */
export function resolve(d: Draft, offer: Offer, suffix: string): Resolved {
  const name = d.name.trim(), count = Math.min(100, Math.max(1, Math.floor(Number(d.count)) || 1));
  const slug = name.replace(/[^\w.-]+/g, "-").replace(/^-+|-+$/g, "").slice(0, 100) || "console";
  const vpc = subnetOf(d, offer)?.vpc ?? "", ipv6Only = subnetOf(d, offer)?.ipv6Only === true;
  const size = sizeFor(d, offer.sizes, needsOf(d, offer), offer.customTypes);
  const ports = d.ownGroup ? parsePorts(`${d.ssh ? portSpec(sshPort) : ""}, ${d.ports}`) : [];
  const addsKey = d.key === newKey || d.key === pastedKey;
  const lan = lanOrderOf(d, offer, subnetOf(d, offer));
  const order: Order = {
    name, count, image: d.image === "" || isCatalogID(d.image) ? "ami-..." : d.image, subnet: d.subnet, profile: d.profile, data: d.data,
    type: size instanceof Error ? "..." : size.name,
    key: addsKey ? unused(`${slug}-${d.key === newKey ? "key" : pastedSuffix}`, offer.keys) : d.key,
    tags: { ...(d.devices.length === 0 ? {} : { [devicesTag]: d.devices.join(",") }), ...autoStopTags(d.autoStop) },
    numbering: count > 1 && name !== "" ? numberingOf(name) : null,
    groups: d.groups.filter((id) => offer.groups.some((g) => g.id === id && g.vpc === vpc)),
    newGroup: d.ownGroup ? { name: `launch-${slug}-${suffix}`, vpc, ports: ports instanceof Error ? [] : ports, ipv6Only } : null,
    root: rootOf(d, offer),
    fast: d.fast && offersFastLaunch(d, offer),
    ipv6Count: d.ipv6 === null || lan !== null || subnetOf(d, offer)?.dualStack !== true ? null : Number(d.ipv6),
    lan, ...(lan?.only === true ? { groups: [], newGroup: null } : {}),
  };
  if (lan?.subnet === "") return { order, size: size instanceof Error ? null : size, invalid: new Error(lanWords.launch.needsSubnet(lan.name)) };
  return { order, size: size instanceof Error ? null : size, invalid: size instanceof Error ? size : ports instanceof Error ? ports : null };
}

export const offersFastLaunch = (d: Draft, offer: Offer): boolean => offer.images.some((i) => i.id === d.image && !i.windows);

function rootOf(d: Draft, offer: Offer): Order["root"] {
  const image = offer.images.find((i) => i.id === d.image);
  return { device: image?.rootDevice ?? "", size: Number(d.disk) || 0, keep: image?.keepsRoot === true };
}

/** The parameters of RunInstances, without the new security group. */
export function paramsOf(o: Order): Params {
  return {
    ImageId: o.image, InstanceType: o.type, MinCount: o.count, MaxCount: o.count, Ipv6AddressCount: o.ipv6Count ?? undefined,
    ...(o.lan === null ? { SecurityGroupId: o.groups, SubnetId: o.subnet || undefined } : lanInterfaces(o.lan, o.subnet, o.groups)),
    KeyName: o.key || undefined, "IamInstanceProfile.Name": o.profile || undefined, UserData: toBase64(o.data) || undefined,
    ...(o.root.size === 0 ? {} : {
      "BlockDeviceMapping.1.DeviceName": o.root.device,
      "BlockDeviceMapping.1.Ebs.VolumeSize": o.root.size,
      "BlockDeviceMapping.1.Ebs.DeleteOnTermination": o.root.keep !== true,
    }),
    ...tagged("instance", Object.fromEntries(tagsOf(o))),
  };
}

/** Creates the key pair that a draft asks for. The private half of a new key is saved as a file. */
export function addKey({ region, images }: Offer, name: string, d: Draft): Promise<void> {
  if (d.key === pastedKey) return importKeyPair(region, name, d.publicKey);
  return createKeyPair(region, name, images.some((i) => i.id === d.image && i.windows) ? "rsa" : "ed25519");
}

/** Sends one form's launch. A failed attempt may have launched, so a retry with the same settings sends the same request. */
export class Launcher {
  readonly token = `console-${randomHex(16)}`;
  /** The IDs of the instances, once they are launched. */
  launched: readonly string[] = [];
  private hashed: { input: string; data: string } | null = null;
  /** The name of the last attempt's security group. The server reuses a group with this name. */
  private group = { settings: "", name: "" };
  private options: Partial<Recipes["launch"]> = {};

  /** Returns the order with the password's hash in its user data. */
  async withPassword(o: Order, password: string): Promise<Order> {
    if (password === "") return o;
    const body = new URLSearchParams({ UserData: o.data, Password: password });
    if (this.hashed?.input !== String(body)) this.hashed = { input: String(body), data: await postBody<string>("user-data/password", body) };
    return { ...o, data: this.hashed.data };
  }

  /** Launches the instances and numbers their names. If only the numbering failed, a retry sends the same launch again. */
  async launch(region: string, o: Order): Promise<void> {
    if (this.launched.length === 0) this.options = await this.optionsOf(o);
    const { ids, unnamed } = await recipe(region, "launch", this.options) as Launched;
    this.launched = ids ?? [];
    if (unnamed !== "") throw new Error(w.notNamed(unnamed));
    await cloud.some(this.launched).catch(() => {}); // the next page shows why instances cannot be listed
  }

  private async optionsOf(o: Order): Promise<Partial<Recipes["launch"]>> {
    if (o.numbering !== null) await cloud.whole().catch(() => {}); // a user who may not list instances can still launch
    const names = o.numbering === null ? [] : namesOf(numberingOf(o.name), o.count);
    const options = { form: String(form("RunInstances", ec2Version, { ...paramsOf(o), ClientToken: this.token })), names, fast: o.fast === true };
    if (o.newGroup === null) return options;

    const { name, vpc, ports, ipv6Only } = o.newGroup, settings = JSON.stringify(o.newGroup);
    if (this.group.settings !== settings) this.group = { settings, name: name.replace(/\w+$/, randomHex(3)) };
    const group = { name: this.group.name, description: groupDescription, vpc, ports, ipv4: !ipv6Only, ipv6: ipv6Only };
    return { ...options, group: { ...group, advice: w.noGroup } };
  }
}

/** Saves an order as a launch template. */
export async function saveTemplate(region: string, name: string, o: Order): Promise<void> {
  const { MinCount: _, MaxCount: __, SubnetId, SecurityGroupId, ...rest } = paramsOf(o);
  const network = SubnetId === undefined ? { SecurityGroupId }
    : { "NetworkInterface.1.DeviceIndex": 0, "NetworkInterface.1.SubnetId": SubnetId, "NetworkInterface.1.SecurityGroupId": SecurityGroupId };
  const data = Object.entries({ ...rest, ...network }).map(([key, value]) => [`LaunchTemplateData.${key}`, value]);
  await ec2(region, "CreateLaunchTemplate", { LaunchTemplateName: name, ...Object.fromEntries(data) });
}

/** Says who can connect to the instances of a launch. */
export function whoReaches(d: Draft, offer: Offer, o: Order): string {
  if (o.lan === null) return whoGroupsAdmit(d, offer, o);
  return o.lan.only ? lanWords.launch.open(o.lan.name) : `${whoGroupsAdmit(d, offer, o)} ${lanWords.launch.open(o.lan.name)}`;
}

function whoGroupsAdmit(d: Draft, offer: Offer, o: Order): string {
  const subnet = subnetOf(d, offer), usesDefault = o.newGroup === null && o.groups.length === 0;
  const groups = offer.groups.filter((g) => (usesDefault ? g.vpc === subnet?.vpc && g.name === "default" : o.groups.includes(g.id)));
  const bySource = new Map<string, Set<string>>();
  for (const r of [...(o.newGroup?.ports ?? []).map((p) => ({ ...p, source: anywhere })), ...groups.flatMap((g) => g.inbound)]) {
    const group = offer.groups.find((g) => g.id === r.source);
    const who = r.source === anywhere ? w.reach.anyone : group === undefined ? r.source : w.reach.members(group.name);
    const what = r.protocol === "-1" ? w.reach.allPorts : ["tcp", "udp"].includes(r.protocol) ? w.reach.port(portSpec(r)) : r.protocol.toUpperCase();
    bySource.set(who, (bySource.get(who) ?? new Set<string>()).add(what));
  }
  if (bySource.size === 0) return w.reach.nobody;
  const allows = w.reach.allows([...bySource].map(([who, ports]) => w.reach.rule(who, [...ports])));
  return subnet?.publicAddresses === false && !subnet.ipv6Only ? `${allows} ${w.reach.noPublicAddress}` : allows;
}
