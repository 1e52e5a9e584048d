/** Texts about host devices: GPUs, USB devices and whole disks. */
export const deviceWords = {
  title: "Devices",
  none: "No devices are offered to instances. Add a GPU, a USB device or a whole disk of a host.",
  columns: { device: "Device", host: "Host", class: "Class", state: "State", user: "Used by" },
  states: {
    free: "free", "in-use": "in use", releasing: "waiting for the host", kept: "kept for a stopped instance",
    "needs-wipe": "needs a wipe", disabled: "disabled", "out-of-service": "out of service",
  } as Readonly<Record<string, string>>,
  grantedTo: (account: string) => `granted to ${account}`,
  add: {
    action: "Add device",
    text: "A guest gets the whole device, and the host cannot use it meanwhile. Devices that the host needs are not listed. " +
      "The command mica host device ls shows them with the reason.",
    noDevice: "This host has no other device that a guest can have.",
    classHelp: "Lowercase letters, digits and hyphens, such as gpu-12g or zigbee.",
    account: "Offer it to",
    accountHelp: "Instance types ask for devices by class. An account with a grant selects the device by that name at launch.",
    types: "Instance types, for all accounts",
    only: (account: string) => `Only the account ${account}`,
    noWipe: "Pass it between accounts without a wipe",
  },
  remove: { label: "Remove", action: "Remove device", text: (name: string) => `Instances can no longer use ${name}. You can add it again later.` },
  wiped: {
    label: "Mark as wiped",
    text: (name: string, account: string) =>
      `${name} may still contain data or firmware from the account ${account}. Mica erases nothing. Continue only if you have wiped the device.`,
  },
  disable: "Disable",
  enable: "Enable",
  launchHelp: "The instance runs on the host of these devices, and keeps them while it is stopped. It cannot migrate or hibernate.",
  instance: {
    action: "Change devices",
    text: "The change takes effect at the next start.",
    none: "none",
    noGrants: "The operator has granted no devices to this account.",
  },
};
