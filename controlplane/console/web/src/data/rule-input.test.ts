import { deepEqual, equal, throws } from "node:assert/strict";
import { test } from "node:test";
import { parseRule, wideWarning, type ParsedRule } from "./rule-input.ts";

const parse = (protocol: string, ports: string, peer: string): ParsedRule => parseRule({ protocol, ports, peer });

test("an empty or surplus field never widens a rule", () => {
  throws(() => parse("tcp", " ", "10.0.0.0/8"), /Enter a port/);
  throws(() => parse("tcp", "22", ""), /Enter an address/);
  throws(() => parse("-1", "443", "0.0.0.0/0"), /cannot be limited to port 443/);
  throws(() => parse("icmp", "8", "0.0.0.0/0"), /cannot be limited/);
  throws(() => parse("udp", "80-", "0.0.0.0/0"), /not a port/);
});

test("a bare address stands for itself", () => {
  deepEqual(parse("tcp", "80 - 90", " 10.1.2.3 "), { protocol: "tcp", ports: [80, 90], peer: "10.1.2.3/32" });
  deepEqual(parse("icmp", "", "2001:db8::1"), { protocol: "icmpv6", ports: [-1, -1], peer: "2001:db8::1/128" });
  deepEqual(parse("-1", "", "sg-1"), { protocol: "-1", ports: [], peer: "sg-1" });
});

test("only all ports of any address are wide", () => {
  const isWide = (...typed: Parameters<typeof parse>): boolean => wideWarning(parse(...typed), true, false) !== "";
  equal(isWide("-1", "", "::/0"), true);
  equal(isWide("tcp", "1-65535", "10.0.0.5/0"), true);
  equal(isWide("tcp", "443", "0.0.0.0/0"), false);
  equal(isWide("icmp", "", "0.0.0.0/0"), false);
  equal(isWide("-1", "", "10.0.0.0/20"), false);
});
