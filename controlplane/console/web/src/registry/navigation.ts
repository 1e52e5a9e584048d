/** The navigation and the keyboard shortcuts, as the pages declare them. */
import { mainGroups, rareGroups, type Group, type Page } from "./page.ts";

export interface Section {
  readonly group: Group;
  /** The group is behind the entry "More". */
  readonly rare: boolean;
  readonly pages: readonly [Page, ...Page[]];
}

/** Returns the groups that have one of the pages. */
export const sectionsOf = (pages: readonly Page[]): Section[] => [...mainGroups, ...rareGroups].flatMap((group, n) => {
  const [first, ...others] = pages.filter((p) => p.group === group);
  return first === undefined ? [] : [{ group, rare: n >= mainGroups.length, pages: [first, ...others] }];
});

export const parentOf = (pages: readonly Page[], page: Page): Page | undefined => pages.find((p) => p.addresses[0] === page.parent);

/** Returns the page that a key opens. `before` is the key that was pressed before it. */
export const shortcutOf = (pages: readonly Page[], before: string, key: string): Page | undefined =>
  pages.find((p) => p.keys === before + key) ?? pages.find((p) => p.keys === key);
