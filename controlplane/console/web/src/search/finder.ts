/** What a finder is, and the ways to build one. */
import { cloud } from "../data/cloud.ts";
import type { Tag } from "../data/tags.ts";

export interface Found {
  readonly id: string;
  readonly name: string;
  /** This text is searched, but not shown. */
  readonly more?: string;
  /** The resource's own page. Without one, the link leads to the page that lists the resource, filtered by the ID. */
  readonly to?: string;
}

export interface Finder {
  readonly kind: string;
  readonly list: () => Promise<readonly Found[]>;
}

export const global = <T>(kind: string, list: () => Promise<readonly T[]>, found: (item: T) => Found): Finder =>
  ({ kind, list: async () => (await list()).map(found) });

export const regional = <T>(kind: string, list: (region: string) => Promise<readonly T[]>, found: (item: T, region: string) => Found): Finder =>
  ({ kind, list: () => cloud.inAllRegions(async (region) => (await list(region)).map((item) => found(item, region))) });

export const tagText = (tags: readonly Tag[] = []): string => tags.map((t) => `${t.Key}=${t.Value}`).join(" ");

export const byName = (name: string): Found => ({ id: name, name });
