/** The texts about an instance's CD drives and hardware set. */

export const cdWords = {
  insert: "Insert CD",
  iso: "ISO",
  noISOs: "You have no ISO yet. Upload or import one under Instances > AMIs.",
  drive: "Drive",
  drivesFull: "Both drives hold a CD. Eject one first.",
  inserting: "Inserting the CD…",
  cd: (name: string) => (name === "" ? "CD" : `CD, ${name}`),
  eject: "Eject",
  ejectCD: "Eject CD",
  ejectText: (device: string, instance: string, deleted: boolean) =>
    `The CD is removed from ${device} of ${instance}, even if the guest is using it. ` +
    (deleted ? "Its volume is deleted. The ISO stays under Instances > AMIs." : "Its volume is kept."),
  ejecting: "Ejecting the CD…",
  ejectStuck: (id: string) => `The host has not ejected the CD yet. When it has, delete the volume ${id} under Storage > Volumes.`,
} as const;

export const hardwareWords = {
  label: "Hardware",
  open: "Change hardware…",
  action: "Change hardware",
  text: "The change takes effect when the instance is next started. A reboot is not enough.",
  virtio: "virtio",
  scsi: "SCSI (virtio-scsi)",
  compatible: "Compatible (SATA, e1000e)",
  help: "virtio is faster, but the guest needs its drivers to boot.",
  next: (set: string) => `${set} at the next start`,
  bootCD: "Boot from the CD first",
  bootCDHelp: "For a rescue system, or to repeat an installation. Otherwise the CD boots only if the root volume cannot.",
  bootsCD: "boots from the CD first",
  watchdog: "Reset the guest if it hangs",
  watchdogHelp: "Adds a watchdog device. A service in the guest must feed it, such as systemd with RuntimeWatchdogSec.",
  hasWatchdog: "starts with a watchdog",
} as const;
