/** The texts about LANs: the operator's list, the launch form and the instance page. */
import { plural } from "../words.ts";

export const lanWords = {
  title: "LANs",
  about: "An instance on a LAN gets its address from the LAN’s DHCP server. Security groups do not apply there.",
  none: "There are no LANs. Add one to connect instances to your own network.",
  noneGranted: "Your account has no LANs. The operator can grant one.",
  columns: { name: "Name", device: "Device", hosts: "Hosts", accounts: "Accounts", instances: "Instances", arn: "Outpost ARN" },
  usable: (n: number, of: number) => `${n} of ${of} usable`,
  checking: "the host has not checked its device yet",
  inVLAN: (id: number) => `VLAN ${id}`,
  perHost: "differs by host",
  form: {
    add: "Add LAN",
    edit: "Edit LAN",
    editShort: "Edit",
    editText: "Changes apply to running instances at once. An account that you remove is disconnected from the LAN.",
    name: "Name",
    device: "Device",
    deviceHelp: "The Ethernet device or bridge that leads to the LAN on every host, such as eth0. Wi-Fi does not work.",
    vlan: "VLAN ID",
    vlanHelp: "Leave this empty for untagged frames.",
    hosts: "Exceptions",
    hostsHelp: "One line for each host that differs: HOST=DEVICE, or HOST=none if the host does not have the LAN.",
    badHost: (line: string) => `“${line}” is not in the form HOST=DEVICE.`,
    accounts: "Accounts",
    accountsHelp: "Their instances can do anything that a machine plugged into the LAN can do.",
    remove: "Remove LAN",
    removeShort: "Remove",
    removes: (name: string, instances: number) =>
      `Nobody can use the LAN ${name} afterwards.${instances === 0 ? "" : ` This permanently disconnects ${plural(instances, "instance")}.`}`,
  },
  launch: {
    lan: "LAN",
    noLAN: "No LAN",
    only: "Only on the LAN (for appliances)",
    second: "The instance gets a second interface on the LAN, with an address from the LAN’s DHCP server.",
    onlyHelp: "The instance has no metadata service, so it gets no SSH key, console password, role or user data.",
    needsSubnet: (name: string) => `Launches on the LAN ${name} need a subnet for it. Create the subnet under Network in this form.`,
    createSubnet: "Create the LAN’s subnet",
    open: (name: string) => `Every machine on the LAN ${name} can connect to all ports.`,
  },
  instance: {
    title: "LAN",
    line: (index: string, mac: string) => `interface ${index}, MAC address ${mac}`,
    notGranted: "Disconnected: the operator has revoked or removed this LAN",
    help: "The LAN’s DHCP server gives the instance its address there. Look it up in your router by the MAC address. " +
      "Security groups do not apply on the LAN.",
  },
};
