/** The user's own account: its audit log, password and MFA, limits, and sessions. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { unlimited } from "../data/accounts.ts";
import { json } from "../data/api.ts";
import { lookupEvents, type Details, type Event } from "../data/audit.ts";
import { cloud, useCloud } from "../data/cloud.ts";
import type { ListedSession, Quota } from "../data/types.gen.ts";
import { Head } from "../parts/head.tsx";
import { List, type Row } from "../parts/list.tsx";
import { Condition, Mark } from "../parts/mark.tsx";
import { Meter, ErrorMessage, useWork } from "../parts/parts.tsx";
import { setQuery, useRoute } from "../parts/route.ts";
import { DraftInput } from "../parts/draft.tsx";
import { useSorted } from "../parts/sorted.tsx";
import { count, dateTime, moment, since } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { Security } from "./credentials.tsx";

const w = pageWords.account;

export const OwnSecurity = (): VNode => <><Head /><Security user={cloud.session?.user ?? ""} /></>;

/** Returns the names of an event's resources. Instances come first, because a launch is about them and not about its image. */
function resourcesOf(e: Event): string[] {
  const names = (e.Resources ?? []).map((r) => r.ResourceName ?? "").filter((name) => name !== "");
  const isInstance = (name: string): boolean => name.startsWith("i-");
  return [...names.filter(isInstance), ...names.filter((name) => !isInstance(name))];
}

/** The audit log of all regions, newest first. */
export function EventHistory(): VNode {
  const c = useCloud();
  const find = useRoute().searchParams.get("find") ?? "";
  const [events, set] = useState<readonly Event[] | null>(null);
  const [more, setMore] = useState<Readonly<Record<string, string>>>({});
  const [busy, error, run] = useWork();
  const regions = c.regions;
  const look = (tokens: Readonly<Record<string, string>> | null): void => run(async () => {
    const by = /^[A-Z][A-Za-z]+$/.test(find) ? "EventName" : /^[a-z]+-[0-9a-f]{8,}$/.test(find) ? "ResourceName" : "Username";
    const asked = tokens === null ? regions : regions.filter((r) => tokens[r] !== undefined);
    const LookupAttributes = find === "" ? undefined : [{ AttributeKey: by, AttributeValue: find }];
    const got = await Promise.all(asked.map(async (region) => ({ region, ...(await lookupEvents(region, { LookupAttributes, NextToken: tokens?.[region] })) })));
    const all = new Map([...(tokens === null ? [] : (events ?? [])), ...got.flatMap((g) => g.Events)].map((e) => [e.EventId, e]));
    set([...all.values()].sort((a, b) => b.EventTime - a.EventTime));
    setMore(Object.fromEntries(got.flatMap((g) => (g.NextToken === undefined ? [] : [[g.region, g.NextToken]]))));
  });
  const [headings, sorted] = useSorted("events", events ?? [], [
    [w.when, (e) => -e.EventTime], [w.what, (e) => e.EventName], [w.who, (e) => e.Username, "p2"],
    [w.with, (e) => resourcesOf(e)[0], "p2"], [w.from, (e) => (JSON.parse(e.CloudTrailEvent) as Details).sourceIPAddress, "p3"],
  ]);
  useEffect(() => look(null), [regions.join(" "), find]);
  return (
    <>
      <Head />
      <div class="row wrap"><DraftInput class="input narrow" value={find} placeholder={w.find} aria-label={w.find} commit={(typed) => setQuery("find", typed.trim())} /><button class="btn" disabled={busy} onClick={() => look(null)}>{w.again}</button></div>
      <ErrorMessage of={error} />
      {events !== null && (events.length === 0 ? <p class="quiet">{w.noEvents}</p> : (
        <table class="table">
          <thead><tr>{headings}</tr></thead>
          <tbody>{sorted.map((e) => {
            const details = JSON.parse(e.CloudTrailEvent) as Details, at = new Date(e.EventTime * 1000);
            const resources = resourcesOf(e);
            return (
              <tr key={e.EventId}>
                <td><time title={moment(at)}>{w.ago(since(at))}</time></td>
                <td class="tall"><span class="row"><Mark is={details.errorCode === undefined ? "done" : "no"} />{details.errorCode !== undefined && <span class="said">{w.refused}</span>}{e.EventName}</span>{details.errorCode !== undefined && <p class="why">{details.errorMessage ?? details.errorCode}</p>}<span class="sub">{e.Username} {resources[0]}</span></td>
                <td class="p2"><span class="name">{e.Username}</span></td>
                <td class="p2">{resources.slice(0, 1).map((t) => (t.startsWith("i-") && cloud.instances.has(t) ? <a class="link" href={`/instances/${t}`}>{cloud.instances.get(t)?.name || t}</a> : <span class="id name" title={t}>{t}</span>))}{resources.length > 1 && <span class="faint"> +{count(resources.length - 1)}</span>}</td>
                <td class="p3 quiet">{details.sourceIPAddress}</td>
              </tr>
            );
          })}</tbody>
        </table>
      ))}
      {Object.keys(more).length > 0 && <div><button class="btn" disabled={busy} onClick={() => look(more)}>{w.older}</button></div>}
    </>
  );
}

const share = (q: Quota): number => (q.used ?? 0) / q.limit;
const totals: Record<string, string> = { "memory-gib": "GiB of memory", "volume-gib": "GiB of all volumes", "snapshot-gib": "GiB of snapshots" };
const called = (name: string): string => totals[name] ?? name.replace(/-/g, " ").replace(/\b(vpc|vpn|cidr|acl|ip|nat|gib|vcpu)(s?)\b/gi, (_, w: string, s: string) => ({ gib: "GiB of", vcpu: "vCPU" }[w] ?? w.toUpperCase()) + s).replace(/^[a-z](?!CPU)/, (c) => c.toUpperCase());

export const Quotas = (): VNode => (
  <>
    <List main title={w.quotas} none="" columns={[["Name"], [w.used, "num"], [w.share, "p2"], [w.limit, "num"]]} load={async (r) => (await json<Quota[]>(`quotas/${r}`)).filter((q) => q.limit < unlimited || (q.used ?? 0) > 0).sort((a, b) => share(b) - share(a)).map((q): Row => ({
      id: q.name, actions: [], cells: [<span class="long">{called(q.name)}</span>, q.used === undefined ? "" : count(q.used), q.used !== undefined && q.limit < unlimited && q.limit > 0 ? <data class="amount one" value={share(q)}><Meter share={share(q)} /></data> : "", q.limit >= unlimited ? <data class="faint" value={q.limit}>{w.none}</data> : count(q.limit)],
    }))} />
    <p class="quiet">{w.highest} {w.ask}</p>
  </>
);

/** Converts a User-Agent string to the browser's common name. */
const browser = (agent: string): string => agent.match(/(Firefox|Edg|OPR|Chrome|Safari)\//)?.[1]?.replace("Edg", "Edge").replace("OPR", "Opera") ?? agent.slice(0, 40);
const system = (agent: string): string => agent.match(/Android|iPhone|iPad|Windows|Mac OS X|Linux/)?.[0] ?? "";

export const Sessions = (): VNode => (
  <List main global title={w.sessions} none={w.noSessions} columns={[[w.browser], [w.from, "p2"], [w.since], [w.until, "p2"]]} load={async () => (await json<ListedSession[]>("sessions")).map((s): Row => ({
    id: s.id, cells: [<>{s.here ? <Condition is="running">{w.here}</Condition> : [browser(s.agent), system(s.agent)].filter((t) => t !== "").join(", ")}</>, s.from, <time dateTime={s.issued} title={moment(new Date(s.issued))}>{w.ago(since(new Date(s.issued)))}</time>, <data value={Date.parse(s.ends)}>{dateTime(new Date(s.ends))}</data>],
    actions: s.here ? [] : [{ name: w.end, sure: w.ends(s.from), run: () => json(`sessions/${s.id}`, "DELETE") }],
  }))} />
);
