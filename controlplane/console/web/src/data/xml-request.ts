/** Writes the bodies of REST-XML requests. */
import type { Node } from "./api.ts";

/** The content of an XML element. A list repeats its key's element, and an undefined member is left out. */
export interface Members { readonly [name: string]: Content | readonly Content[] | undefined }
type Content = string | number | boolean | Members;

export function element(name: string, content: Members[string]): string {
  if (content === undefined) return "";
  if (Array.isArray(content)) return (content as readonly Content[]).map((item) => element(name, item)).join("");
  if (typeof content !== "object") return `<${name}>${String(content).replace(/[<>&\r]/g, (c) => `&#${c.charCodeAt(0)};`)}</${name}>`;
  return `<${name}>${Object.entries(content as Members).map(([key, value]) => element(key, value)).join("")}</${name}>`;
}

/** Converts a part of a response, so that it can be sent back unchanged. */
export const membersOf = (node: Node): Members =>
  Object.fromEntries(node.list().map(({ name }) => [name, node.all(name).map((m) => (m.list().length === 0 ? m.text() : membersOf(m)))]));
