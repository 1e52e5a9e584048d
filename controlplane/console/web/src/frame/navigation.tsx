/** The navigation. On a phone it is a bottom bar, whose last button opens the whole navigation. */
import { LayoutGrid, Menu, type IconNode } from "lucide";
import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { cloud } from "../data/cloud.ts";
import { Icon } from "../parts/icon.tsx";
import { Sheets } from "../parts/mark.tsx";
import { sectionsOf } from "../registry/navigation.ts";
import type { Page } from "../registry/page.ts";
import { words } from "../words.ts";
import { groupIcons } from "./group-icons.ts";

interface Props {
  readonly pages: readonly Page[];
  readonly current: Page | undefined;
}

const Entries = ({ pages, current }: Props): VNode => (
  <>{pages.map((p) => <li key={p.title}><a href={p.addresses[0]} aria-current={p === current ? "page" : undefined}>{p.title}</a></li>)}</>
);

interface GroupProps extends Props {
  readonly name: string;
  readonly icon: IconNode;
  readonly to: string;
  readonly open: boolean;
}

/** An entry leads to the first page of its group. While a page of the group is open, the group's pages appear below it. */
function Group({ name, icon, to, open, pages, current }: GroupProps): VNode {
  const listed = pages.length > 1 || pages[0]?.title !== name;
  return (
    <li class={open ? "open" : ""}>
      <a href={to} aria-current={open && !listed ? "page" : undefined}><Icon of={icon} />{name}</a>
      {listed && <ul hidden={!open}><Entries pages={pages} current={current} /></ul>}
    </li>
  );
}

function Groups({ pages, current }: Props): VNode {
  const sections = sectionsOf(pages);
  const rare = sections.find((s) => s.rare && s.group === current?.group);
  const moreIsOpen = rare !== undefined || location.pathname === "/more";
  return (
    <ul>
      {sections.filter((s) => !s.rare).map(({ group, pages: own }) => (
        <Group key={group} name={group} icon={groupIcons[group]} to={own[0].addresses[0]} open={group === current?.group} pages={own} current={current} />
      ))}
      <Group name={words.more.title} icon={LayoutGrid} to="/more" open={moreIsOpen} pages={rare?.pages ?? []} current={current} />
    </ul>
  );
}

export function Navigation({ pages, current }: Props): VNode {
  const [menu, showMenu] = useState(false);
  const nav = useRef<HTMLElement>(null), button = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (menu) nav.current?.querySelector<HTMLElement>("li a")?.focus();
  }, [menu]);

  // A group's entry keeps the menu open, because it reveals the group's pages.
  const closeAfterLink = (e: MouseEvent): void => showMenu(menu && (e.target as Element).closest("a:not(:has(+ ul li))") === null);
  const closeAfterEscape = (e: KeyboardEvent): void => {
    if (!menu || e.key !== "Escape") return;
    showMenu(false);
    button.current?.focus();
  };
  return (
    <>
      <nav class={menu ? "nav open" : "nav"} aria-label="Main" ref={nav} onClick={closeAfterLink} onKeyDown={closeAfterEscape}>
        <a class="brand" href="/"><Sheets />Mica</a>
        <Groups pages={pages} current={current} />
        <div class="foot">
          {cloud.regions.length > 1 && words.regions(cloud.regions.length)}
        </div>
      </nav>
      <nav class="bottom-bar on-phone" aria-label={words.shortcuts}>
        <ul onClick={closeAfterLink}>
          {pages.map((p) => p.phone && p.group !== undefined && (
            <li key={p.title}><a href={p.addresses[0]} aria-current={p === current ? "page" : undefined}><Icon of={groupIcons[p.group]} />{p.title}</a></li>
          ))}
        </ul>
        <button ref={button} aria-expanded={menu} onClick={() => showMenu(!menu)}><Icon of={Menu} />{words.menu}</button>
      </nav>
    </>
  );
}
