/** The texts about an instance's size, role and user data, and about access to its serial console. */
import { plural } from "../words.ts";
import { memorySize } from "./sizes.ts";

const sentence = (text: string): string => text.replace(/^./, (c) => c.toUpperCase()).replace(/\.?$/, ".");

export const sizeWords = {
  dedicated: ", dedicated cores",
  vcpus: "vCPUs",
  memory: "Memory (GiB)",
  memoryHelp: "Such as 6, 1.5 or 512M",
  size: (vcpus: number, mib: number) => `${plural(vcpus, "vCPU")}, ${memorySize(mib)}`,
  badVCPUs: "Enter the number of vCPUs as a whole number, such as 3.",
  badMemory: "Enter the memory in GiB or with a unit, such as 6, 1.5 or 512M.",
};

export const settingWords = {
  launchLike: "Launch one like this",
  readOnly: (why: string) => `This output is read-only. ${sentence(why)}`,
  noConnection: "The connection to the serial console failed.",
  noSerialPort: "The guest has no serial port now, because it is restarting or simulated.",
  none: "None",
  size: {
    open: "Change size…",
    action: "Change size",
    byNumbers: "Choose by vCPUs and memory",
    becomes: (from: string, to: string) => (from === to ? `The instance type is now ${from}.` : `The instance type changes from ${from} to ${to}.`),
    unchanged: "The instance already has this size.",
  },
  role: {
    label: "IAM role",
    profile: "Instance profile",
    open: "Change role…",
    action: "Change IAM role",
    text: "Programs on the instance get the new role's permissions, and can no longer get credentials for the old role. The instance does not restart.",
    help: "Only roles that belong to an instance profile are listed.",
    inProfile: (role: string, profile: string) => (role === profile ? role : `${role} (profile ${profile})`),
  },
  userData: {
    label: "User data",
    show: "Show",
    hide: "Hide",
    open: "Edit user data…",
    action: "Save user data",
    bytes: (n: number) => plural(n, "byte"),
    binary: "It is not text, so it cannot be shown.",
    replacesBinary: "The current user data is not text. Saving replaces it.",
    once: "cloud-init runs most user data only at the first boot. To run it again, use “cloud-init clean --reboot” in the instance.",
    unchanged: "The user data has not changed.",
    overtaken: "Someone else changed the user data while you were editing. Copy your text, and open this dialog again.",
  },
  restart: {
    action: (action: string) => `${action} and restart`,
    warning: (name: string) => `${name} will shut down and start again.`,
    keepOpen: "Keep this page open until it runs.",
    address: (address: string) => `Its public address ${address} will change, unless it is an Elastic IP address.`,
    store: "Any data on its instance store disks will be lost.",
    group: (group: string) => `Its scaling group ${group} may terminate and replace it.`,
    stopping: "Stopping the instance",
    starting: "Starting the instance",
    restoring: "Restoring the previous setting",
    timeout: (state: string) => `The instance is still ${state} after 10 minutes.`,
    unexpected: (state: string, why: string) => sentence(`The instance is ${state}${why === "" ? "" : `: ${why}`}`),
    restored: (cause: string) => `${sentence(cause)} The instance runs again with its previous setting.`,
    notRestored: (cause: string, why: string) => `${sentence(cause)} The instance could not be started with its previous setting either: ${why}`,
  },
};
