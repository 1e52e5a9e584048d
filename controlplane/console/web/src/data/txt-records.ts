/** Turns what people paste for a TXT record into the quoted strings that DNS needs. */

const mostBytes = 255;

/** Matches quoted strings, as in a zone file. Parentheses may surround them. */
const strings = /^\(?\s*("(?:[^"\\]|\\.)*"\s*)+\)?$/;

/** Splits the content of a quoted string. An escape counts as one byte, and no character is cut. */
function split(content: string): string[] {
  const parts = [""];
  let bytes = 0;
  for (const [unit] of content.matchAll(/\\\d{3}|\\.|./gsu)) {
    const size = unit.startsWith("\\") ? 1 : new TextEncoder().encode(unit).length;
    if (bytes + size > mostBytes) {
      parts.push("");
      bytes = 0;
    }
    parts[parts.length - 1] += unit;
    bytes += size;
  }
  return parts;
}

/** Quotes a value unless it is quoted already, and splits each string that is too long. */
export function txtValue(typed: string): string {
  const contents = strings.test(typed)
    ? [...typed.matchAll(/"((?:[^"\\]|\\.)*)"/g)].map(([, content = ""]) => content)
    : [typed.replace(/["\\]/g, "\\$&")];
  return contents.flatMap(split).map((part) => `"${part}"`).join(" ");
}

/** Returns a record's values, of which each line has one. Lines in parentheses belong together, as opendkim prints them. */
export function recordValues(type: string, typed: string): string[] {
  const isText = type === "TXT" || type === "SPF";
  const joined = isText ? typed.replace(/^\s*\(\s*"[^]*?"\s*\)/gm, (group) => group.replace(/\s*\n\s*/g, " ")) : typed;
  const lines = joined.split("\n").map((line) => line.trim()).filter((line) => line !== "");
  return isText ? lines.map(txtValue) : lines;
}
