/** The navigation and the keyboard shortcuts, as the pages declare them. */
import type { Group, Page } from "./page.ts";

/** A group of pages, or one page outside all groups. */
export interface Section {
  readonly group: Group | "top";
  readonly pages: Page[];
}

export function sectionsOf(pages: readonly Page[]): Section[] {
  const sections: Section[] = [];
  for (const page of pages) {
    if (page.group === undefined) continue;
    const section = sections.find((s) => s.group === page.group && s.group !== "top");
    if (section === undefined) sections.push({ group: page.group, pages: [page] });
    else section.pages.push(page);
  }
  return sections;
}

export const parentOf = (pages: readonly Page[], page: Page): Page | undefined => pages.find((p) => p.addresses[0] === page.parent);

/** Returns the page that a key opens. `before` is the key that was pressed before it. */
export const shortcutOf = (pages: readonly Page[], before: string, key: string): Page | undefined =>
  pages.find((p) => p.keys === before + key) ?? pages.find((p) => p.keys === key);
