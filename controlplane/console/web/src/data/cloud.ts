/** The pages' view of the cloud, which the stream of changes keeps up to date. */
import { useEffect, useReducer } from "preact/hooks";
import { ec2, filtered, json, requests, sleep, type Node } from "./api.ts";
import { changeSignal } from "./hooks.ts";
import { conditionOf, reasonOf, stateOf, type Condition, type State, type Trouble } from "./instance-state.ts";
import { listTroubles } from "./status-checks.ts";
import type { Fleet, Host, News, Session } from "./types.gen.ts";
import { hasWords, natural } from "../words.ts";

export type { State };

export interface Instance {
  readonly id: string;
  readonly name: string;
  readonly state: State;
  /** The code and the message of the state reason. */
  readonly reasonCode: string;
  readonly why: string;
  readonly address: string;
  /** The first IPv6 address of the primary interface, or empty. */
  readonly ipv6: string;
  readonly publicAddress: string;
  readonly region: string;
  readonly zone: string;
  /** The ID of its Dedicated Host, or empty. */
  readonly dedicatedHost: string;
  readonly type: string;
  readonly image: string;
  readonly key: string;
  readonly windows: boolean;
  readonly vpc: string;
  readonly subnet: string;
  /** The ARN of the LAN that the instance is on, or empty. */
  readonly outpost: string;
  /** Its only interface is on that LAN. */
  readonly lanOnly: boolean;
  readonly groups: readonly string[];
  readonly volumes: readonly { readonly id: string; readonly device: string; readonly goes: boolean }[];
  readonly since: Date;
  readonly tags: Readonly<Record<string, string>>;
}

function instanceOf(n: Node, region: string): Instance {
  const tags = n.tags();
  const id = n.text("instanceId");
  return {
    id, region, tags,
    name: tags["Name"] ?? "",
    state: stateOf(n.text("instanceState", "name"), n.text("stateReason", "code")),
    reasonCode: n.text("stateReason", "code"),
    why: reasonOf(n.text("stateReason", "message")),
    address: n.text("privateIpAddress"),
    ipv6: n.text("ipv6Address"),
    publicAddress: n.text("ipAddress"),
    zone: n.text("placement", "availabilityZone"),
    dedicatedHost: n.text("placement", "hostId"),
    type: n.text("instanceType"),
    image: n.text("imageId"),
    key: n.text("keyName"),
    windows: n.text("platform") === "windows",
    vpc: n.text("vpcId"),
    subnet: n.text("subnetId"),
    outpost: n.text("outpostArn"),
    lanOnly: n.text("outpostArn") !== "" && n.list("networkInterfaceSet").length === 1,
    groups: n.list("groupSet").map((g) => g.text("groupId")),
    volumes: n.list("blockDeviceMapping").map((v) => ({ id: v.text("ebs", "volumeId"), device: v.text("deviceName"), goes: v.text("ebs", "deleteOnTermination") === "true" })),
    since: n.time("launchTime") ?? new Date(0),
  };
}

/** The first answer is short, so that a page has its rows soon. */
const firstPage = 50;
const nextPages = 1000;

const noFleet: Required<Fleet> = { Tag: "", Accounts: {}, Instances: [] };

const [announce, useChanges] = changeSignal();

export class Cloud {
  session: Session | null = null;
  instances = new Map<string, Instance>();
  /** The failed status checks by instance. It is empty for a user who may not read them. */
  troubles = new Map<string, Trouble>();
  /** A leader of an older release omits the newer members of a host. */
  hosts: readonly Host[] = [];
  hostsByID = new Map<string, Host>();
  hostsKnown = false;
  hostOf = new Map<string, string>(); // by instance; only the operator sees it
  /** The instances of all accounts. It is empty for anyone but the operator. Its tag is empty until the first answer. */
  fleet = noFleet;
  /** Why the last listing of hosts and of the fleet failed. */
  operatorFailure: unknown = null;
  loaded = false;
  /** Why the last listing of instances failed. While it is not null, `instances` is incomplete or out of date. */
  failure: unknown = null;
  live = false;
  heard = new Date();
  changed = new Set<string>(); // instances that changed while the page was open
  rest = 0; // counts the changes of other resources
  refreshed = 0; // counts the changes that this page made
  private operatorLast = Promise.resolve();
  private operatorNext: Promise<void> | null = null;
  private checksPlanned = false;
  private stream: EventSource | null = null;

  get regions(): readonly string[] {
    return this.session?.regions ?? [];
  }

  /** The region in which global services are called. */
  get firstRegion(): string {
    return this.regions[0] ?? "";
  }

  /** Lists something in each region, and joins the lists. */
  async inAllRegions<T>(list: (region: string) => Promise<readonly T[]>): Promise<T[]> {
    return (await Promise.all(this.regions.map((region) => list(region)))).flat();
  }

  /** Makes the page load its lists again, after a change that the stream may not announce. */
  refresh(): void {
    this.rest++;
    this.refreshed++;
    announce();
  }

  /** Lists the instances when `ready` has ended. */
  async begin(session: Session, ready?: Promise<void>): Promise<void> {
    this.session = session;
    this.follow();
    announce();
    await ready;
    await this.all();
  }

  end(): void {
    this.leave();
    requests.clear();
    this.session = null;
    this.instances = new Map();
    this.troubles = new Map();
    this.hosts = [];
    this.hostsByID = new Map();
    this.hostsKnown = false;
    this.fleet = noFleet;
    this.hostOf = new Map();
    this.operatorFailure = null;
    this.loaded = false;
    this.failure = null;
    announce();
  }

  /** Lists all instances again. The pages show a failure in place of the list. */
  async all(): Promise<void> {
    await this.list().catch((e: unknown) => this.fail(e));
  }

  private fail(e: unknown): void {
    if (this.session === null) return;
    this.failure = e;
    announce();
  }

  /** Lists the instances of all regions. It lists the hosts after the first instances are shown. */
  private async list(): Promise<void> {
    let hosts: Promise<void> | undefined;
    const found = new Map<string, Instance>();
    await Promise.all(this.regions.map(async (region) => {
      let token = "";
      do {
        const params = { MaxResults: token === "" ? firstPage : nextPages, NextToken: token || undefined };
        const page = await requests.shared("listing of instances", () => ec2(region, "DescribeInstances", params));
        for (const r of page.list("reservationSet")) for (const i of r.list("instancesSet")) found.set(i.text("instanceId"), instanceOf(i, region));
        token = page.text("nextToken");
        if (!this.loaded) {
          this.instances = new Map(found);
          announce();
        }
        hosts ??= this.operator();
      } while (token !== "");
    }));
    this.instances = found;
    this.loaded = true;
    this.failure = null;
    announce();
    this.planChecks(0);
    await hosts;
  }

  /** Reads the status checks after a delay, unless that is planned already. A failure keeps the last result. */
  private planChecks(delay: number): void {
    if (this.checksPlanned) return;
    this.checksPlanned = true;
    const volumesOf = (id: string): string[] => this.instances.get(id)?.volumes.map((v) => v.id) ?? [];
    void sleep(delay).then(async () => {
      this.checksPlanned = false;
      const found = await this.inAllRegions((region) => listTroubles(region, volumesOf));
      if (found.length + this.troubles.size === 0) return;
      this.troubles = new Map(found);
      announce();
    }).catch(() => {});
  }

  /** Lists the hosts and the fleet again. Calls during a listing share the next one. A failure goes to `operatorFailure`. */
  operator(): Promise<void> {
    return this.operatorNext ??= this.operatorLast = this.operatorLast.then(async () => {
      this.operatorNext = null;
      await this.listForOperator().catch((e: unknown) => {
        this.operatorFailure = e;
        announce();
      });
    });
  }

  private async listForOperator(): Promise<void> {
    const session = this.session;
    if (session?.operator !== true) return;
    let failure: unknown = null; // the hosts are shown without the fleet too, because an older leader does not have it
    const [hosts, fleet] = await Promise.all([
      json<Host[]>("operator/hosts"),
      json<Fleet>(`operator/fleet?tag=${this.fleet.Tag}`).catch((e: unknown) => ((failure = e), this.fleet)),
    ]);
    hosts.sort((a, b) => natural(a.Name, b.Name));
    const same = fleet.Tag === this.fleet.Tag && JSON.stringify(hosts) === JSON.stringify(this.hosts) && this.operatorFailure === failure;
    if (same || this.session !== session) return;
    if (fleet.Instances !== undefined) { // the server omits them if the tag is current
      this.fleet = { ...noFleet, ...fleet };
      this.hostOf = new Map(fleet.Instances.map((i) => [i.ID, i.Host]));
    }
    this.hosts = hosts;
    this.hostsByID = new Map(hosts.map((h) => [h.ID, h]));
    this.hostsKnown = true;
    this.operatorFailure = failure;
    announce();
  }

  /** Waits for the first listing of the hosts and the fleet. A form can be opened before it has ended. */
  async knownHosts(): Promise<readonly Host[]> {
    if (!this.hostsKnown) await this.operator();
    if (!this.hostsKnown && this.operatorFailure !== null) throw this.operatorFailure;
    return this.hosts;
  }

  /** Waits until all instances are known. */
  async whole(): Promise<void> {
    while (!this.loaded && this.session !== null) {
      if (this.failure !== null) throw this.failure;
      await sleep(50);
    }
  }

  /** Reloads some instances. The response omits instances that no longer exist. */
  async some(ids: readonly string[]): Promise<void> {
    const found = await this.inAllRegions(async (region) => {
      const page = await ec2(region, "DescribeInstances", filtered({ "instance-id": ids }));
      return page.list("reservationSet").flatMap((r) => r.list("instancesSet").map((i) => instanceOf(i, region)));
    });
    const next = new Map(this.instances);
    for (const id of ids) next.delete(id);
    for (const i of found) next.set(i.id, i);
    this.instances = next;
    this.changed = new Set(ids);
    announce();
  }

  /**
   * Closes the stream while the page is hidden. A browser opens at most six connections to a server. Without TLS, each stream
   * uses one connection, including the stream of a page in the back/forward cache.
   */
  leave(): void {
    this.stream?.close();
    this.stream = null;
  }

  /** Resumes when the page is visible again. */
  back(): void {
    if (this.session !== null && this.stream === null) this.follow(true);
  }

  private follow(before = false): void {
    this.stream?.close();
    const stream = new EventSource("/console/live");
    stream.onopen = () => {
      this.live = true;
      this.heard = new Date();
      if (before) void this.all(); // changes were missed while the stream was closed
      before = true;
      announce();
    };
    stream.onerror = () => {
      this.live = false;
      announce();
      if (stream.readyState === EventSource.CLOSED) setTimeout(() => this.session !== null && this.stream === stream && this.follow(), before ? 2000 : 30_000); // a stream that never opened was usually refused
    };
    stream.onmessage = (event: MessageEvent<string>) => {
      const news = JSON.parse(event.data) as News;
      this.heard = new Date();
      if (news.rest === true) this.rest++;
      this.planChecks(2000);
      const again = news.many === true || news.instances !== undefined && this.failure !== null;
      const ask = again ? this.all() : news.instances !== undefined ? this.some(news.instances).catch((e: unknown) => this.fail(e)) : Promise.resolve();
      void ask.then(() => (news.rest === true ? this.operator() : undefined)).catch(() => {}).then(announce);
    };
    this.stream = stream;
  }
}

export const cloud = new Cloud();

const unseen = 5000; // a brief switch to another tab does not close the stream
let leaving: ReturnType<typeof setTimeout> | undefined;
document.addEventListener("visibilitychange", () => {
  clearTimeout(leaving);
  if (document.visibilityState === "hidden") leaving = setTimeout(() => cloud.leave(), unseen);
  else cloud.back();
});
addEventListener("pagehide", () => cloud.leave());
addEventListener("pageshow", () => cloud.back());

/** Draws a component again after each change. */
export function useCloud(): Cloud {
  const [, again] = useReducer((n: number, _: void) => n + 1, 0);
  useChanges();
  useEffect(() => { // keeps the displayed ages current
    const timer = setInterval(() => again(), 20_000);
    return () => clearInterval(timer);
  }, []);
  return cloud;
}

export const hostName = (id: string): string => cloud.hostsByID.get(id)?.Name ?? "";

export const condition = (i: Instance): Condition => conditionOf(i, cloud.troubles.get(i.id));

/** The text in which filters and search look for an instance. */
export const searchTextOf = (i: Instance): string => [
  hostName(cloud.hostOf.get(i.id) ?? ""), i.name, i.id, i.address, i.ipv6, i.publicAddress, condition(i).label, i.zone, i.type, i.image, i.vpc, i.subnet,
  ...i.groups, ...Object.entries(i.tags).map((tag) => tag.join("=")),
].join(" ");

/** Returns the instances that have every word somewhere. */
export function matching(list: readonly Instance[], text: string): readonly Instance[] {
  const has = hasWords(text);
  return text.trim() === "" ? list : list.filter((i) => has(searchTextOf(i)));
}

const order: readonly State[] = ["failed", "pending", "moving", "stopping", "running", "stopped", "terminated"];
const need = (i: Instance): number => order.indexOf(condition(i).shape);

/** Orders the instances that need attention first. */
export const byNeed = (a: Instance, b: Instance): number => need(a) - need(b) || natural(a.name || a.id, b.name || b.id);
