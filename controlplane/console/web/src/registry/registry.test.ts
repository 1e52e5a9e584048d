import { deepEqual, equal, ok } from "node:assert/strict";
import { existsSync } from "node:fs";
import { test } from "node:test";
import manual from "../../../../../docs/how-to/console.md";
import { parentOf, sectionsOf, shortcutOf } from "./navigation.ts";
import { maySee } from "./page.ts";
import { pages } from "./pages.ts";
import { routeOf, type Route } from "./routing.ts";

const route = (address: string): Route => routeOf(pages, new URL(address, "http://localhost"));

test("addresses of earlier releases lead to their pages", () => {
  const titles = {
    "/": "Home", "/instances": "Instances", "/instances/": "Instances", "/instances?accounts=all&host=h-1": "All instances",
    "/instances?accounts=mine": "Instances", "/instances/i-1/hood": "Instance", "/network": "Network map",
    "/network/rules": "Security groups", "/network/rules?network-acls=a": "Network ACLs", "/network/sg-1": "Security group",
    "/network/Z123": "Hosted zone", "/storage?volumes=vol-1": "Volumes", "/storage?volume-snapshots=snap-1": "Volume snapshots",
    "/storage/r/fs-1": "File system", "/images?launch-templates=lt-1": "Launch templates", "/access?key-pairs=k": "Key pairs",
    "/access/users": "Users", "/access/roles/r": "Role", "/scaling?load-balancers=b": "Load balancers",
    "/scaling/r/web": "Auto Scaling group", "/scaling/load-balancers/r/web": "Load balancer", "/monitoring/jobs": "Dashboard",
    "/commands/r/i-1": "Managed instance", "/commands/r/123": "Command", "/secrets/r": "Secrets", "/secrets/r?name=a": "Secret",
    "/experiments/r?id=E1": "Experiment", "/account/quotas": "Quotas", "/accounts/1": "Account", "/costs/advice": "Advice",
    "/hosts?host=h-1": "Host", "/network/unknown": "Network map", "/no/such/page": "Home",
  };
  deepEqual(Object.fromEntries(Object.keys(titles).map((address) => [address, route(address).page.title])), titles);
});

test("a view gets every name of its addresses, decoded", () => {
  deepEqual(route("/instances/i-1").params, { id: "i-1", tab: "" });
  deepEqual(route("/instances/i-1/screen").params, { id: "i-1", tab: "screen" });
  deepEqual(route("/secrets/r?name=a%2Fb").params, { region: "r", name: "a/b" });
  deepEqual(route("/classes/caf%C3%A9").params, { name: "café", tab: "" });
  deepEqual(route("/classes/100%").params, { name: "100%", tab: "" });
});

test("no page hides another page's address", () => {
  for (const page of pages) {
    for (const address of [...page.addresses, ...page.aliases ?? []]) {
      const example = address.replace(/\?\{(\w+)\}/, "?$1=x").replace(/\{\w+:?(.*?)\}/g, "$1x");
      equal(route(example).page.title, page.title, example);
    }
  }
});

test("titles and keys are unique", () => {
  const titles = pages.map((p) => p.title), keys = pages.flatMap((p) => p.keys ?? []);
  deepEqual([...new Set(titles)], titles);
  deepEqual([...new Set(keys)], keys);
});

test("search finds every page of the navigation, and the resources that have pages", () => {
  for (const page of pages) {
    if (page.group !== undefined) ok(page.keywords, `${page.title} needs keywords`);
    if (page.addresses[0].includes("{")) ok(parentOf(pages, page)?.finds, `${page.title} needs a parent that finds it`);
  }
});

test("a page has the audience of its parent", () => {
  for (const page of pages.filter((p) => p.parent !== undefined)) {
    const parent = parentOf(pages, page);
    ok(parent?.group, `${page.title} needs a parent in the navigation`);
    equal(page.audience, parent.audience, page.title);
  }
});

test("every page of the navigation has a guide that exists", () => {
  for (const { title, group, manual: guide } of pages) {
    if (group !== undefined && title !== "Manual") ok(guide, `${title} needs a guide`);
    if (guide !== undefined) ok(existsSync(`../../docs/${guide}.md`), `docs/${guide}.md does not exist`);
  }
});

test("teachers see classes, but not the operator's pages", () => {
  const seen = (session: Parameters<typeof maySee>[1]): string[] =>
    ["/instances", "/classes", "/hosts"].filter((address) => maySee(route(address).page, session));
  deepEqual(seen({ operator: false }), ["/instances"]);
  deepEqual(seen({ operator: false, teaches: ["cs101"] }), ["/instances", "/classes"]);
  deepEqual(seen({ operator: true }), ["/instances", "/classes", "/hosts"]);
});

test("the navigation has at most ten entries, including More", () => {
  ok(sectionsOf(pages).filter((s) => !s.rare).length + 1 <= 10);
});

test("a shortcut of two keys wins over a single key", () => {
  equal(shortcutOf(pages, "g", "n")?.title, "Network map");
  equal(shortcutOf(pages, "x", "n")?.title, "Launch an instance");
  equal(shortcutOf(pages, "", "i"), undefined);
});

test("the manual lists the navigation and the shortcuts", () => {
  const rows = [...manual.matchAll(/^\|(.*?)\| (\*\*.*?\*\*) \|/gm)].map(([, group = "", titles]) => [group.trim(), titles]);
  deepEqual(rows, sectionsOf(pages).map((s) => [s.rare ? `More > ${s.group}` : s.group, s.pages.map((p) => `**${p.title}**`).join(", ")]));

  for (const { keys, title } of pages) {
    if (keys !== undefined) ok(manual.includes(`| ${[...keys].map((key) => `\`${key}\``).join(" ")} | ${title}`), `the keys of ${title}`);
  }
});
