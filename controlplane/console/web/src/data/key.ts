/** Generates SSH keys in the browser. The private key leaves the page only as a downloaded file. */
import { fromBase64, toBase64 } from "./encoding.ts";

const text = new TextEncoder();
const join = (...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> => {
  const out = new Uint8Array(parts.reduce((n, p) => n + p.length, 0));
  let at = 0;
  for (const p of parts) {
    out.set(p, at);
    at += p.length;
  }
  return out;
};
const number = (n: number): Uint8Array => new Uint8Array([n >>> 24, n >>> 16, n >>> 8, n]);
/** A string in SSH's encoding: its length, then its bytes. */
const field = (b: Uint8Array | string): Uint8Array => {
  const bytes = typeof b === "string" ? text.encode(b) : b;
  return join(number(bytes.length), bytes);
};

interface KeyPair {
  readonly publicLine: string;
  readonly privateFile: string;
}

/** The launch form marks a pasted key in its name. The user has no .pem file for such a key, so the SSH command names none. */
export const pastedSuffix = "pasted-key";
export const isPasted = (name: string): boolean => name.includes(`-${pastedSuffix}`);

/** `mica launch` imports the user's own SSH key, and names the key pair after the key's digest. */
export const isFromCommand = (name: string): boolean => /^mica-[0-9a-f]{16}$/.test(name);

/** Browsers generate keys only on pages that are served over HTTPS or from localhost. */
export const canMakeKeys = (): boolean => window.isSecureContext;

export async function makeKey(comment: string): Promise<KeyPair> {
  const made = (await crypto.subtle.generateKey("Ed25519", true, ["sign", "verify"])) as CryptoKeyPair;
  const { x, d } = await crypto.subtle.exportKey("jwk", made.privateKey);
  const open = fromBase64(x ?? ""), secret = fromBase64(d ?? "");
  const kind = "ssh-ed25519", blob = join(field(kind), field(open));
  const check = crypto.getRandomValues(new Uint8Array(4));
  let inner = join(check, check, field(kind), field(open), field(join(secret, open)), field(comment));
  const rest = (8 - (inner.length % 8)) % 8;
  inner = join(inner, Uint8Array.from({ length: rest }, (_, n) => n + 1));
  const whole = join(text.encode("openssh-key-v1\0"), field("none"), field("none"), field(""), number(1), field(blob), field(inner));
  return {
    publicLine: `${kind} ${toBase64(blob)} ${comment}`,
    privateFile: `-----BEGIN OPENSSH PRIVATE KEY-----\n${toBase64(whole).replace(/.{70}/g, "$&\n").trimEnd()}\n-----END OPENSSH PRIVATE KEY-----\n`,
  };
}

/** Saves a file as a browser download. */
export function save(name: string, content: string, type = "application/x-pem-file"): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
