/** The addresses by which `mica import` knows its sources. Each is the shortest, because Mica recognizes an earlier import by it. */

export interface Login {
  readonly host: string;
  readonly user: string;
  readonly port: number;
}

function authority({ host, user, port }: Login, defaultPort: number): string {
  const isIPv6 = /^[\da-f]*:[\da-f]*:[\da-f:.]*$/i.test(host);
  return [
    user === "" ? "" : `${encodeURIComponent(user)}@`,
    isIPv6 ? `[${host}]` : host,
    port === defaultPort ? "" : `:${port}`,
  ].join("");
}

const encodePath = (path: string): string =>
  path.split("/").filter((name) => name !== "").map((name) => `/${encodeURIComponent(name)}`).join("");

export const proxmoxAddress = (at: Login): string => `proxmox://${authority({ ...at, user: at.user === "root" ? "" : at.user }, 22)}`;

export const libvirtAddress = (at: Login): string => `qemu+ssh://${authority(at, 22)}/system`;

export const vmxAddress = (at: Login, file: string): string => `ssh://${authority(at, 22)}${encodePath(file)}`;

/** `path` is the place of an ESXi host in vCenter's inventory. It is null if `at` is the ESXi host itself. */
export function vmwareAddress(at: Login, path: string | null, verify: boolean): string {
  const address = path === null ? `esx://${authority(at, 443)}` : `vpx://${authority(at, 443)}${encodePath(path)}`;
  return verify ? address : `${address}?no_verify=1`;
}

export const needsPassword = (address: string): boolean => /^(vpx|esx):/i.test(address);
