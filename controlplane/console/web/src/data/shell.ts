/** Shell text for advice, such as an ssh command. The equivalent commands of pages and actions come from the server. */

/** A terminal acts on these characters when they are pasted, even between quotes. */
const keys = /[\0-\x09\x0b-\x1f\x7f-\x9f]/;

const octal = (character: string): string =>
  [...new TextEncoder().encode(character)].map((byte) => `\\${byte.toString(8).padStart(3, "0")}`).join("");

/** Quotes a text for a shell, if it needs that. */
export function quoted(text: string): string {
  if (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(text)) return text;
  if (!keys.test(text)) return `'${text.replaceAll("'", "'\\''")}'`;
  return `$'${[...text].map((c) => (keys.test(c) || "'\\!".includes(c) ? octal(c) : c)).join("")}'`;
}

/** The tag of a template that quotes each of its values. */
export const sh = (parts: TemplateStringsArray, ...values: readonly (string | number)[]): string =>
  parts.reduce((text, part, n) => text + quoted(String(values[n - 1])) + part);
