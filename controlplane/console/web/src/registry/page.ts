/** What a page declares about itself. Routing, navigation, shortcuts, search and the browser tests derive from it. */
import type { ComponentType } from "preact";
import type { Session } from "../data/types.gen.ts";
import type { Finder } from "../search/finder.ts";
import type { finders } from "../search/finders.ts";

/** The entries of the navigation, in their order. The pages of an entry appear below it while one of them is open. */
export const mainGroups = ["Home", "Hosts", "Instances", "Storage", "Network", "Backups", "Monitoring", "Jobs", "Accounts"] as const;

/** The groups behind the entry "More", in their order. */
export const rareGroups = [
  "Load balancing", "Advanced network", "Automation", "Security", "Costs", "Help", "My account",
] as const;

export type Group = (typeof mainGroups)[number] | (typeof rareGroups)[number];

/** "teachers" includes the operator. A page for "anyone" needs no session, and has no frame. */
export type Audience = "anyone" | "users" | "teachers" | "operator";

/** The names in the braces of an address. */
type Names<Address> = Address extends `${string}{${infer Name}}${infer Rest}`
  ? (Name extends `${infer Bare}:${string}` ? Bare : Name) | Names<Rest>
  : never;

export interface Page<Address extends string = string> {
  /**
   * In an address, {name} stands for one segment, and {name:prefix} for a segment with that prefix. After a question mark,
   * key=value requires that value, key requires any value, and {key} also passes the value on. The view gets each name as a
   * property, which is empty if the current address lacks the name. Links lead to the first address.
   */
  readonly addresses: readonly [Address, ...Address[]];
  /** Addresses that older links use. */
  readonly aliases?: readonly string[];
  readonly title: string;
  /** Home comes with the first download. All other views load when they are opened. */
  readonly view: "Home" | (() => Promise<ComponentType<Readonly<Record<Names<Address>, string>>>>);
  /** The default is "users". */
  readonly audience?: Audience;

  /** The page's place in the navigation. Within a group, pages have the order of pages.ts. */
  readonly group?: Group;
  /** For the page of one resource: the first address of the page that lists it. */
  readonly parent?: string;
  /** A phone has the page in its bottom bar. */
  readonly phone?: true;
  /** The keys that open the page, one after the other. */
  readonly keys?: string;

  /** The words under which search finds the page, besides its title and group. Search does not find a page without them. */
  readonly keywords?: string;
  /** The page's resources, which search finds too. An entry names a finder of the core, or loads a service's own finder. */
  readonly finds?: readonly (keyof typeof finders | (() => Promise<Finder>))[];

  /** The page's guide, as a path below docs without ".md". The page of one resource has its parent's guide by default. */
  readonly manual?: string;

  /**
   * The request whose equivalent command the page shows, once the page has sent it. It is the name of an action, or else a
   * path in which * stands for any text. Of several, the page sends one. See `nameOf` in data/requests.ts.
   */
  readonly command?: string | readonly string[];
}

/** Checks that a view takes the names in its addresses. */
export const page = <const Address extends string>(declared: Page<Address>): Page => declared as Page;

export function maySee(p: Page, session: Pick<Session, "operator" | "teaches">): boolean {
  if (p.audience === "teachers") return session.operator || (session.teaches ?? []).length > 0;
  return p.audience !== "operator" || session.operator;
}
