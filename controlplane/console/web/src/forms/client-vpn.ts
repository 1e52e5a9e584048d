/** Forms for Client VPN endpoints and their parts. */
import { ec2, ec2Pages, recipe, type Node, type Params } from "../data/api.ts";
import { ipv4BlocksOf } from "../data/ipv6.ts";
import { describe, labelsOf, requirePermission, type Resource } from "../data/resources.ts";
import { parsePeer } from "../data/rule-input.ts";
import { changedParts, mergedAtSubmit } from "../parts/form-merge.ts";
import { choicesOf, type Choice, type Form, type FormField, type Values } from "../parts/form.ts";
import { vpn as w } from "../words/client-vpn.ts";
import { net } from "../words/network.ts";
import { certificateChoices } from "./balancers.ts";
import { choiceOf, choicesInVpc, inSelectedVpc, nameField, vpcField } from "./network-fields.ts";

/** Calls an action on an endpoint. */
export const call = (e: Resource, action: string, params: Params = {}): Promise<Node> => ec2(e.region, action, { ClientVpnEndpointId: e.id, ...params });

const listings = {
  networks: ["DescribeClientVpnTargetNetworks", "clientVpnTargetNetworks"],
  rules: ["DescribeClientVpnAuthorizationRules", "authorizationRule"],
  routes: ["DescribeClientVpnRoutes", "routes"],
  connections: ["DescribeClientVpnConnections", "connections"],
} as const;

export const partsOf = (e: Resource, kind: keyof typeof listings): Promise<Node[]> =>
  ec2Pages(e.region, listings[kind][0], listings[kind][1], { ClientVpnEndpointId: e.id });

const certificates = async (v: Values): Promise<Choice[]> => (await certificateChoices(v.region)).filter((c) => c.value.startsWith("arn:"));
const dnsServers = (v: Values): string[] => v.text("dns").split(/[\s,]+/).filter((s) => s !== "");
const ports = choicesOf(["443", "1194"]);
const destination: FormField = { kind: "text", name: "destination", label: w.destination, placeholder: "10.0.0.0/16" };
const description: FormField = { kind: "text", name: "description", label: w.description, optional: true };

export const createEndpointForm: Form = {
  action: w.create,
  text: w.help,
  regional: true,
  fields: [
    nameField(),
    vpcField,
    { kind: "select", name: "subnet", label: net.subnet.label, none: net.subnet.none, ...inSelectedVpc("subnet") },
    { kind: "select", name: "server", label: w.server, none: w.noCertificates, choices: certificates },
    { kind: "select", name: "authority", label: w.authority, help: w.authorityHelp, none: w.noCertificates, choices: certificates },
    { kind: "text", name: "clients", label: w.clients, help: w.clientsHelp, initial: "10.252.0.0/22" },
    { kind: "select", name: "protocol", label: w.protocol, choices: choicesOf(["udp", "tcp"]) },
    { kind: "select", name: "port", label: w.port, choices: ports },
    { kind: "text", name: "dns", label: w.dns, help: w.dnsHelp, optional: true },
    { kind: "check", name: "split", label: w.split, initial: true },
    { kind: "check", name: "authorize", label: w.authorize, initial: true },
  ],
  run: async (v) => {
    const vpcs = v.checked("authorize") ? await describe(v.region, "vpc", { "vpc-id": v.text("vpc") }) : [];
    await recipe(v.region, "vpn", {
      name: v.text("name"), vpc: v.text("vpc"), subnet: v.text("subnet"), client_cidr: v.text("clients"),
      server_certificate: v.text("server"), client_certificate: v.text("authority"), split_tunnel: v.checked("split"),
      protocol: v.text("protocol"), port: v.number("port"), dns_servers: dnsServers(v),
      authorize: vpcs.flatMap((vpc) => ipv4BlocksOf(vpc.node)),
    });
  },
};

function endpointForm(e: Resource): Form {
  const { node } = e, vpc = node.text("vpcId"), log = node.at("connectionLogOptions");
  const groups: FormField = {
    kind: "several", name: "groups", label: w.groups, initial: node.list("securityGroupIdSet").map((g) => g.text()),
    choices: () => choicesInVpc(e.region, "group", vpc),
  };
  return {
    action: w.edit,
    text: w.editHelp,
    fields: [
      ...(vpc === "" ? [] : [groups]),
      { kind: "select", name: "port", label: w.port, choices: ports, initial: node.text("vpnPort") },
      { kind: "text", name: "dns", label: w.dns, help: w.dnsHelp, optional: true, initial: node.list("dnsServer").map((s) => s.text()).join(" ") },
      { kind: "select", name: "hours", label: w.hours, choices: choicesOf(["8", "10", "12", "24"]), initial: node.text("sessionTimeoutHours") },
      { kind: "text", name: "log", label: w.logGroup, optional: true, initial: log.text("CloudwatchLogGroup") },
      { kind: "lines", name: "banner", label: w.banner, optional: true, initial: node.text("clientLoginBannerOptions", "bannerText") },
      { kind: "check", name: "split", label: w.split, initial: node.text("splitTunnel") === "true" },
    ],
    run: (v) => call(e, "ModifyClientVpnEndpoint", changedParts<Params>(v, {
      groups: { VpcId: vpc, SecurityGroupId: v.list("groups") },
      port: { VpnPort: v.text("port") },
      hours: { SessionTimeoutHours: v.text("hours") },
      split: { SplitTunnel: v.checked("split") },
      dns: { "DnsServers.Enabled": dnsServers(v).length > 0, "DnsServers.CustomDnsServers": dnsServers(v) },
      banner: { "ClientLoginBannerOptions.Enabled": v.text("banner") !== "", "ClientLoginBannerOptions.BannerText": v.text("banner") || undefined },
      log: { "ConnectionLogOptions.Enabled": v.text("log") !== "", "ConnectionLogOptions.CloudwatchLogGroup": v.text("log") || undefined },
    })),
  };
}

export const editEndpointForm = (e: Resource): Form =>
  mergedAtSubmit(endpointForm(e), async () => endpointForm((await describe(e.region, e.kind)).find(({ id }) => id === e.id) ?? e));

export const deleteEndpointForm = (e: Resource): Form => ({
  action: w.delete,
  danger: true,
  text: w.goes(e.label),
  run: async () => {
    await requirePermission(e.region, "DeleteClientVpnEndpoint", { ClientVpnEndpointId: e.id });
    for (const n of await partsOf(e, "networks")) await call(e, "DisassociateClientVpnTargetNetwork", { AssociationId: n.text("associationId") });
    await call(e, "DeleteClientVpnEndpoint");
  },
});

export const revocationsForm = (e: Resource): Form => ({
  action: w.revocations,
  text: w.revocationsHelp,
  fields: [{ kind: "file", name: "file", label: w.file }],
  run: async (v) => call(e, "ImportClientVpnClientCertificateRevocationList", { CertificateRevocationList: await v.file("file")?.text() }),
});

export function associateForm(e: Resource): Form {
  const vpc = e.node.text("vpcId");
  const choices = async (): Promise<Choice[]> => (vpc === "" ? (await describe(e.region, "subnet")).map(choiceOf) : choicesInVpc(e.region, "subnet", vpc));
  return {
    action: w.network.add,
    fields: [{ kind: "select", name: "subnet", label: net.subnet.label, none: net.subnet.none, choices }],
    run: (v) => call(e, "AssociateClientVpnTargetNetwork", { SubnetId: v.text("subnet") }),
  };
}

export const addRuleForm = (e: Resource): Form => ({
  action: w.rule.add,
  fields: [destination, description],
  run: (v) => call(e, "AuthorizeClientVpnIngress", {
    TargetNetworkCidr: parsePeer(v.text("destination")), AuthorizeAllGroups: true, Description: v.text("description"),
  }),
});

async function targetNetworkChoices(e: Resource): Promise<Choice[]> {
  const [networks, label] = await Promise.all([partsOf(e, "networks"), labelsOf(e.region, "subnet")]);
  return networks.map((n) => n.text("targetNetworkId")).map((value) => ({ value, label: label(value) }));
}

export const addRouteForm = (e: Resource): Form => ({
  action: w.route.add,
  fields: [
    destination, { kind: "select", name: "subnet", label: net.subnet.label, none: w.route.noNetworks, choices: () => targetNetworkChoices(e) }, description,
  ],
  run: (v) => call(e, "CreateClientVpnRoute", {
    DestinationCidrBlock: parsePeer(v.text("destination")), TargetVpcSubnetId: v.text("subnet"), Description: v.text("description"),
  }),
});
