/** Forms for site-to-site VPN connections and their routes. */
import { ec2, recipe, tagged, type Node, type Params } from "../data/api.ts";
import { toCIDR } from "../data/cidr.ts";
import type { Resource } from "../data/resources.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { net } from "../words/network.ts";
import { siteVpn as w } from "../words/site-vpn.ts";
import { vpcField } from "./network-fields.ts";

const peerKeyTag = "mica:peer-key";

export const isWireGuard = (c: Resource): boolean => c.node.tags()["mica:tunnel"] === "wireguard";

/** Calls an action on a connection. */
export const call = (c: Resource, action: string, params: Params): Promise<Node> => ec2(c.region, action, { VpnConnectionId: c.id, ...params });

const peerKeyField = { kind: "text", name: "key", label: w.peerKey, help: w.peerKeyHelp } as const satisfies FormField;

/** The fields that describe the other site. */
export const siteFields: readonly FormField[] = [
  { kind: "text", name: "networks", label: w.networks, help: w.networksHelp, placeholder: "192.168.10.0/24" },
  { kind: "select", name: "protocol", label: w.protocol, choices: [{ value: "wireguard", label: "WireGuard" }, { value: "ipsec", label: "IPsec" }] },
  { ...peerKeyField, optional: true, when: (v) => v.text("protocol") === "wireguard" },
  { kind: "text", name: "address", label: w.peerAddress, help: w.peerAddressHelp, optional: true },
];

export const networksOf = (v: Values): string[] => v.text("networks").split(/[\s,]+/).filter((block) => block !== "").map(toCIDR);

/** The parameters that tag a new connection with its name, its protocol and its peer's key. */
export const connectionTags = (v: Values): Params =>
  tagged("vpn-connection", { "Name": v.text("name"), "mica:tunnel": v.text("protocol"), [peerKeyTag]: v.text("key") });

export const createConnectionForm: Form = {
  action: w.create,
  text: w.help,
  regional: true,
  fields: [
    { kind: "text", name: "name", label: net.name },
    vpcField,
    ...siteFields,
  ],
  run: (v) => recipe(v.region, "vpn-link", {
    name: v.text("name"),
    vpc: v.text("vpc"),
    networks: networksOf(v),
    wireguard: v.text("protocol") === "wireguard",
    peer_address: v.text("address"),
    peer_key: v.text("key"),
  }),
};

export const deleteConnectionForm = (c: Resource): Form => ({
  action: w.delete,
  danger: true,
  text: w.goes(c.label),
  run: () => recipe(c.region, "vpn-unlink", { id: c.id }),
});

export const peerKeyForm = (c: Resource): Form => ({
  action: w.setPeerKey,
  fields: [{ ...peerKeyField, initial: c.node.tags()[peerKeyTag] ?? "" }],
  run: (v) => ec2(c.region, "CreateTags", { ResourceId: [c.id], "Tag.1.Key": peerKeyTag, "Tag.1.Value": v.text("key") }),
});

export const addRouteForm = (c: Resource): Form => ({
  action: w.route.add,
  fields: [{ kind: "text", name: "destination", label: w.route.destination, placeholder: "192.168.10.0/24" }],
  run: (v) => call(c, "CreateVpnConnectionRoute", { DestinationCidrBlock: toCIDR(v.text("destination")) }),
});

export const deleteRouteForm = (c: Resource, block: string): Form => ({
  action: net.route.delete,
  danger: true,
  text: w.route.goes(block),
  run: () => call(c, "DeleteVpnConnectionRoute", { DestinationCidrBlock: block }),
});
