/** Forms for load balancers, their listeners, targets and health checks. */
import { elb, type Node, type Params } from "../data/api.ts";
import {
  addListener, addTargets, createBalancer, deleteBalancer, importCertificate, isEncrypted, listTargetGroups, ownGroupOf, removeListener, targetProtocol,
  unsharedGroupOf, type Balancer, type NewListener,
} from "../data/balancers.ts";
import { listCertificates } from "../data/certificates.ts";
import { toCIDR } from "../data/cidr.ts";
import { cloud } from "../data/cloud.ts";
import { groupToOpen, membersOf } from "../data/groups.ts";
import { ifPermitted } from "../data/resources.ts";
import { listScalingGroups } from "../data/scaling.ts";
import { changedParts } from "../parts/form-merge.ts";
import { choicesOf, labelled, type Choice, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { dateOnly } from "../words.ts";
import { net } from "../words/network.ts";
import { link } from "../words/privatelink.ts";
import { balancing as w } from "../words/scaling.ts";
import { byLabel, inSelectedVpc, instanceChoices, vpcField } from "./network-fields.ts";

export const targetGroupChoice = (g: Node): Choice =>
  ({ value: g.text("TargetGroupArn"), label: `${g.text("TargetGroupName")} (${g.text("Protocol")} ${g.text("Port")})` });

const protocolsOf = (type: string): Choice[] => choicesOf(type === "network" ? ["TCP", "UDP", "TLS"] : ["HTTP", "HTTPS"]);

export async function certificateChoices(region: string): Promise<Choice[]> {
  const choices = (await listCertificates(region, { CertificateStatuses: ["ISSUED", "EXPIRED"] })).map(({ CertificateArn, DomainName, NotAfter = 0 }) =>
    ({ value: CertificateArn, label: w.listener.expires(DomainName, dateOnly(new Date(NotAfter * 1000))) }));
  return [...byLabel(choices), { value: "paste", label: w.listener.paste }];
}

const port = { kind: "number", min: 1, max: 65535, optional: true } as const;
const pasted = (v: Values): boolean => v.text("certificate") === "paste";

/** The fields that follow a listener's protocol. */
const listenerFields = (region: (v: Values) => string): FormField[] => [
  { ...port, name: "port", label: w.listener.port, help: w.listener.portHelp },
  {
    kind: "select", name: "certificate", label: w.listener.certificate, when: (v) => isEncrypted(v.text("protocol")),
    choices: (v) => certificateChoices(region(v)),
  },
  { kind: "lines", name: "pem", label: w.listener.pem, when: pasted },
  { kind: "lines", name: "key", label: w.listener.key, when: pasted },
];

const sourceField: FormField = { kind: "text", name: "source", label: w.listener.source, initial: "0.0.0.0/0" };
const targetPortField: FormField = { ...port, name: "targetPort", label: w.target.port, help: w.target.portHelp };
const admitField: FormField = {
  kind: "check", name: "admit", label: w.target.admit, help: w.target.admitHelp, initial: true, when: (v) => v.list("instances").length > 0,
};

/** Adds to an instance's label how many other instances a rule for it would also apply to. */
function withSharing(c: Choice): Choice {
  const i = cloud.instances.get(c.value), others = i === undefined ? 0 : membersOf(groupToOpen(i)).length - 1;
  return others > 0 ? { ...c, label: w.target.sharing(c.label, others) } : c;
}

const instancesField = (vpc: (v: Values) => string): FormField => ({
  kind: "several", name: "instances", label: w.target.instances, none: w.target.noInstances, optional: true, dependsOn: ["vpc"],
  choices: async (v) => (await instanceChoices((i) => i.vpc === vpc(v) && i.state === "running")).map(withSharing),
});

/** Reads a listener from a form, and imports its certificate if it was pasted. */
async function listenerOf(region: string, v: Values, work: Work): Promise<NewListener> {
  const protocol = v.text("protocol"), listenerPort = v.number("port") || (isEncrypted(protocol) ? 443 : 80);
  return {
    protocol,
    port: listenerPort,
    source: v.text("source") === "" ? "" : toCIDR(v.text("source")),
    targetGroup: v.text("targetGroup"),
    targetPort: v.number("targetPort") || (isEncrypted(protocol) ? 80 : listenerPort),
    instances: v.list("instances"),
    admit: v.checked("admit"),
    certificate: pasted(v) ? await importCertificate(region, v.text("pem"), v.text("key"), work) : v.text("certificate"),
  };
}

export const createBalancerForm: Form = {
  action: w.create,
  text: w.createHelp,
  regional: true,
  fields: [
    { kind: "text", name: "name", label: net.name, help: w.nameHelp },
    { kind: "select", name: "type", label: w.type, choices: labelled(w.types) },
    vpcField,
    { kind: "several", name: "subnets", label: net.subnet.many, help: w.subnetsHelp, none: net.subnet.none, ...inSelectedVpc("subnet") },
    { kind: "check", name: "internal", label: w.internal },
    { kind: "check", name: "dualStack", label: w.dualStack, help: `${w.dualStackHelp} ${w.anyoneHelp}` },
    { kind: "select", name: "protocol", label: w.listener.protocol, dependsOn: ["type"], choices: async (v) => protocolsOf(v.text("type")) },
    ...listenerFields((v) => v.region),
    sourceField,
    targetPortField,
    instancesField((v) => v.text("vpc")),
    admitField,
  ],
  run: async (v, work) => {
    const name = v.text("name");
    if (!/^[a-z\d]([a-z\d-]{0,30}[a-z\d])?$/i.test(name)) throw new Error(w.badName(name));
    const order = {
      name, type: v.text("type"), internal: v.checked("internal"), dualStack: v.checked("dualStack"), vpc: v.text("vpc"), subnets: v.list("subnets"),
    };
    await createBalancer(v.region, order, await listenerOf(v.region, v, work), work);
  },
};

export const addressTypeForm = (b: Balancer): Form => ({
  action: w.editAddressType,
  text: w.addressTypeHelp,
  fields: [{ kind: "check", name: "dualStack", label: w.dualStack, help: w.dualStackHelp, initial: b.dualStack }],
  run: async (v) => {
    if (!v.changed("dualStack")) return;
    await elb(b.region, "SetIpAddressType", { LoadBalancerArn: b.arn, IpAddressType: v.checked("dualStack") ? "dualstack" : "ipv4" });
  },
});

/** The target groups to which a new listener can forward. */
async function forwardChoices(b: Balancer, protocol: string): Promise<Choice[]> {
  const fits = (g: Node): boolean => g.text("VpcId") === b.vpc && targetProtocol(g.text("Protocol")) === targetProtocol(protocol) &&
    (b.dualStack || g.text("IpAddressType") !== "ipv6") && g.list("LoadBalancerArns").every((a) => a.text() === b.arn);
  return [{ value: "", label: w.listener.newGroup }, ...byLabel((await listTargetGroups(b.region)).filter(fits).map(targetGroupChoice))];
}

export async function addListenerForm(b: Balancer): Promise<Form> {
  const own = await ifPermitted(ownGroupOf(b)), when = (v: Values): boolean => v.text("targetGroup") === "";
  return {
    action: w.listener.add,
    text: b.groups.length === 0 ? w.target.noGroups : own === undefined ? w.listener.foreignGroups : "",
    fields: [
      { kind: "select", name: "protocol", label: w.listener.protocol, choices: protocolsOf(b.type) },
      ...listenerFields(() => b.region),
      ...(own === undefined ? [] : [sourceField]),
      {
        kind: "select", name: "targetGroup", label: w.listener.forward, help: w.listener.forwardHelp, dependsOn: ["protocol"],
        choices: (v) => forwardChoices(b, v.text("protocol")),
      },
      { ...targetPortField, when },
      { ...instancesField(() => b.vpc), when },
      ...(b.groups.length === 0 ? [] : [admitField]),
    ],
    run: async (v, work) => addListener(b, own?.id, await listenerOf(b.region, v, work), work),
  };
}

export async function removeListenerForm(b: Balancer, listener: Node): Promise<Form> {
  const own = await unsharedGroupOf(b), goes = w.listener.goes(`${listener.text("Protocol")} ${listener.text("Port")}`);
  return {
    action: w.listener.remove,
    danger: true,
    text: own === undefined ? goes : `${goes} ${w.listener.portCloses(own.label)}`,
    run: () => removeListener(b, listener, own),
  };
}

export const addTargetsForm = (b: Balancer, group: Node): Form => ({
  action: w.target.add,
  text: b.groups.length === 0 ? `${targetGroupChoice(group).label}. ${w.target.noGroups}` : targetGroupChoice(group).label,
  fields: [{ ...instancesField(() => b.vpc), optional: false }, ...(b.groups.length === 0 ? [] : [admitField])],
  run: (v, work) => addTargets(b, group, { instances: v.list("instances"), admit: v.checked("admit") }, work),
});

/** The numbers of a health check: API member, label, minimum and maximum. */
const checkNumbers = [
  ["HealthCheckIntervalSeconds", w.check.interval, 5, 300], ["HealthCheckTimeoutSeconds", w.check.timeout, 2, 120],
  ["HealthyThresholdCount", w.check.healthy, 2, 10], ["UnhealthyThresholdCount", w.check.unhealthy, 2, 10],
] as const;

export function healthCheckForm(region: string, group: Node): Form {
  const when = (v: Values): boolean => v.text("protocol") !== "TCP";
  const protocols = group.text("Protocol").startsWith("HTTP") ? ["HTTP", "HTTPS"] : ["TCP", "HTTP", "HTTPS"];
  const codes = group.text("ProtocolVersion") === "GRPC" ? "GrpcCode" : "HttpCode", checkPort = Number(group.text("HealthCheckPort"));
  return {
    action: w.check.edit,
    text: targetGroupChoice(group).label,
    fields: [
      { kind: "select", name: "protocol", label: w.check.protocol, initial: group.text("HealthCheckProtocol"), choices: choicesOf(protocols) },
      { kind: "text", name: "path", label: w.check.path, initial: group.text("HealthCheckPath") || "/", when },
      { kind: "text", name: "codes", label: w.check.codes, help: w.check.codesHelp, initial: group.text("Matcher", codes) || "200", when },
      { ...port, name: "port", label: w.check.port, help: w.check.portHelp, ...(checkPort > 0 ? { initial: checkPort } : {}) },
      ...checkNumbers.map(([name, label, min, max]): FormField => ({ kind: "number", name, label, min, max, initial: Number(group.text(name)) })),
    ],
    run: (v) => {
      const path = { HealthCheckPath: v.text("path") || undefined };
      const matcher = { [`Matcher.${codes}`]: v.text("codes").replace(/\s/g, "") || undefined };
      const changes = changedParts<Params>(v, {
        protocol: { HealthCheckProtocol: v.text("protocol"), ...path, ...matcher },
        path,
        codes: matcher,
        port: { HealthCheckPort: v.number("port") || "traffic-port" },
        ...Object.fromEntries(checkNumbers.map(([name]) => [name, { [name]: v.number(name) }])),
      });
      return elb(region, "ModifyTargetGroup", { TargetGroupArn: group.text("TargetGroupArn"), ...changes });
    },
  };
}

export async function clientAddressForm(region: string, group: Node): Promise<Form> {
  const TargetGroupArn = group.text("TargetGroupArn"), key = "preserve_client_ip.enabled";
  const attributes = (await elb(region, "DescribeTargetGroupAttributes", { TargetGroupArn })).list("Attributes");
  const initial = attributes.some((a) => a.text("Key") === key && a.text("Value") === "true");
  return {
    action: link.editClientAddress,
    text: targetGroupChoice(group).label,
    fields: [{ kind: "check", name: "preserve", label: link.preserve, help: link.preserveHelp, initial }],
    run: async (v) => {
      if (!v.changed("preserve")) return;
      await elb(region, "ModifyTargetGroupAttributes", {
        TargetGroupArn, "Attributes.member.1.Key": key, "Attributes.member.1.Value": String(v.checked("preserve")),
      });
    },
  };
}

const nameOf = (targetGroup: Node): string => targetGroup.text("TargetGroupName");

/** Returns the Auto Scaling group that registers its instances with a target group. */
const scalingGroupOf = (targetGroup: Node, scalingGroups: readonly Node[]): Node | undefined =>
  scalingGroups.find((s) => s.list("TargetGroupARNs").some((a) => a.text() === targetGroup.text("TargetGroupArn")));

/** Throws, with the reason, if an Auto Scaling group uses the target group. */
export async function deleteTargetGroupForm(region: string, group: Node): Promise<Form> {
  const user = scalingGroupOf(group, await listScalingGroups(region));
  if (user !== undefined) throw new Error(w.group.inUse(nameOf(group), user.text("AutoScalingGroupName")));
  return {
    action: w.group.delete, danger: true, text: w.group.goes(nameOf(group)),
    run: () => elb(region, "DeleteTargetGroup", { TargetGroupArn: group.text("TargetGroupArn") }),
  };
}

/** If the user may not list Auto Scaling groups, the target groups are kept, because a group could be using them. */
export async function deleteBalancerForm(b: Balancer): Promise<Form> {
  const [own, groups, scalingGroups] = await Promise.all([unsharedGroupOf(b), listTargetGroups(b.region, b.arn), ifPermitted(listScalingGroups(b.region))]);
  const kept = groups.filter((g) => scalingGroups === undefined || scalingGroupOf(g, scalingGroups) !== undefined);
  const free = groups.filter((g) => !kept.includes(g));
  const groupsText = own === undefined ? w.groupsKept : w.groupGoes(own.label);
  return {
    action: w.delete,
    danger: true,
    text: [w.goes(b.name), groupsText, kept.length === 0 ? "" : w.keptTargetGroups(kept.map(nameOf))].join(" "),
    fields: free.length === 0 ? [] : [{ kind: "check", name: "groups", label: w.alsoTargetGroups(free.map(nameOf)), initial: true }],
    run: async (v, work) => {
      await deleteBalancer(b, v.checked("groups") ? free : [], own, work);
      if (location.pathname !== "/scaling/load-balancers") go("/scaling/load-balancers");
    },
  };
}
