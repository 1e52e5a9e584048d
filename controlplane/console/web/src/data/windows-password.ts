/** Decrypts the password of a Windows instance. The private key stays in this page. WebCrypto lacks RSA with EC2's padding. */
import { windowsWords as w } from "../words/windows.ts";
import { fromBase64 } from "./encoding.ts";

interface RSAKey { readonly modulus: bigint; readonly exponent: bigint }

const toNumber = (bytes: Uint8Array): bigint => bytes.reduce((n, b) => (n << 8n) | BigInt(b), 0n);

/** Reads a key file's fields one after another. */
class Fields {
  constructor(private rest: Uint8Array) {}
  take(length: number): Uint8Array {
    if (length > this.rest.length) throw new Error(w.notAKey);
    const taken = this.rest.subarray(0, length);
    this.rest = this.rest.subarray(length);
    return taken;
  }
  /** The content of a DER element. */
  der(): Uint8Array {
    const length = this.take(2)[1] ?? 0;
    return this.take(length < 0x80 ? length : Number(toNumber(this.take(length - 0x80))));
  }
  /** A string or number in SSH's encoding. */
  ssh(): Uint8Array {
    return this.take(Number(toNumber(this.take(4))));
  }
  sshText(): string {
    return new TextDecoder().decode(this.ssh());
  }
}

/** PKCS #1: the version, the modulus, the public exponent and the private exponent. */
function pkcs1(bytes: Uint8Array): RSAKey {
  const f = new Fields(new Fields(bytes).der());
  const [, modulus, , exponent] = [f.der(), f.der(), f.der(), f.der()];
  return { modulus: toNumber(modulus), exponent: toNumber(exponent) };
}

/** The DER encoding of the object identifier rsaEncryption, 1.2.840.113549.1.1.1. */
const rsaEncryption = 0x2a864886f70d010101n;

/** PKCS #8: the version, the algorithm and the key. */
function pkcs8(bytes: Uint8Array): RSAKey {
  const f = new Fields(new Fields(bytes).der());
  const [, algorithm, key] = [f.der(), f.der(), f.der()];
  if (toNumber(new Fields(algorithm).der()) !== rsaEncryption) throw new Error(w.notRSA);
  return pkcs1(key);
}

/** OpenSSH's own format, as PROTOCOL.key describes it. */
function openSSH(bytes: Uint8Array): RSAKey {
  const file = new Fields(bytes);
  file.take("openssh-key-v1\0".length);
  const [cipher, , , , , secret] = [file.sshText(), file.ssh(), file.ssh(), file.take(4), file.ssh(), file.ssh()];
  if (cipher !== "none") throw new Error(w.passphrase);
  const f = new Fields(secret);
  f.take(8); // two check numbers
  if (f.sshText() !== "ssh-rsa") throw new Error(w.notRSA);
  const [modulus, , exponent] = [f.ssh(), f.ssh(), f.ssh()];
  return { modulus: toNumber(modulus), exponent: toNumber(exponent) };
}

function readKey(text: string): RSAKey {
  if (/BEGIN ENCRYPTED|Proc-Type: 4,ENCRYPTED/.test(text)) throw new Error(w.passphrase);
  const [, kind = "", body] = /-----BEGIN (RSA |OPENSSH |)PRIVATE KEY-----([\sA-Za-z0-9+/=]+)-----END/.exec(text) ?? [];
  if (body === undefined) throw new Error(w.notAKey);
  return (kind === "RSA " ? pkcs1 : kind === "OPENSSH " ? openSSH : pkcs8)(fromBase64(body.replace(/\s/g, "")));
}

function power(base: bigint, key: RSAKey): bigint {
  let result = 1n;
  for (const bit of key.exponent.toString(2)) {
    result = (result * result) % key.modulus;
    if (bit === "1") result = (result * base) % key.modulus;
  }
  return result;
}

/** Decrypts PasswordData with a private key in PEM or OpenSSH's format. */
export function decryptPassword(data: string, keyFile: string): string {
  const key = readKey(keyFile), encrypted = fromBase64(data);
  if (key.modulus === 0n) throw new Error(w.notAKey);
  const hex = power(toNumber(encrypted), key).toString(16).padStart(2 * encrypted.length, "0");
  const padded = Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));
  // RFC 8017, section 7.2.2: 00 02, at least eight bytes that are not zero, 00, and the message.
  const end = padded.indexOf(0, 2);
  if (padded[0] !== 0 || padded[1] !== 2 || end < 10) throw new Error(w.wrongKey);
  return new TextDecoder().decode(padded.subarray(end + 1));
}
