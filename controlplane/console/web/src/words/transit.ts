/** The texts of the pages for transit gateways. */
import { plural } from "../words.ts";

export const transit = {
  title: "Transit gateways",
  none: "No transit gateways. One gateway connects any number of VPCs and other sites.",
  create: "Create transit gateway",
  help: "Everything that you attach can reach everything else, as far as security groups allow. Route tables can limit that later.",
  shareGroups: "Inbound rules may name the security groups of other attached VPCs",
  rename: "Change name",
  delete: "Delete transit gateway",
  goes: (name: string): string => `${name} is deleted with its default route table.`,
  attachment: {
    title: "Attachments",
    none: "Nothing is attached.",
    create: "Attach VPC",
    subnets: "Subnets",
    subnetsHelp: "Choose one in each zone. Instances in other zones cannot reach the gateway.",
    destination: "Route to the gateway",
    destinationHelp: "The VPC's route tables send this block to the gateway. It should contain the other VPCs and sites.",
    detach: "Detach",
    delete: "Detach VPC",
    goes: (name: string): string => `${name} can no longer use the gateway. Routes between the two stay, and drop their packets.`,
    noTable: "None, so its packets are dropped",
    tables: "Choose route tables",
    table: "Route table for its packets",
    propagating: "Route tables that get routes to it",
  },
  site: {
    create: "Connect site",
    help: "Creates a VPN connection to a router. The gateway's default route table gets routes to that site.",
  },
  table: {
    title: "Route tables",
    none: "No route tables.",
    create: "Create route table",
    delete: "Delete route table",
    goes: (name: string): string => `${name} is deleted with its routes.`,
    usedBy: (attachments: number): string => plural(attachments, "attachment"),
  },
  route: {
    title: "Routes",
    none: "No routes. Add one, or let an attachment propagate its routes to this table.",
    add: "Add route",
    blackhole: "Drop the packets (blackhole)",
    types: { static: "Static", propagated: "Propagated" } as Readonly<Record<string, string>>,
  },
};
