/** Finds the page of an address. */
import type { Page } from "./page.ts";

export interface Route {
  readonly page: Page;
  /** The address of the page's declaration that matched. */
  readonly address: string;
  readonly params: Readonly<Record<string, string>>;
}

const variable = /^\{(\w+)(?::(.*))?\}$/;
const segmentsOf = (path: string): string[] => path.split("/").filter((segment) => segment !== "");

function decoded(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment; // a stray percent sign
  }
}

/** Returns the values of an address's names, and a score that is higher for a more specific address. */
function match(address: string, segments: readonly string[], query: URLSearchParams): [Record<string, string>, number] | null {
  const [path = "", required] = address.split("?"), wanted = segmentsOf(path);
  if (wanted.length !== segments.length) return null;

  const params: Record<string, string> = {};
  let score = 0;
  for (const [n, segment] of segments.entries()) {
    const [, name, prefix = ""] = wanted[n]?.match(variable) ?? [];
    if (name === undefined ? segment !== wanted[n] : !segment.startsWith(prefix)) return null;
    if (name !== undefined) params[name] = segment;
    score += name === undefined ? 4 : prefix === "" ? 0 : 2;
  }
  if (required === undefined) return [params, score];

  const [key = "", value] = required.split("="), name = key.match(variable)?.[1], given = query.get(name ?? key);
  if (given === null || value !== undefined && given !== value) return null;
  if (name !== undefined) params[name] = given;
  return [params, score + 1];
}

/** An unknown address leads to the nearest page above it. One of the pages must have the address "/". */
export function routeOf(pages: readonly Page[], url: Pick<URL, "pathname" | "searchParams">): Route {
  for (const segments = segmentsOf(url.pathname).map(decoded); ; segments.pop()) {
    const matches = pages.flatMap((page) => [...page.addresses, ...page.aliases ?? []].flatMap((address) => {
      const found = match(address, segments, url.searchParams);
      return found === null ? [] : [{ page, address, params: found[0], score: found[1] }];
    }));
    const best = matches.sort((a, b) => b.score - a.score)[0];
    if (best === undefined) continue;

    const names = best.page.addresses.flatMap((address) => address.match(/(?<=\{)\w+/g) ?? []);
    return { page: best.page, address: best.address, params: { ...Object.fromEntries(names.map((name) => [name, ""])), ...best.params } };
  }
}
