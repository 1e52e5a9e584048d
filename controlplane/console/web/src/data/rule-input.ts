/** Reads a firewall rule as people type it. An empty or surplus field is an error, because ignoring it would widen the rule. */
import { pageWords } from "../words/pages.ts";
import { ruleWords as w } from "../words/rule-editor.ts";
import { parsePorts, toCIDR } from "./cidr.ts";

export interface TypedRule {
  /** tcp, udp, icmp, or -1 for all traffic. */
  readonly protocol: string;
  readonly ports: string;
  readonly peer: string;
}

export interface ParsedRule {
  /** ICMP with an IPv6 peer is icmpv6. */
  readonly protocol: string;
  /** ICMP has -1 for any type and code. All traffic has no ports. */
  readonly ports: readonly [from: number, to: number] | readonly [];
  /** A CIDR block, or the ID of a security group or prefix list. */
  readonly peer: string;
}

export const hasPorts = (protocol: string): boolean => protocol === "tcp" || protocol === "udp";

export const isPeerID = (peer: string): boolean => /^(sg|pl)-/.test(peer);

/** A bare address stands for itself. The server validates IPv6 blocks and IDs. */
export function parsePeer(text: string): string {
  const peer = text.trim();
  if (peer === "") throw new Error(w.needsPeer);
  if (isPeerID(peer)) return peer;
  if (!peer.includes(":")) return toCIDR(peer);
  return peer.includes("/") ? peer : `${peer}/128`;
}

export function parseRule({ protocol, ports: typedPorts, peer: typedPeer }: TypedRule): ParsedRule {
  const ports = typedPorts.trim();
  const peer = parsePeer(typedPeer);
  if (hasPorts(protocol)) {
    if (ports === "") throw new Error(w.needsPort);
    return { protocol, ports: parsePorts(ports), peer };
  }

  const isICMP = protocol === "icmp";
  if (ports !== "") throw new Error(w.hasNoPorts(isICMP ? pageWords.reach.protocols.icmp : pageWords.rules.every, ports));
  if (!isICMP) return { protocol, ports: [], peer };
  return { protocol: peer.includes(":") ? "icmpv6" : "icmp", ports: [-1, -1], peer };
}

/** Describes a rule that covers all ports or all traffic of any address. It is empty for a narrower rule. */
export function wideWarning({ protocol, ports: [from = 0, to = 0], peer }: ParsedRule, allows: boolean, egress: boolean): string {
  if (!/\/0+$/.test(peer)) return "";
  if (protocol === "-1") return w.wide(allows, egress, w.allTraffic);
  return from <= 1 && to === 65535 ? w.wide(allows, egress, w.allPorts(protocol)) : "";
}
