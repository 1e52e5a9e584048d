/** The editors of security groups and network ACLs. They mark rules that have no effect. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { ec2, filtered, type Node, type Params } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { membersOf, sharedWarning } from "../data/groups.ts";
import { sortedBy } from "../data/sorting.ts";
import { isDualStack } from "../data/ipv6.ts";
import { covers, ipv6Only, overlap, type Rule } from "../data/rules.ts";
import { permission } from "../data/security-groups.ts";
import { confirm } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Mark, Named } from "../parts/mark.tsx";
import { Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { RuleEditor, type NewRule } from "../parts/rule-editor.tsx";
import { ipv6Words } from "../words/ipv6.ts";
import { plural } from "../words.ts";
import { pageWords } from "../words/pages.ts";

const w = pageWords.rules;

/** A rule as it is shown, and its effect given the other rules. */
interface Line extends Rule { readonly title: string; readonly what: string; readonly note: string; readonly mark: string; readonly idle: boolean; readonly allows: boolean; readonly remove?: () => Promise<unknown> }

const number = (text: string): number => (text === "" ? -1 : Number(text));
const names: Record<string, string> = { "6": "tcp", "17": "udp", "1": "icmp", "58": "icmpv6" };

const rangeText = (peer: string): string => (peer === "0.0.0.0/0" ? w.anyone : peer === "::/0" ? ipv6Words.anyone : peer);

function portsOf(r: Rule): string {
  if (r.protocol === "-1") return w.any;
  if (r.protocol.startsWith("icmp")) return pageWords.reach.ping;
  return r.from === -1 ? r.protocol : pageWords.reach.port(r.protocol, String(r.from), String(r.to));
}

interface SideProps {
  readonly lines: readonly Line[];
  readonly egress: boolean;
  readonly acl: boolean;
  readonly remove: (l: Line) => void;
  readonly add: (rule: NewRule) => Promise<unknown>;
  readonly shared?: () => string;
}

/** The inbound or the outbound rules, with the fields that add one. */
function Side({ lines: all, egress, acl, remove, ...editor }: SideProps): VNode {
  const lines = all.filter((l) => l.egress === egress);
  return (
    <Part title={egress ? w.out : w.in}>
      {lines.length === 0 ? <p class="quiet">{w.nobody}</p> : (
        <ul class="reach">{lines.map((l) => <li key={l.id}><Mark is={l.allows ? "running" : "no"} /><div><p>{acl && <span class="faint">{l.id} </span>}<b>{l.title}</b> {l.what}</p>{l.note !== "" && <p class="quiet">{l.note}</p>}{l.mark !== "" && <p class={l.idle ? "why marked" : "why"}>{l.mark}</p>}</div>{l.remove !== undefined && <button class="btn plain small" onClick={() => remove(l)}>{w.remove}</button>}</li>)}</ul>
      )}
      {acl && <p class="quiet">{w.rest}</p>}
      <RuleEditor of={acl ? "acl" : "group"} egress={egress} {...editor} />
    </Part>
  );
}

/** Finds the region of a resource by querying all regions. */
async function find(regions: readonly string[], ask: (region: string) => Promise<Node | undefined>): Promise<{ region: string; node: Node } | null> {
  const all = await Promise.all(regions.map(async (region) => ({ region, node: await ask(region).catch(() => undefined) })));
  const found = all.find((x) => x.node !== undefined);
  return found?.node === undefined ? null : { region: found.region, node: found.node };
}

interface Editor {
  readonly error: unknown;
  readonly change: (f: () => Promise<unknown>) => Promise<void>;
  readonly remove: (l: Line, warning?: string) => void;
}

/** The state that both editors share. It loads the rules, and reloads them after each change. */
function useEditor(look: (regions: readonly string[]) => Promise<void>): Editor {
  const c = useCloud();
  const regions = c.regions;
  const [changes, count] = useState(0);
  const [, error, read] = useWork();
  useEffect(() => read(() => look(regions)), [regions.join(" "), c.rest, changes]);
  const change = async (f: () => Promise<unknown>): Promise<void> => {
    await f();
    count((n) => n + 1);
  };
  return {
    error,
    change,
    remove: (l, warning = "") => confirm({ action: w.removeRule, text: `${w.goes(`${l.title} ${l.what}`)} ${warning}`, run: () => change(async () => l.remove?.()) }),
  };
}

export function Group({ id }: { id: string }): VNode {
  const [group, setGroup] = useState<{ readonly region: string; readonly name: string; readonly what: string; readonly lines: readonly Line[] } | null | undefined>(undefined);
  const { error, change, remove } = useEditor(async (regions) => {
    const g = await find(regions, async (r) => (await ec2(r, "DescribeSecurityGroups", filtered({ "group-id": id }))).list("securityGroupInfo")[0]);
    if (g === null) return setGroup(null);
    const [all, groups] = await Promise.all([ec2(g.region, "DescribeSecurityGroupRules", filtered({ "group-id": id })), ec2(g.region, "DescribeSecurityGroups")]);
    const called = new Map(groups.list("securityGroupInfo").map((x) => [x.text("groupId"), x.text("groupName")]));
    const rules = all.list("securityGroupRuleSet").map((r) => ({
      id: r.text("securityGroupRuleId"), egress: r.text("isEgress") === "true", protocol: r.text("ipProtocol"), from: number(r.text("fromPort")), to: number(r.text("toPort")), note: r.text("description"),
      peer: r.text("cidrIpv4") || r.text("cidrIpv6") || r.text("prefixListId") || r.text("referencedGroupInfo", "groupId"),
    }));
    const dualStack = await isDualStack(g.region, g.node.text("vpcId"));
    const who = (peer: string): string => (called.has(peer) ? pageWords.reach.members(called.get(peer) ?? peer) : rangeText(peer));
    setGroup({ region: g.region, name: g.node.text("groupName"), what: g.node.text("groupDescription"), lines: rules.map((r): Line => {
      const by = rules.find((o) => o !== r && covers(o, r, dualStack) && (!covers(r, o, dualStack) || o.id < r.id)); // of two identical rules, only one is marked
      return { ...r, title: who(r.peer), what: portsOf(r), allows: true, idle: true, mark: !dualStack && ipv6Only(r) ? w.ipv6 : by === undefined ? "" : w.covered(`${who(by.peer)} ${portsOf(by)}`), remove: () => ec2(g.region, r.egress ? "RevokeSecurityGroupEgress" : "RevokeSecurityGroupIngress", { GroupId: id, SecurityGroupRuleId: [r.id] }) };
    }) });
  });
  if (group === null) return <p>{w.missing(id)}</p>;
  if (group === undefined) return <ErrorMessage of={error} />;
  const members = sortedBy(membersOf(id), (i) => i.name);
  const warning = members.length === 1 ? "" : sharedWarning(id);
  const add = (egress: boolean) => (rule: NewRule): Promise<void> => change(() => {
    const action = egress ? "AuthorizeSecurityGroupEgress" : "AuthorizeSecurityGroupIngress";
    return ec2(group.region, action, { GroupId: id, ...permission(rule.protocol, rule.ports, rule.peer, rule.note || undefined) });
  });
  const side = (egress: boolean): VNode =>
    <Side acl={false} egress={egress} lines={group.lines} remove={(l) => remove(l, warning)} add={add(egress)} shared={() => warning} />;
  return (
    <>
      <Head title={group.name}><span class="quiet">{group.what}</span><span class="id">{id}</span></Head>
      <ErrorMessage of={error} />
      <div class="halves">{side(false)}{side(true)}</div>
      <Part title={w.members}><p class="names">{members.slice(0, 100).map((i) => <Named i={i} />)}{members.length > 100 && <a href={`/instances?find=${id}`}>{plural(members.length, "instance")}</a>}</p></Part>
    </>
  );
}

function entryOf({ number: RuleNumber, allows, protocol, ports: [from, to], peer }: NewRule): Params {
  return {
    RuleNumber,
    RuleAction: allows ? "allow" : "deny",
    Protocol: Object.keys(names).find((code) => names[code] === protocol) ?? protocol,
    [peer.includes(":") ? "Ipv6CidrBlock" : "CidrBlock"]: peer,
    ...(protocol.startsWith("icmp") ? { "Icmp.Type": from, "Icmp.Code": to } : { "PortRange.From": from, "PortRange.To": to }),
  };
}

export function Acl({ id }: { id: string }): VNode {
  const [acl, setAcl] = useState<{ readonly region: string; readonly name: string; readonly lines: readonly Line[] } | null | undefined>(undefined);
  const { error, change, remove } = useEditor(async (regions) => {
    const a = await find(regions, async (r) => (await ec2(r, "DescribeNetworkAcls", filtered({ "network-acl-id": id }))).list("networkAclSet")[0]);
    if (a === null) return setAcl(null);
    const entries = a.node.list("entrySet").map((e) => ({
      id: e.text("ruleNumber"), egress: e.text("egress") === "true", protocol: names[e.text("protocol")] ?? e.text("protocol"), peer: e.text("cidrBlock") || e.text("ipv6CidrBlock"), allows: e.text("ruleAction") === "allow",
      from: number(e.text("portRange", "from") || e.text("icmpTypeCode", "type")), to: number(e.text("portRange", "to") || e.text("icmpTypeCode", "code")), note: "",
    })).filter((e) => Number(e.id) < 32767).sort((x, y) => Number(x.id) - Number(y.id));
    const dualStack = await isDualStack(a.region, a.node.text("vpcId")), unused = (e: Rule): boolean => !dualStack && ipv6Only(e);
    setAcl({ region: a.region, name: a.node.tags()["Name"] ?? (a.node.text("default") === "true" ? pageWords.network.usual : id), lines: entries.map((e, n): Line => {
      const before = entries.slice(0, n).filter((o) => !unused(o));
      const whole = before.find((o) => covers(o, e)), part = before.find((o) => o.allows !== e.allows && overlap(o, e));
      return { ...e, title: rangeText(e.peer), what: portsOf(e), idle: unused(e) || whole !== undefined, mark: unused(e) ? w.ipv6 : whole !== undefined ? w.shadowed(whole.id) : part !== undefined ? w.partly(part.id) : "", remove: () => ec2(a.region, "DeleteNetworkAclEntry", { NetworkAclId: id, RuleNumber: e.id, Egress: e.egress }) };
    }) });
  });
  if (acl === null) return <p>{w.missing(id)}</p>;
  if (acl === undefined) return <ErrorMessage of={error} />;
  const add = (egress: boolean) => (rule: NewRule): Promise<void> =>
    change(() => ec2(acl.region, "CreateNetworkAclEntry", { NetworkAclId: id, Egress: egress, ...entryOf(rule) }));
  const side = (egress: boolean): VNode => <Side acl egress={egress} lines={acl.lines} remove={remove} add={add(egress)} />;
  return (
    <>
      <Head title={acl.name}><span class="id">{id}</span></Head>
      <ErrorMessage of={error} />
      <div class="halves">{side(false)}{side(true)}</div>
    </>
  );
}
