/** Forms for traffic mirroring. */
import { ec2, tagged, type Node } from "../data/api.ts";
import { describe, type Kind, type Resource } from "../data/resources.ts";
import { parsePeer } from "../data/rule-input.ts";
import { labelled, type Choice, type Form, type Values } from "../parts/form.ts";
import { mirror as w } from "../words/mirroring.ts";
import { byLabel, choiceOf, deleteForm, instanceChoices, nameField } from "./network-fields.ts";

const all = async (region: string, kind: Kind): Promise<Choice[]> => byLabel((await describe(region, kind)).map(choiceOf));

/** The interfaces of instances, named after them, and, if asked for, those that are not attached. */
export async function interfaceChoices(region: string, unattached: boolean): Promise<Choice[]> {
  const [interfaces, instances] = await Promise.all([describe(region, "interface"), instanceChoices(() => true)]);
  return byLabel(interfaces.flatMap((i) => {
    const instance = instances.find((c) => c.value === i.node.text("attachment", "instanceId"));
    if (instance !== undefined) return [{ value: i.id, label: `${instance.label}, ${i.id}` }];
    return unattached && i.node.text("status") === "available" ? [choiceOf(i)] : [];
  }));
}

export const createTargetForm: Form = {
  action: w.targets.create,
  text: w.sessions.help,
  regional: true,
  fields: [nameField(), { kind: "select", name: "receiver", label: w.targets.receiver, none: w.targets.noReceivers, choices: (v) => interfaceChoices(v.region, true) }],
  run: (v) => ec2(v.region, "CreateTrafficMirrorTarget", { NetworkInterfaceId: v.text("receiver"), ...tagged("traffic-mirror-target", { Name: v.text("name") }) }),
};

export const createFilterForm: Form = {
  action: w.filters.create,
  regional: true,
  fields: [nameField(), { kind: "check", name: "all", label: w.filters.everything, initial: true }, { kind: "check", name: "dns", label: w.filters.dns }],
  run: async (v, work) => {
    const made = await ec2(v.region, "CreateTrafficMirrorFilter", tagged("traffic-mirror-filter", { Name: v.text("name") }));
    const filter = { TrafficMirrorFilterId: made.text("trafficMirrorFilter", "trafficMirrorFilterId") };
    work.undo(filter.TrafficMirrorFilterId, () => ec2(v.region, "DeleteTrafficMirrorFilter", filter));
    if (v.checked("dns")) await ec2(v.region, "ModifyTrafficMirrorFilterNetworkServices", { ...filter, AddNetworkService: ["amazon-dns"] });
    for (const direction of v.checked("all") ? ["ingress", "egress"] : []) {
      for (const [number, cidr] of [[1000, "0.0.0.0/0"], [1001, "::/0"]] as const) {
        await ec2(v.region, "CreateTrafficMirrorFilterRule", {
          ...filter, TrafficDirection: direction, RuleNumber: number, RuleAction: "accept", SourceCidrBlock: cidr, DestinationCidrBlock: cidr,
        });
      }
    }
  },
};

const hasPorts = (v: Values): boolean => ["6", "17"].includes(v.text("protocol"));

export const addRuleForm = (filter: Resource): Form => ({
  action: w.rules.add,
  fields: [
    { kind: "select", name: "direction", label: w.rules.direction, choices: labelled(w.rules.directions) },
    { kind: "number", name: "number", label: w.rules.number, help: w.rules.numberHelp, min: 1, max: 32766, initial: 100 },
    { kind: "select", name: "action", label: w.rules.action, choices: labelled(w.rules.actions) },
    { kind: "select", name: "protocol", label: w.rules.protocol, initial: "", optional: true, choices: labelled(w.rules.protocols) },
    { kind: "text", name: "source", label: w.rules.source, initial: "0.0.0.0/0" },
    { kind: "text", name: "destination", label: w.rules.destination, initial: "0.0.0.0/0" },
    { kind: "check", name: "allPorts", label: w.rules.allPorts, when: hasPorts },
    { kind: "number", name: "port", label: w.rules.port, min: 0, max: 65535, when: (v) => hasPorts(v) && !v.checked("allPorts") },
  ],
  run: (v) => ec2(filter.region, "CreateTrafficMirrorFilterRule", {
    TrafficMirrorFilterId: filter.id, TrafficDirection: v.text("direction"), RuleNumber: v.number("number"), RuleAction: v.text("action"),
    Protocol: v.text("protocol") || undefined, SourceCidrBlock: parsePeer(v.text("source")), DestinationCidrBlock: parsePeer(v.text("destination")),
    "DestinationPortRange.FromPort": v.text("port") || undefined, "DestinationPortRange.ToPort": v.text("port") || undefined,
  }),
});

export const rulesOf = (filter: Resource): Node[] => [...filter.node.list("ingressFilterRuleSet"), ...filter.node.list("egressFilterRuleSet")];

export function ruleText(rule: Node): string {
  const end = (cidr: string, range: string): string => {
    const from = rule.text(range, "fromPort"), to = rule.text(range, "toPort");
    return rule.text(cidr) + (from === "" ? "" : from === to ? ` port ${from}` : ` ports ${from}–${to}`);
  };
  const direction = rule.text("trafficDirection") === "egress" ? w.rules.directions.egress : w.rules.directions.ingress;
  const action = rule.text("ruleAction") === "accept" ? w.rules.actions.accept : w.rules.actions.reject;
  const protocol = w.rules.protocols[rule.text("protocol")] ?? rule.text("protocol");
  return `${direction} ${rule.text("ruleNumber")}: ${action}, ${protocol}, ` +
    `${end("sourceCidrBlock", "sourcePortRange")} → ${end("destinationCidrBlock", "destinationPortRange")}`;
}

export const removeRuleForm = (filter: Resource): Form => ({
  action: w.rules.remove,
  danger: true,
  fields: [{ kind: "select", name: "rule", label: w.rules.label, choices: rulesOf(filter).map((r) => ({ value: r.text("trafficMirrorFilterRuleId"), label: ruleText(r) })) }],
  run: (v) => ec2(filter.region, "DeleteTrafficMirrorFilterRule", { TrafficMirrorFilterRuleId: v.text("rule") }),
});

export const createSessionForm: Form = {
  action: w.sessions.create,
  text: w.sessions.help,
  regional: true,
  fields: [
    nameField(),
    { kind: "select", name: "source", label: w.sessions.source, none: w.sessions.noSources, choices: (v) => interfaceChoices(v.region, false) },
    { kind: "select", name: "target", label: w.targets.label, none: w.targets.none, choices: (v) => all(v.region, "mirrorTarget") },
    { kind: "select", name: "filter", label: w.filters.label, none: w.filters.none, choices: (v) => all(v.region, "mirrorFilter") },
    { kind: "number", name: "number", label: w.sessions.number, help: w.sessions.numberHelp, min: 1, max: 32766, initial: 1 },
  ],
  run: (v) => ec2(v.region, "CreateTrafficMirrorSession", {
    NetworkInterfaceId: v.text("source"), TrafficMirrorTargetId: v.text("target"), TrafficMirrorFilterId: v.text("filter"), SessionNumber: v.number("number"),
    ...tagged("traffic-mirror-session", { Name: v.text("name") }),
  }),
};

export const deleteSessionForm = (r: Resource): Form => deleteForm(r, w.sessions, "DeleteTrafficMirrorSession", { TrafficMirrorSessionId: r.id });
export const deleteTargetForm = (r: Resource): Form => deleteForm(r, w.targets, "DeleteTrafficMirrorTarget", { TrafficMirrorTargetId: r.id });
export const deleteFilterForm = (r: Resource): Form => deleteForm(r, w.filters, "DeleteTrafficMirrorFilter", { TrafficMirrorFilterId: r.id });
