/** Access to an instance: its security group rules as sentences, controls that open and close ports, and a packet test. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { ec2, filtered, type Node } from "../data/api.ts";
import { useCloud, type Instance } from "../data/cloud.ts";
import { groupToOpen, sharedWarning } from "../data/groups.ts";
import { useLoaded } from "../data/hooks.ts";
import { isImported } from "../data/keypairs.ts";
import { ipv6Only } from "../data/rules.ts";
import { permission } from "../data/security-groups.ts";
import { quoted, sh } from "../data/shell.ts";
import { changeGroupsForm } from "../forms/security-groups.ts";
import { confirm, openForm } from "../parts/form.ts";
import { Mark } from "../parts/mark.tsx";
import { Command, Part, ErrorMessage } from "../parts/parts.tsx";
import { RuleEditor, type NewRule } from "../parts/rule-editor.tsx";
import { ipv6Words } from "../words/ipv6.ts";
import { net } from "../words/network.ts";
import { pageWords } from "../words/pages.ts";
import { Packet } from "./packet.tsx";
import { WindowsLogin } from "./windows.tsx";

const w = pageWords.reach;

interface Rule { readonly id: string; readonly group: string; readonly who: string; readonly what: string; readonly ssh: boolean }

export async function rulesOf(i: Instance): Promise<readonly Rule[]> {
  const [groups, rules] = await Promise.all([
    ec2(i.region, "DescribeSecurityGroups", filtered({ "vpc-id": i.vpc })),
    ec2(i.region, "DescribeSecurityGroupRules", filtered({ "group-id": i.groups })),
  ]);
  const names = new Map(groups.list("securityGroupInfo").map((g) => [g.text("groupId"), g.text("groupName")]));
  const called = (id: string): string => names.get(id) ?? id;
  const admits = (r: Node): boolean => r.text("isEgress") !== "true" && (i.ipv6 !== "" || !ipv6Only({ peer: r.text("cidrIpv6"), protocol: r.text("ipProtocol") }));
  return rules.list("securityGroupRuleSet").filter(admits).map((r) => {
    const from = r.text("fromPort"), to = r.text("toPort"), protocol = r.text("ipProtocol");
    const cidr = r.text("cidrIpv4") || r.text("cidrIpv6");
    return {
      id: r.text("securityGroupRuleId"), group: r.text("groupId"),
      // A rule for the members of a group does not admit the user's own machine.
      ssh: r.text("referencedGroupInfo", "groupId") === "" && !cidr.includes(":") &&
        (protocol === "-1" || protocol === "tcp" && Number(from) <= 22 && Number(to) >= 22),
      who: cidr === "0.0.0.0/0" ? w.anyone : cidr === "::/0" ? ipv6Words.anyone
        : cidr || r.text("prefixListId") || w.members(called(r.text("referencedGroupInfo", "groupId"))),
      what: `${protocol === "-1" ? w.anyPort : protocol.startsWith("icmp") ? w.ping : w.port(protocol, from, to)}, ${w.by(called(r.text("groupId")))}`,
    };
  });
}

/** The command that logs in to an instance, with the login user from its own tag or else from its image. */
export function SSH({ i, closed }: { i: Instance; closed: boolean }): VNode | null {
  const load = (): Promise<string> =>
    ec2(i.region, "DescribeImages", { ImageId: [i.image] }).then((n) => n.list("imagesSet")[0]?.tags()["mica:login-user"] ?? "", () => "");
  const [ofImage] = useLoaded(load, [i.region, i.image]);
  const [imported] = useLoaded(() => isImported(i.region, i.key), [i.region, i.key]);
  if (ofImage === undefined || imported === undefined) return null;
  const user = [i.tags["mica:login-user"] ?? "", ofImage].find((name) => /^\w[\w.-]*$/.test(name)) ?? ""; // the text is pasted into a shell
  const login = `${user || "USER"}@${i.publicAddress}`, keyFile = `${i.key}.pem`;
  return (
    <>
      <Command text={imported ? sh`ssh ${login}` : sh`ssh -i ${keyFile} ${login}`} />
      {!imported && <p class="why">{w.sshKeyMode(quoted(keyFile))}</p>}
      {user === "" && <p class="why">{w.sshUser}</p>}
      {closed && <p class="error"><Mark is="warn" /><span>{w.sshClosed}</span></p>}
    </>
  );
}

/** Opens a TCP or UDP port or range. It asks first if the rule would also apply to other instances. */
function OpenPort({ i, opened }: { i: Instance; opened: () => void }): VNode {
  const group = groupToOpen(i);
  const add = async (rule: NewRule): Promise<void> => {
    await ec2(i.region, "AuthorizeSecurityGroupIngress", { GroupId: group, ...permission(rule.protocol, rule.ports, rule.peer) });
    opened();
  };
  return <RuleEditor of="instance" shared={() => sharedWarning(group, i)} add={add} />;
}

export function Reach({ i }: { i: Instance }): VNode {
  const c = useCloud();
  const [rules, setRules] = useState<readonly Rule[] | null>(null);
  const [changes, count] = useState(0);
  const [unread, setUnread] = useState<unknown>(null);
  const groups = i.groups.join(",");
  useEffect(() => {
    if (groups !== "") void rulesOf(i).then((got) => {
      setRules(got);
      setUnread(null);
    }, setUnread);
  }, [i.region, groups, i.ipv6, c.rest, changes]);
  const close = (r: Rule): void => confirm({
    action: pageWords.rules.removeRule, text: `${pageWords.rules.goes(`${r.who} ${r.what}`)} ${sharedWarning(r.group, i)}`,
    run: () => ec2(i.region, "RevokeSecurityGroupIngress", { GroupId: r.group, SecurityGroupRuleId: [r.id] }).then(() => count((k) => k + 1)),
  });
  const changeGroups = <button class="btn plain small push" onClick={() => openForm(changeGroupsForm(i))}>{net.group.change}…</button>;
  return (
    <Part title={w.title} more={i.groups.length > 0 && changeGroups}>
      {rules !== null && (rules.length === 0 ? <p class="quiet">{w.nobody}</p> : (
        <ul class="reach">{rules.map((r) => <li key={r.id}><Mark is="running" /><div><p><b>{r.who}</b></p><p class="why">{r.what}</p></div><button class="btn plain small" onClick={() => close(r)}>{w.close}</button></li>)}</ul>
      ))}
      <OpenPort i={i} opened={() => count((k) => k + 1)} />
      <ErrorMessage of={unread} />
      {i.windows && <WindowsLogin i={i} />}
      {!i.windows && i.key !== "" && i.publicAddress !== "" && <SSH i={i} closed={rules?.every((r) => !r.ssh) === true} />}
      <details><summary>{w.try}</summary><Packet to={i} changes={changes} /></details>
    </Part>
  );
}
