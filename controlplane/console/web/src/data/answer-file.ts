/** The answer file with which the installer sets up a machine that joins this cloud. */

export interface NewMachine {
  readonly hostname: string;
  /** Serial numbers. Naming a disk confirms that it is erased. */
  readonly disks: readonly string[];
  readonly address: string;
  readonly gateway: string;
  readonly sshKeys: readonly string[];
}

/** A JSON string is also a YAML string, so typed text cannot add a key. */
const quoted = (text: string): string => JSON.stringify(text);

/** The installer asks on the screen for each value that is empty here. */
export function answerFile(m: NewMachine, url: string, token: string, version: string): string {
  const lines = ["# Save this file as mica-install.yaml on the stick's volume MICA. Keep it private, because it has a join token."];
  if (m.hostname !== "") lines.push(`hostname: ${quoted(m.hostname)}`);
  if (m.disks.length > 0) lines.push(`disks: [${m.disks.map((serial) => `{serial: ${quoted(serial)}}`).join(", ")}]`, "erase: true");
  if (m.address !== "") {
    lines.push("network:", `  address: ${quoted(m.address)}`);
    if (m.gateway !== "") lines.push(`  gateway: ${quoted(m.gateway)}`, `  dns: [${quoted(m.gateway)}]`);
  }
  if (m.sshKeys.length > 0) lines.push("ssh-keys:", ...m.sshKeys.map((key) => `  - ${quoted(key)}`));

  // An image of the same release will do, even if this server runs a later commit of it.
  const release = version.match(/^\d+\.\d+\.\d+/)?.[0];
  if (release !== undefined) lines.push(`min-version: ${quoted(release)}`);
  lines.push("mica:", `  join: ${quoted(url)}`, `  token: ${quoted(token)}`);
  return `${lines.join("\n")}\n`;
}
