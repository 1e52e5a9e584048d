import { equal } from "node:assert/strict";
import { test } from "node:test";
import { anchorOf, targetOf } from "./manual-links.ts";

test("a link leads to a page, a picture or nowhere", () => {
  const target = (link: string): string | null => targetOf(link, "how-to/a.md", ["README.md", "how-to/b.md", "pics/c.png"]);
  equal(target("b.md#sign-in"), "/manual/how-to/b#sign-in");
  equal(target("../README.md"), "/manual");
  equal(target("../pics/c.png"), "/console/manual/pics/c.png");
  equal(target("https://example.org/"), "https://example.org/");
  for (const link of ["../../README.md", "../../cmd/mica/main.go", "../adr/1.md", "javascript:alert(1)"]) equal(target(link), null, link);
});

test("an anchor keeps letters, digits and hyphens", () => {
  equal(anchorOf("Use `mica ssh` on a guest's e-mail"), "use-mica-ssh-on-a-guests-e-mail");
});
