/** Parses the API's responses. The browser's parser builds a document for each response, which takes fourteen times as long. */

export interface Element {
  readonly name: string;
  text: string;
  readonly members: Element[];
}

const named: Readonly<Record<string, string>> = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };

/** Decodes the entities in a text. Only XML's five predefined entity names occur. */
const plain = (text: string): string =>
  text.includes("&") ? text.replace(/&(?:#x([0-9a-f]+)|#(\d+)|(\w+));/gi, (all, hex?: string, decimal?: string, name?: string) => (name !== undefined ? (named[name] ?? all) : String.fromCodePoint(hex !== undefined ? parseInt(hex, 16) : Number(decimal)))) : text;

/** Returns the root element. Responses contain only elements with text or child elements, and no comments. */
export function parse(text: string): Element {
  const above: Element = { name: "", text: "", members: [] };
  const open = [above];
  for (let at = text.indexOf("<"); at >= 0; at = text.indexOf("<", at + 1)) {
    const next = text.charAt(at + 1);
    if (next === "?" || next === "!") continue;
    if (next === "/") {
      open.pop();
      continue;
    }
    const end = text.indexOf(">", at), empty = text.charAt(end - 1) === "/";
    const tag = text.slice(at + 1, empty ? end - 1 : end), space = tag.search(/\s/);
    const e: Element = { name: space < 0 ? tag : tag.slice(0, space), text: "", members: [] };
    open.at(-1)?.members.push(e);
    if (empty) continue;
    open.push(e);
    const after = text.indexOf("<", end);
    if (text.charAt(after + 1) === "/") e.text = plain(text.slice(end + 1, after));
    at = after - 1;
  }
  return above.members[0] ?? above;
}

/** Returns the first element with a name, at any depth. */
export function find(e: Element, name: string): Element | undefined {
  if (e.name === name) return e;
  for (const m of e.members) {
    const found = find(m, name);
    if (found !== undefined) return found;
  }
  return undefined;
}
