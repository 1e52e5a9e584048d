/** Determines which rules of security groups and network ACLs are covered by other rules. */

export interface Rule {
  readonly id: string;
  readonly egress: boolean;
  readonly protocol: string; // -1 is any
  readonly from: number;
  readonly to: number;
  readonly peer: string; // a block, a group or a prefix list
}

/** Whether a rule is only for IPv6. It matches no packet while its VPC has no IPv6 block. */
export const ipv6Only = (r: Pick<Rule, "peer" | "protocol">): boolean => r.peer.includes(":") || r.protocol === "icmpv6";

interface Block { readonly bits: number; readonly of: 32 | 128; readonly at: bigint }

function block(text: string): Block | null {
  const [address = "", length] = text.split("/");
  if (length === undefined) return null;
  const bits = Number(length);
  if (!address.includes(":")) return { bits, of: 32, at: address.split(".").reduce((n, b) => (n << 8n) | BigInt(b), 0n) };
  const [head = "", tail] = address.split("::");
  const words = (s: string | undefined): string[] => (s === undefined || s === "" ? [] : s.split(":"));
  const first = words(head), last = words(tail);
  const all = tail === undefined ? first : [...first, ...Array<string>(8 - first.length - last.length).fill("0"), ...last];
  return { bits, of: 128, at: all.reduce((n, x) => (n << 16n) | BigInt(`0x${x}`), 0n) };
}

/** Whether all of a's peers are among b's. A group or prefix list is covered only by itself, or by the range of all addresses. */
function within(a: string, b: string, dualStack = false): boolean {
  if (a === b) return true;
  const x = block(a), y = block(b);
  if (y === null) return false;
  if (x === null) return y.bits === 0 && y.of === 32 && !dualStack; // a group or a list can have IPv6 addresses too
  return x.of === y.of && x.bits >= y.bits && x.at >> BigInt(x.of - y.bits) === y.at >> BigInt(y.of - y.bits);
}

const everything = (r: Rule): boolean => r.protocol === "-1" || r.from === -1;
/** ICMP has a type and a code instead of a port range. */
const icmp = (r: Rule): boolean => r.protocol.startsWith("icmp") || r.protocol === "1" || r.protocol === "58";
const ports = (a: Rule, b: Rule): boolean =>
  b.protocol === "-1" || a.protocol === b.protocol && (everything(b) || !everything(a) && (icmp(a) ? a.from === b.from && (b.to === -1 || a.to === b.to) : a.from >= b.from && a.to <= b.to));

/** Whether b allows or denies every packet that a does. */
export const covers = (b: Rule, a: Rule, dualStack = false): boolean => a.egress === b.egress && ports(a, b) && within(a.peer, b.peer, dualStack);

/** Whether any packet matches both rules. */
export function overlap(a: Rule, b: Rule): boolean {
  const shared = a.protocol === "-1" || b.protocol === "-1" || a.protocol === b.protocol && (everything(a) || everything(b) || (icmp(a) ? a.from === b.from : a.from <= b.to && b.from <= a.to));
  return a.egress === b.egress && shared && (within(a.peer, b.peer) || within(b.peer, a.peer));
}
