/** Lists the pages that have no entry in the navigation. */
import type { VNode } from "preact";
import { useCloud } from "../data/cloud.ts";
import { groupIcons } from "../frame/group-icons.ts";
import { Head } from "../parts/head.tsx";
import { Icon } from "../parts/icon.tsx";
import { sectionsOf } from "../registry/navigation.ts";
import { maySee } from "../registry/page.ts";
import { pages } from "../registry/pages.ts";

export function More(): VNode {
  const { session } = useCloud();
  const sections = sectionsOf(pages.filter((p) => session !== null && maySee(p, session))).filter((s) => s.rare);
  return (
    <>
      <Head />
      <div class="directory">
        {sections.map(({ group, pages: own }) => (
          <section key={group} class="part panel">
            <header><h2 class="row"><Icon of={groupIcons[group]} />{group}</h2></header>
            <ul>{own.map((p) => <li key={p.title}><a href={p.addresses[0]}>{p.title}</a></li>)}</ul>
          </section>
        ))}
      </div>
    </>
  );
}
