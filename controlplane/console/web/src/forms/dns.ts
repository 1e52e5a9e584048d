/** Forms for hosted zones, records and health checks. */
import type { Node } from "../data/api.ts";
import { listBalancers } from "../data/balancers.ts";
import { cloud } from "../data/cloud.ts";
import { listChecks, policyOf, post, readable, reference, replaceRecord, targetOf, testAnswer, valuesOf, type Zone } from "../data/dns.ts";
import { describe, ifPermitted } from "../data/resources.ts";
import { recordValues } from "../data/txt-records.ts";
import type { Members } from "../data/xml-request.ts";
import { choicesOf, labelled, type Choice, type Form, type FormField, type Values } from "../parts/form.ts";
import { dnsWords as w } from "../words/dns.ts";
import { locationFields, locationMembers } from "./dns-location.ts";

const vpcField: FormField = {
  kind: "select", name: "vpc", label: w.zone.vpc, none: w.zone.noVPCs,
  choices: async () => (await cloud.inAllRegions((r) => describe(r, "vpc"))).map((v) => ({ value: `${v.region} ${v.id}`, label: `${v.label} (${v.node.text("cidrBlock")}, ${v.region})` })),
};

function vpcOf(v: Values): Members {
  const [VPCRegion, VPCId] = v.text("vpc").split(" ");
  return { VPCRegion, VPCId };
}

const isPrivate = (v: Values): boolean => v.text("kind") === "private";

export const newZone: Form = {
  action: w.zone.create,
  fields: [
    { kind: "text", name: "name", label: w.zone.name, placeholder: "example.org" },
    { kind: "select", name: "kind", label: w.zone.kind, help: w.zone.kindHelp, initial: "private", choices: labelled({ private: w.zone.private, public: w.zone.public }) },
    { ...vpcField, when: isPrivate },
    { kind: "text", name: "comment", label: w.zone.comment, optional: true },
  ],
  run: (v) => post("hostedzone", "CreateHostedZone", {
    Name: v.text("name"), CallerReference: reference(), HostedZoneConfig: { Comment: v.text("comment") }, VPC: isPrivate(v) ? vpcOf(v) : undefined,
  }),
};

export const associateVPC = (zone: Zone): Form => ({
  action: w.vpc.add, fields: [vpcField], run: (v) => post(`hostedzone/${zone.id}/associatevpc`, "AssociateVPCWithHostedZone", { VPC: vpcOf(v) }),
});

const recordTypes = ["A", "AAAA", "CAA", "CNAME", "DS", "HTTPS", "MX", "NAPTR", "NS", "PTR", "SPF", "SRV", "SSHFP", "SVCB", "TLSA", "TXT"];

/** The fields for what a record answers with. A load balancer's value is its hosted zone and its name. */
function dataFields(zone: Zone, old?: Node): FormField[] {
  const r = w.record, is = (target: string) => (v: Values): boolean => v.text("target") === target;
  const aliasZone = old?.text("AliasTarget", "HostedZoneId") ?? "", aliasName = readable(old?.text("AliasTarget", "DNSName") ?? "");
  const target = aliasZone === "" ? "values" : aliasZone === zone.id ? "record" : "balancer";
  const current = target === "balancer" ? [{ value: `${aliasZone} ${aliasName}`, label: aliasName }] : [];
  const balancers = async (): Promise<Choice[]> => {
    const all = (await cloud.inAllRegions(listBalancers)).map((b) => ({ value: `${b.node.text("CanonicalHostedZoneId")} ${b.node.text("DNSName").toLowerCase()}`, label: b.name }));
    return [...current.filter((c) => !all.some((b) => b.value === c.value)), ...all];
  };
  return [
    { kind: "select", name: "target", label: r.target, initial: target, choices: labelled(r.targets) },
    { kind: "lines", name: "values", label: r.values, help: r.valuesHelp, initial: old === undefined ? "" : valuesOf(old).join("\n"), when: is("values") },
    { kind: "number", name: "ttl", label: r.ttlLabel, min: 0, initial: Number(old?.text("TTL") || 300), when: is("values") },
    { kind: "select", name: "balancer", label: r.balancer, none: r.noBalancers, initial: current[0]?.value ?? "", choices: balancers, when: is("balancer") },
    { kind: "text", name: "other", label: r.other, help: r.otherHelp, initial: target === "record" ? aliasName : "", when: is("record") },
    { kind: "check", name: "evaluate", label: r.evaluate, initial: old?.text("AliasTarget", "EvaluateTargetHealth") === "true", when: (v) => !is("values")(v) },
  ];
}

function policyFields(old?: Node): FormField[] {
  const r = w.record, routed = (v: Values): boolean => v.text("policy") !== "simple", check = old?.text("HealthCheckId") ?? "";
  const checks = async (): Promise<Choice[]> => {
    const all = (await ifPermitted(listChecks()))?.map((c) => ({ value: c.text("Id"), label: targetOf(c) })) ?? choicesOf(check === "" ? [] : [check]);
    return [{ value: "none", label: r.noCheck }, ...all];
  };
  return [
    { kind: "select", name: "policy", label: r.policy, initial: old === undefined ? "simple" : policyOf(old), choices: labelled(r.policies) },
    { kind: "text", name: "identifier", label: r.identifier, help: r.identifierHelp, initial: old?.text("SetIdentifier") ?? "", when: routed },
    { kind: "number", name: "weight", label: r.weight, min: 0, max: 255, initial: Number(old?.text("Weight") || 100), when: (v) => v.text("policy") === "weighted" },
    ...locationFields(old),
    { kind: "select", name: "check", label: r.check, initial: check || "none", choices: checks, when: routed },
  ];
}

function recordOf(zone: Zone, type: string, v: Values): Members {
  const policy = v.text("policy"), check = v.text("check");
  const [HostedZoneId, DNSName] = v.text("target") === "record" ? [zone.id, v.text("other")] : v.text("balancer").split(" ");
  const lines = recordValues(type, v.text("values"));
  return {
    ...(v.text("target") === "values"
      ? { TTL: v.number("ttl"), ResourceRecords: { ResourceRecord: lines.map((Value) => ({ Value })) } }
      : { AliasTarget: { HostedZoneId, DNSName, EvaluateTargetHealth: v.checked("evaluate") } }),
    SetIdentifier: v.text("identifier") || undefined,
    Weight: policy === "weighted" ? v.number("weight") : undefined,
    Failover: policy === "PRIMARY" || policy === "SECONDARY" ? policy : undefined,
    MultiValueAnswer: policy === "multivalue" || undefined,
    ...locationMembers(v),
    HealthCheckId: check === "none" || check === "" ? undefined : check,
  };
}

/** Adds the zone's name, unless the user typed it. */
function fullName(zone: Zone, typed: string): string {
  const name = typed.replace(/\.$/, "").toLowerCase();
  if (name === "" || name === "@") return zone.name;
  return `.${name}`.endsWith(`.${zone.name}`) ? name : `${name}.${zone.name}`;
}

export const newRecord = (zone: Zone): Form => ({
  action: w.record.create,
  fields: [
    { kind: "text", name: "name", label: w.record.name, help: w.record.nameHelp(zone.name), optional: true },
    { kind: "select", name: "type", label: w.record.type, initial: "A", choices: choicesOf(recordTypes) },
    ...dataFields(zone), ...policyFields(),
  ],
  run: (v) => replaceRecord(zone, undefined, { Name: fullName(zone, v.text("name")), Type: v.text("type"), ...recordOf(zone, v.text("type"), v) }),
});

export const editRecord = (zone: Zone, old: Node): Form => ({
  action: w.record.save, text: `${readable(old.text("Name"))} ${old.text("Type")}`,
  fields: [...dataFields(zone, old), ...policyFields(old)],
  run: (v) => replaceRecord(zone, old, { Name: old.text("Name"), Type: old.text("Type"), ...recordOf(zone, old.text("Type"), v) }),
});

/** Shows what a client at an address would get. In a private zone, all clients are where the zone's first VPC is. */
export const testRecord = (zone: Zone, record: Node): Form => ({
  action: w.test.action, text: `${readable(record.text("Name"))} ${record.text("Type")}`,
  fields: zone.private ? [] : [{ kind: "text", name: "client", label: w.test.client, help: w.test.clientHelp, optional: true }],
  run: async (v, work) => {
    const answer = await testAnswer(zone, record, v.text("client"));
    const values = answer.list("RecordData").map((value) => value.text());
    work.show(values.length > 0 ? w.test.answer(values) : w.test.empty(answer.text("ResponseCode")));
  },
});

const speaksHTTP = (v: Values): boolean => v.text("protocol") !== "TCP";

export const newCheck: Form = {
  action: w.check.create,
  fields: [
    { kind: "select", name: "protocol", label: w.check.protocol, initial: "HTTP", choices: choicesOf(["HTTP", "HTTPS", "TCP"]) },
    { kind: "text", name: "endpoint", label: w.check.endpoint, help: w.check.endpointHelp },
    { kind: "number", name: "port", label: w.check.port, help: w.check.portHelp, min: 1, max: 65535, optional: true },
    { kind: "text", name: "path", label: w.check.path, placeholder: "/", optional: true, when: speaksHTTP },
    { kind: "text", name: "search", label: w.check.search, optional: true, when: speaksHTTP },
    { kind: "select", name: "interval", label: w.check.interval, initial: "30", choices: choicesOf(["10", "30"]) },
    { kind: "number", name: "threshold", label: w.check.threshold, initial: 3, min: 1, max: 10 },
  ],
  run: (v) => post("healthcheck", "CreateHealthCheck", {
    CallerReference: reference(),
    HealthCheckConfig: {
      Type: v.text("protocol") + (v.text("search") === "" ? "" : "_STR_MATCH"),
      [/^[\d.]+$|:/.test(v.text("endpoint")) ? "IPAddress" : "FullyQualifiedDomainName"]: v.text("endpoint"),
      Port: v.number("port") || undefined, ResourcePath: v.text("path") || undefined, SearchString: v.text("search") || undefined,
      RequestInterval: v.number("interval"), FailureThreshold: v.number("threshold"),
    },
  }),
};
