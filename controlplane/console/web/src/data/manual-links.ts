/** Translates the links of the manual's Markdown files into addresses of the console. */

/** Returns the address of a file, whose path is relative to the folder docs. */
export const manualAddress = (file: string): string => (file === "README.md" ? "/manual" : `/manual/${file.replace(/\.md$/, "")}`);

/** Makes a heading's anchor as GitHub does, because the manual's links are written for that. */
export const anchorOf = (heading: string): string => heading.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");

/** Returns where a link in the file `from` leads. It returns null for a target that the console lacks, such as a source file. */
export function targetOf(link: string, from: string, files: readonly string[]): string | null {
  if (/^https?:\/\//.test(link) || link.startsWith("#")) return link;

  const url = new URL(link, `file:///docs/${from}`);
  const file = url.pathname.replace(/^\/docs\//, "");
  if (url.protocol !== "file:" || !files.includes(file)) return null;
  return file.endsWith(".md") ? manualAddress(file) + url.hash : `/console/manual/${file}`;
}
