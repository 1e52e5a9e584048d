/** Parses the course in docs/lab.md for the page that shows it beside the live system. */
import manual from "../../../../../docs/lab.md";

export type Block = { readonly kind: "text" | "command" | "output"; readonly text: string };
interface Lesson { readonly id: string; readonly title: string; readonly blocks: readonly Block[] }

const command = /^(mica|aws|curl|alias|cat|ssh) /;

/** An example begins with the command to type. The rest is the command's output. */
function example(lines: readonly string[]): Block[] {
  const out: { kind: "command" | "output"; text: string }[] = [];
  let until = ""; // a command continues to the end of its here-document, or after a backslash
  for (const line of lines) {
    const last = out.at(-1);
    if (until !== "" && last !== undefined) {
      last.text += `\n${line}`;
      if (until === "\\" ? !line.endsWith("\\") : line === until) until = "";
      continue;
    }
    const kind = command.test(line) ? "command" : "output";
    if (kind === "output" && last?.kind === "output") last.text += `\n${line}`;
    else if (line.trim() !== "") out.push({ kind, text: line });
    if (kind === "command") until = line.match(/<<'(\w+)'/)?.[1] ?? (line.endsWith("\\") ? "\\" : "");
  }
  return out;
}

function blocksOf(text: string): Block[] {
  const out: Block[] = [];
  let code: string[] = [];
  for (const part of text.replace(/^\n+|\s+$/g, "").split("\n\n")) {
    if (part.startsWith("    ")) {
      code.push(...part.split("\n").map((l) => l.slice(4)), "");
      continue;
    }
    out.push(...example(code));
    code = [];
    if (!part.startsWith("|")) out.push({ kind: "text", text: part.replace(/\n/g, " ") });
  }
  return [...out, ...example(code)].map((b) => ({ ...b, text: b.text.trimEnd() }));
}

const sections = manual.split(/^## /m).slice(1).map((s): Lesson => {
  const end = s.indexOf("\n"), title = s.slice(0, end).replace(/^Exercise \d+: /, "");
  return { id: title.toLowerCase().replace(/[^a-z]+/g, "-"), title: title.charAt(0).toUpperCase() + title.slice(1), blocks: blocksOf(s.slice(end)) };
});

/** The instructions for starting a lab. */
export const before = sections[0];
export const lessons: readonly Lesson[] = sections.filter((_, n) => (manual.match(/^## .*/gm)?.[n] ?? "").startsWith("## Exercise "));
