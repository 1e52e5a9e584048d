import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { pages } from "../registry/pages.ts";
import { mostOfAKind, pageHits, search, type Hit } from "./hits.ts";

const hit = (name: string, more = "", kind = "bucket"): Hit => ({ kind, name, id: "", more, to: "" });
const names = (all: readonly Hit[], text: string): string[] => search(all, text).shown.map((h) => h.name);

test("pages are found by title, group and keyword", () => {
  const best = { vpn: "Client VPN", "security group": "Security groups", EFS: "File systems", "open port": "Security groups", images: "AMIs" };
  for (const [text, title] of Object.entries(best)) equal(names(pageHits(pages), text)[0], title);
  deepEqual(names(pageHits(pages), "elastic block"), ["Volumes", "Volume snapshots"]);
  deepEqual(names(pageHits(pages), "advanced network"), ["Network ACLs", "Client VPN", "Site-to-site VPN", "Transit gateways", "PrivateLink", "Traffic mirroring"]);
});

test("every word must match, and the best matches come first", () => {
  const all = [hit("logs", "team=web"), hit("web-assets"), hit("Web"), hit("mail")];
  deepEqual(names(all, "web"), ["Web", "web-assets", "logs"]);
  deepEqual(names(all, "team=web logs"), ["logs"]);
});

test("many results of one kind hide neither an exact match nor another kind", () => {
  const many = Array.from({ length: 30 }, (_, n) => hit(`web-${n}`));
  const { shown, left } = search([...many, hit("web"), hit("web-key", "", "key pair")], "web");
  deepEqual([shown[0]?.name, shown.at(-1)?.name, shown.length, left], ["web", "web-key", mostOfAKind + 1, 21]);
});
