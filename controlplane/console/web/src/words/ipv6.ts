/** The texts about IPv6: the network forms, the launch form and the instance page. */

export const ipv6Words = {
  block: "IPv6 block",
  vpc: {
    wizardHelp: "The VPC gets a /56 and each subnet a /64. Private subnets can connect to the outside through an egress-only gateway.",
    editHelp: "Gives the VPC a /56. Then give each subnet a block, and add routes for ::/0. Rules that you have not changed will also allow IPv6.",
  },
  subnet: {
    blockHelp: "Gives the subnet the next free /64 of its VPC.",
    only: "IPv6 only",
    onlyHelp: "Instances get no IPv4 address, and cannot reach IPv4 destinations.",
    assign: "Assign an IPv6 address on launch",
    noVpcBlock: "The VPC has no IPv6 block. Add one with Edit under Network > VPCs.",
    full: "The VPC has no free IPv6 block for another subnet.",
  },
  egress: {
    title: "Egress-only gateways",
    none: "No egress-only gateways.",
    create: "Create egress-only gateway",
    help: "Lets instances open IPv6 connections to the outside, and accepts none from there. A subnet uses it after you add a route for ::/0.",
    delete: "Delete egress-only gateway",
    goes: (name: string) => `${name} will be deleted. Routes to it will drop traffic.`,
  },
  launch: {
    assign: "Assign an IPv6 address",
    help: "The ports above are opened only for IPv4. To open a port for IPv6, use the source ::/0 on the instance's Network tab.",
  },
  instance: {
    title: "IPv6",
    nic: (index: string) => `Interface ${index}`,
    none: "No IPv6 address.",
    primary: "primary",
    assign: "Assign IPv6 address",
    address: "Address or prefix",
    addressHelp: (block: string) => `An address or a /80 in ${block}. Leave this empty for a random address.`,
    unassign: "Unassign",
    unassignAddress: "Unassign IPv6 address",
    goes: (address: string) => `${address} will be removed from the instance. Its connections will end.`,
  },
  anyone: "Any IPv6 address",
} as const;
