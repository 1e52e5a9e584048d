/** What search finds, and how it chooses and orders its results. */
import type { Page } from "../registry/page.ts";
import { hasWords } from "../words.ts";

export interface Hit {
  readonly kind: string;
  readonly name: string;
  readonly id: string;
  /** This text is searched, but not shown. */
  readonly more: string;
  readonly to: string;
}

/** Search shows at most this many results of one kind. */
export const mostOfAKind = 10;

export const pageHits = (pages: readonly Page[]): Hit[] => pages.filter((p) => p.keywords !== undefined).map((p) => ({
  kind: "page", name: p.title, id: "", more: `${p.group ?? ""} ${p.keywords}`, to: p.addresses[0],
}));

/** Returns the hits that have every word, and the number of further hits. Exact matches come first, then matching names. */
export function search(all: readonly Hit[], text: string): { shown: Hit[]; left: number } {
  const has = hasWords(text), wanted = text.trim().toLowerCase();
  const rank = (h: Hit): number => (h.name.toLowerCase() === wanted || h.id.toLowerCase() === wanted ? 0 : has(h.name) ? 1 : 2);
  const found = all.filter((h) => has(`${h.name} ${h.id} ${h.more}`)).map((hit) => ({ hit, rank: rank(hit) }));

  const counts = new Map<string, number>();
  const shown = found.sort((a, b) => a.rank - b.rank).map(({ hit }) => hit).filter((h) => {
    counts.set(h.kind, (counts.get(h.kind) ?? 0) + 1);
    return (counts.get(h.kind) ?? 0) <= mostOfAKind;
  });
  return { shown, left: found.length - shown.length };
}
