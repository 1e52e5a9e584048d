/** The texts of the search results. */
import { plural } from "../words.ts";

export const searchWords = {
  title: (text: string) => `Search results for “${text}”`,
  looking: "Searching…",
  none: "No page or resource has a matching ID, name, address or tag.",
  more: (n: number) => `${plural(n, "more result")}. Add a search term to narrow the list.`,
  incomplete: (kinds: readonly string[]) => `The results are incomplete, because these could not be listed: ${kinds.join(", ")}. Search again.`,
  asFleet: (n: number) => `View ${plural(n, "instance")} in all accounts`,
  asList: (n: number) => `View ${plural(n, "instance")} as a list`,
} as const;
