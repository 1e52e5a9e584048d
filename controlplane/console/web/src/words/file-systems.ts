/** The texts of the pages for file systems. */
export const fileWords = {
  title: "File systems", one: "File system", none: "No file systems. Several instances can mount one file system with NFS.",
  missing: "This file system does not exist.", name: "Name", state: "State", used: "Used", size: "Size", tags: "Tags",
  key: "KMS key", unencrypted: "Not encrypted", encrypt: "Encrypt",
  create: "Create file system", sizeHelp: "Only stored data takes space. You can increase the size later, but not reduce it.",
  grow: "Increase size", growHelp: "Clients wait while the server restarts.",
  goes: (name: string): string => `All files in ${name} will be deleted.`,
  mount: "To mount it, install nfs-common in an instance, and run:",
  targets: "Mount targets", noTargets: "No mount targets. Add one so that the instances of a VPC can mount this file system.",
  addTarget: "Add mount target", subnet: "Subnet", zone: "Zone", address: "Address",
  groups: "Security groups", groupsHelp: "One of them must allow TCP port 2049 from the clients.", editGroups: "Change security groups",
  targetGoes: (address: string): string => `Programs that use a mount of ${address} will hang. Unmount it first.`,
} as const;
