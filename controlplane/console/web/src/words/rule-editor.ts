/** The texts of the editor for the rules of security groups and network ACLs. */
export const ruleWords = {
  number: "Rule number",
  numberShort: "Number",
  needsPort: "Enter a port, or a range such as 8000-8100. For all ports, enter 0-65535.",
  hasNoPorts: (protocol: string, ports: string) => `“${protocol}” cannot be limited to port ${ports}. Choose TCP or UDP, or clear the port.`,
  needsPeer: "Enter an address or a CIDR block. For any address, enter 0.0.0.0/0.",
  onlyAddresses: "A network ACL accepts only addresses and CIDR blocks.",
  badNumber: "Enter a rule number from 1 to 32766.",
  addWide: "Add this wide rule",
  wide: (allows: boolean, egress: boolean, what: string) =>
    `This rule ${allows ? "allows" : "denies"} ${what} ${egress ? "to" : "from"} any address, including the internet.`,
  allTraffic: "all traffic",
  allPorts: (protocol: string) => `all ${protocol.toUpperCase()} ports`,
};
