/** For the home page: problems that need attention, and recent activity. A listing that fails is also a warning. */
import type { VNode } from "preact";
import { cloudwatch, ec2, json, messageOf, target } from "../data/api.ts";
import { lookupEvents, type Details, type Event } from "../data/audit.ts";
import { cloud, useCloud } from "../data/cloud.ts";
import { useEverywhere } from "../data/everywhere.ts";
import type { AccountBudget, Host } from "../data/types.gen.ts";
import { When } from "../parts/cells.tsx";
import { Mark } from "../parts/mark.tsx";
import { Part } from "../parts/parts.tsx";
import { plural, words } from "../words.ts";
import { eventSentence } from "../words/events.ts";

const w = words.attention;
const day = 86_400_000;

interface Concern { readonly text: string; readonly why: string; readonly to?: string }

const sources: Readonly<Record<keyof typeof w.sources, (region: string) => Promise<Concern[]>>> = {
  alarms: async (r) => (await cloudwatch(r, "DescribeAlarms", { StateValue: "ALARM", MaxRecords: 20 })).list("MetricAlarms")
    .filter((a) => !a.text("AlarmName").startsWith("TargetTracking-")) // these fire in a group's ordinary work
    .map((a) => ({ text: w.alarm(a.text("AlarmName")), why: a.text("StateReason"), to: "/monitoring" })),
  certificates: async (r) => (await target<{ CertificateSummaryList: readonly { DomainName: string; CertificateArn: string; NotAfter: number; NotBefore: number; Type: string }[] }>(r, "acm", "CertificateManager.ListCertificates", {})).CertificateSummaryList
    // A requested certificate is renewed when a third of its life is left.
    .filter((c) => c.NotAfter * 1000 < Date.now() + (c.Type === "IMPORTED" ? 30 * day : (c.NotAfter - c.NotBefore) * 250))
    .map((c) => ({ text: w.certificate(c.DomainName, Math.floor((c.NotAfter * 1000 - Date.now()) / day)), why: c.Type === "IMPORTED" ? w.renew(c.CertificateArn) : w.notRenewed, to: "/certificates" })),
  snapshots: async (r) => {
    const fresh = (await ec2(r, "DescribeSnapshots", { Owner: ["self"] })).list("snapshotSet").filter((s) => s.text("status") === "completed" && Date.parse(s.text("startTime")) > Date.now() - 7 * day);
    const saved = new Set(fresh.map((s) => s.text("volumeId")));
    const bare = [...cloud.instances.values()].filter((i) => i.region === r && i.state !== "terminated" && i.tags["aws:autoscaling:groupName"] === undefined && i.volumes.some((v) => !saved.has(v.id)));
    return bare.length === 0 ? [] : [{ text: w.unsaved(bare.length, r), why: w.backUp([...new Set(bare.map((i) => i.name || i.id))], cloud.session?.operator === true), to: "/storage/instance-snapshots" }];
  },
  budgets: async (r) => {
    if (cloud.session?.operator !== true || r !== cloud.firstRegion) return [];
    const blocked = (await json<AccountBudget[]>("operator/budgets")).filter((b) => b.state === "blocked").map((b) => b.name || b.account);
    return blocked.length === 0 ? [] : [{ text: w.overBudget(blocked), why: w.blocked, to: "/costs/budgets" }];
  },
};

const concerns = (region: string): Promise<Concern[]>[] => (Object.keys(sources) as (keyof typeof sources)[]).map((name) =>
  sources[name](region).catch((e: unknown) => [{ text: w.unlisted(w.sources[name], region), why: messageOf(e) }]));

function storageConcerns(h: Host): Concern[] {
  const pools = h.Up ? h.Pools ?? [] : [];
  const full = (h.FullPools ?? []).map((name) => {
    const added = pools.find((p) => p.Name === name);
    return { text: added === undefined ? w.disk(h.Name) : w.poolFull(name, h.Name), why: w.free(Math.floor((added ?? h).FreeMiB / 1024)) };
  });
  const unavailable = pools.filter((p) => p.Problem !== "").map((p) => ({ text: w.poolUnavailable(p.Name, h.Name), why: p.Problem }));
  const drives = (h.Drives ?? []).filter((d) => d.Health === "failing" || d.Health === "warning")
    .map((d) => ({ text: w.drive(d.Device, h.Name, d.Health === "failing"), why: d.Detail }));
  return [...drives, ...unavailable, ...full].map((x) => ({ ...x, to: "/hosts" }));
}

export function Attention(): VNode | null {
  const all = [...useCloud().hosts.flatMap(storageConcerns), ...useEverywhere(concerns)];
  if (all.length === 0) return null;
  return <Part title={w.title}><ul class="events">{all.map((x) => <li class="event"><Mark is="warn" /><div><p>{x.to === undefined ? x.text : <a href={x.to}>{x.text}</a>}</p><p class="why">{x.why}</p></div></li>)}</ul></Part>;
}

/** Names what an event is about: the operator's target, else its instances, else its first resource. */
function objectOf(e: Event, details: Details): string {
  const nameOf = (id: string): string => cloud.instances.get(id)?.name || cloud.hosts.find((h) => h.ID === id)?.Name || cloud.fleet.Accounts[id] || id;
  const target = details.requestParameters?.id ?? details.requestParameters?.name;
  if (details.eventSource?.startsWith("mica.") === true && typeof target === "string") return nameOf(target);
  const all = (e.Resources ?? []).map((r) => r.ResourceName ?? ""), instances = all.filter((id) => id.startsWith("i-"));
  return instances.length > 1 ? plural(instances.length, "instance") : nameOf(instances[0] ?? all[0] ?? "");
}

function EventLine({ e }: { e: Event }): VNode {
  const details = JSON.parse(e.CloudTrailEvent) as Details, failed = details.errorCode !== undefined;
  return (
    <li class="event">
      <Mark is={failed ? "no" : "done"} />
      <div>
        <p title={e.EventName}>{eventSentence(e.Username ?? "", e.EventName, objectOf(e, details), failed)}</p>
        {failed && <p class="why">{details.errorMessage?.replace(/ Encoded authorization failure message: .*/s, "") ?? details.errorCode}</p>}
      </div>
      <span class="p2"><When at={new Date(e.EventTime * 1000)} /></span>
    </li>
  );
}

/** Viewing a running instance checks access to its serial console with this call. The audit log lists it, but it is not a change. */
const isPageView = (e: Event): boolean =>
  e.EventName === "SendSerialConsoleSSHPublicKey" && (JSON.parse(e.CloudTrailEvent) as Details).userAgent?.startsWith("mica-console") === true;

const latestIn = async (region: string): Promise<Event[]> => (await lookupEvents(region)).Events.filter((e) => !isPageView(e));

export function Latest(): VNode | null {
  const most = 6;
  const all = useEverywhere((r) => [latestIn(r)]);
  if (all.length === 0) return null;
  return (
    <Part title={w.latest} more={<a class="push" href="/account">{words.account.log}</a>}>
      <ul class="events">{all.toSorted((a, b) => b.EventTime - a.EventTime).slice(0, most).map((e) => <EventLine key={e.EventId} e={e} />)}</ul>
    </Part>
  );
}
