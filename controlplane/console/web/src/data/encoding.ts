/** Base64, and random texts. */

/** Encodes bytes, or a text as UTF-8. */
export const toBase64 = (data: string | Uint8Array): string =>
  btoa(Array.from(typeof data === "string" ? new TextEncoder().encode(data) : data, (b) => String.fromCharCode(b)).join(""));

/** Also reads the alphabet for URLs. */
export const fromBase64 = (text: string): Uint8Array => Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));

export const randomHex = (bytes: number): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (b) => b.toString(16).padStart(2, "0")).join("");
