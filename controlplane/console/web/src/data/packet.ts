/** A packet's path, from EC2's reachability analysis. */
import { ec2, filtered, sleep, type Node } from "./api.ts";
import { type Instance } from "./cloud.ts";
import { randomHex } from "./encoding.ts";
import { groupToOpen } from "./groups.ts";
import { pageWords } from "../words/pages.ts";
import { permission } from "./security-groups.ts";

const w = pageWords.reach;

interface Hop { readonly what: string; readonly why: string }
export interface Way {
  readonly found: boolean;
  readonly hops: readonly Hop[];
  /** Why it does not arrive. */
  readonly stops: readonly string[];
  /** No rule of the destination's security groups allows the packet, and nothing else has blocked it so far. */
  readonly closed: boolean;
}

const ports = (n: Node): string => {
  const from = n.text("portRange", "from"), to = n.text("portRange", "to");
  return from === "" ? "" : from === to ? `, ${w.portLabel.toLowerCase()} ${from}` : `, ${w.portLabel.toLowerCase()} ${from} to ${to}`;
};

const address = (text: string): string => text.replace(/\/(32|128)$/, "");

function hopOf(h: Node, first: boolean, called: (id: string) => string): Hop {
  const id = h.text("component", "id"), name = h.text("component", "name") || called(id);
  const rule = h.at("securityGroupRule"), acl = h.at("aclRule"), route = h.at("routeTableRoute");
  const kind = id.split("-")[0];
  if (kind === "eni") {
    const who = called(h.text("attachedTo", "id") || id);
    return { what: first ? w.hops.leaves(who) : w.hops.comes(who), why: first ? w.hops.to(address(h.text("outboundHeader", "destinationAddressSet", "item"))) : who === id ? w.hops.interface : id };
  }
  if (kind === "sg") {
    const whom = rule.text("cidr") || called(rule.text("securityGroupId")) || rule.text("prefixListId");
    return { what: rule.text("direction") === "egress" ? w.hops.out(name) : w.hops.in(name), why: `${whom === "0.0.0.0/0" ? w.anyone.toLowerCase() : whom}${ports(rule)}` };
  }
  if (kind === "acl") return { what: w.hops.acl(called(h.text("subnet", "id"))), why: w.hops.rule(acl.text("ruleNumber"), acl.text("cidr")) };
  if (kind === "rtb") {
    const to = ["gatewayId", "natGatewayId", "vpcPeeringConnectionId", "transitGatewayId", "networkInterfaceId"]
      .map((t) => route.text(t)).find((t) => t !== "") ?? "";
    return { what: w.hops.routed(to === "local" ? w.hops.local : called(to)), why: route.text("destinationCidr") };
  }
  return { what: w.hops.through(name), why: kind === "nat" ? w.hops.nat : kind === "igw" ? w.internet : id };
}

/** A packet to test. `source` and `destination` are IDs, and `port` is empty for ICMP. */
interface Probe { readonly region: string; readonly source: string; readonly destination: string; readonly protocol: string; readonly port: string }

export async function tryPacket({ region, source, destination, protocol, port }: Probe, called: (id: string) => string): Promise<Way> {
  const path = (await ec2(region, "CreateNetworkInsightsPath", { Source: source, Destination: destination, Protocol: protocol, DestinationPort: port || undefined, ClientToken: randomHex(16) })).text("networkInsightsPath", "networkInsightsPathId");
  let analysis = "";
  try {
    let a = (await ec2(region, "StartNetworkInsightsAnalysis", { NetworkInsightsPathId: path, ClientToken: path })).at("networkInsightsAnalysis");
    analysis = a.text("networkInsightsAnalysisId");
    while (a.text("status") === "running") {
      await sleep(300);
      a = (await ec2(region, "DescribeNetworkInsightsAnalyses", { NetworkInsightsAnalysisId: [analysis] })).list("networkInsightsAnalysisSet")[0] ?? a;
    }
    const stops = a.list("explanationSet");
    return {
      found: a.text("networkPathFound") === "true",
      hops: a.list("forwardPathComponentSet").map((h, n) => hopOf(h, n === 0, called)),
      closed: stops.length > 0 && stops.every((x) => x.text("direction") === "ingress" && /^(ENI_SG_RULES_MISMATCH|SG_HAS_NO_RULES)$/.test(x.text("explanationCode"))),
      stops: stops.map((x) => {
        const code = x.text("explanationCode"), at = x.text("securityGroup", "name") || x.text("component", "name") || called(x.text("component", "id")) || x.list("securityGroupSet").map((g) => g.text("name") || g.text("id")).join(", ");
        return `${w.codes[code as keyof typeof w.codes] ?? code}${at === "" ? "" : ` (${at})`}`;
      }),
    };
  } finally {
    if (analysis !== "") await ec2(region, "DeleteNetworkInsightsAnalysis", { NetworkInsightsAnalysisId: analysis });
    await ec2(region, "DeleteNetworkInsightsPath", { NetworkInsightsPathId: path });
  }
}

/** The internet gateway of a VPC, which represents the internet. */
export async function gatewayOf(region: string, vpc: string): Promise<string> {
  const id = (await ec2(region, "DescribeInternetGateways", filtered({ "attachment.vpc-id": vpc }))).list("internetGatewaySet")[0]?.text("internetGatewayId") ?? "";
  if (id === "") throw new Error(w.noGateway);
  return id;
}

/** Allows inbound traffic from only one sender. */
export function letIn(to: Instance, from: Instance | null, protocol: string, port: string): Promise<Node> {
  const GroupId = groupToOpen(to), number = protocol === "icmp" ? -1 : Number(port);
  if (to.address !== "" && from?.address !== "") {
    const CidrIp = from === null ? "0.0.0.0/0" : `${from.address}/32`;
    return ec2(to.region, "AuthorizeSecurityGroupIngress", { GroupId, IpProtocol: protocol, FromPort: number, ToPort: number, CidrIp });
  }
  // One end is in an IPv6-only subnet.
  const rule = permission(protocol === "icmp" ? "icmpv6" : protocol, [number, number], from === null ? "::/0" : `${from.ipv6}/128`);
  return ec2(to.region, "AuthorizeSecurityGroupIngress", { GroupId, ...rule });
}
