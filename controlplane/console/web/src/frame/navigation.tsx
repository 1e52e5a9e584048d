/** The navigation. On a phone it is a bottom bar, whose last button opens the whole navigation. */
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { cloud } from "../data/cloud.ts";
import { Sheets } from "../parts/mark.tsx";
import { sectionsOf } from "../registry/navigation.ts";
import type { Page } from "../registry/page.ts";
import { words } from "../words.ts";

interface Props {
  readonly pages: readonly Page[];
  readonly current: Page | undefined;
}

const Entries = ({ pages, current }: Props): VNode => (
  <>{pages.map((p) => <li key={p.title}><a href={p.addresses[0]} aria-current={p === current ? "page" : undefined}>{p.title}</a></li>)}</>
);

/** A group opens when it has the current page. Otherwise the browser remembers the user's choice. */
function Group({ name, pages, current }: Props & { name: string }): VNode {
  const key = `mica-open-${name}`, hasCurrent = current !== undefined && pages.includes(current);
  const chosen = (): boolean => (localStorage.getItem(key) ?? String(name === "Instances")) === "true";
  const [open, setOpen] = useState(() => hasCurrent || chosen());
  useLayoutEffect(() => setOpen(hasCurrent || chosen()), [hasCurrent]);

  const toggle = (): void => {
    localStorage.setItem(key, String(!open));
    setOpen(!open);
  };
  return (
    <li>
      <button aria-expanded={open} onClick={toggle}>{name}</button>
      <ul hidden={!open}><Entries pages={pages} current={current} /></ul>
    </li>
  );
}

/** `children` are shown only in a phone's menu. */
export function Navigation({ pages, current, children }: Props & { children: ComponentChildren }): VNode {
  const [menu, showMenu] = useState(false);
  const nav = useRef<HTMLElement>(null), button = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => showMenu(false), [current]);
  useLayoutEffect(() => {
    if (menu) nav.current?.querySelector<HTMLElement>("li a")?.focus();
  }, [menu]);

  const closeAfterLink = (e: MouseEvent): void => showMenu(menu && (e.target as Element).closest("a") === null);
  const closeAfterEscape = (e: KeyboardEvent): void => {
    if (!menu || e.key !== "Escape") return;
    showMenu(false);
    button.current?.focus();
  };
  return (
    <>
      <nav class={menu ? "nav open" : "nav"} aria-label="Main" ref={nav} onClick={closeAfterLink} onKeyDown={closeAfterEscape}>
        <a class="brand" href="/"><Sheets />Mica</a>
        <ul>
          {sectionsOf(pages).map((s) => (s.group === "top"
            ? <Entries key={s.pages[0]?.title} pages={s.pages} current={current} />
            : <Group key={s.group} name={s.group} pages={s.pages} current={current} />))}
        </ul>
        <div class="foot">
          {cloud.regions.length > 1 && words.regions(cloud.regions.length)}
          <span class="row on-phone">{children}</span>
        </div>
      </nav>
      <nav class="bottom-bar on-phone" aria-label={words.shortcuts}>
        <ul onClick={closeAfterLink}>
          <Entries pages={pages.filter((p) => p.phone)} current={current} />
        </ul>
        <button ref={button} aria-expanded={menu} onClick={() => showMenu(!menu)}>{words.menu}</button>
      </nav>
    </>
  );
}
