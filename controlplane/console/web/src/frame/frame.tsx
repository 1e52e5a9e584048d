/** The frame around every page: the navigation, the search box, the equivalent command, and the state of the connection. */
import { BookOpen, Plus, Search } from "lucide";
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { cloud, useCloud } from "../data/cloud.ts";
import type { Session } from "../data/types.gen.ts";
import { Icon } from "../parts/icon.tsx";
import { Later } from "../parts/later.tsx";
import { Mark } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { go, useRoute } from "../parts/route.ts";
import { parentOf } from "../registry/navigation.ts";
import { maySee } from "../registry/page.ts";
import { pages } from "../registry/pages.ts";
import type { Route } from "../registry/routing.ts";
import { timeOf, words } from "../words.ts";
import { Navigation } from "./navigation.tsx";
import { useShortcuts } from "./shortcuts.ts";
import { UserMenu } from "./user-menu.tsx";
import { VisitBanner } from "./visit-banner.tsx";

/** The pages that are incomplete if instances cannot be listed. */
const showsInstances = /^\/($|instances|network|find)/;

function SearchBox(): VNode {
  const search = (e: SubmitEvent): void => {
    e.preventDefault();
    const form = e.currentTarget as HTMLFormElement, text = String(new FormData(form).get("q")).trim();
    const [only, second] = [...cloud.instances.values()].filter((i) => i.id === text || i.name === text);

    form.reset();
    go(only !== undefined && second === undefined ? `/instances/${only.id}` : `/find?q=${encodeURIComponent(text)}`);
    document.getElementById("page")?.focus({ preventScroll: true });
  };
  return (
    <form class="finding" role="search" onSubmit={search}>
      <Icon of={Search} />
      <input class="find" name="q" type="search" autocomplete="off" aria-label={words.find} placeholder={words.find} aria-keyshortcuts="/ Control+K" />
      <kbd class="p2" aria-hidden="true">/</kbd>
    </form>
  );
}

export function Frame({ route: { page, address }, session, children }: { route: Route; session: Session; children: ComponentChildren }): VNode {
  const c = useCloud(), path = useRoute().pathname;
  const visible = pages.filter((p) => maySee(p, session)), parent = parentOf(visible, page);
  const guide = page.manual ?? parent?.manual;
  useShortcuts(visible);

  // A keyboard or a screen reader continues in the page that was just opened.
  const main = useRef<HTMLElement>(null), shown = useRef(path);
  useLayoutEffect(() => {
    const moved = shown.current !== path;
    shown.current = path;
    if (moved && main.current?.contains(document.activeElement) === false) main.current.focus({ preventScroll: true });
  }, [path]);

  return (
    <div class="frame">
      <a class="btn skip" href="#page">{words.toPage}</a>
      <Navigation pages={visible} current={page.group === undefined ? parent : page} />
      <header class="bar">
        <SearchBox />
        <span class="push row">
          {guide !== undefined && <a class="btn plain p2" href={`/manual/${guide}`}><Icon of={BookOpen} />{words.manual}</a>}
          {path !== "/launch" && <a class="btn" href="/launch"><Icon of={Plus} />{words.launch}</a>}
          <UserMenu session={session} pages={visible} />
        </span>
      </header>
      <main class="page" id="page" data-address={address} tabIndex={-1} ref={main}>
        {session.visit !== undefined && <VisitBanner of={session.visit} />}
        {c.failure !== null && showsInstances.test(path) && <div><b>{words.instances.unlisted}</b><ErrorMessage of={c.failure} /></div>}
        {parent !== undefined && <a class="parent" href={parent.addresses[0]}>{parent.title}</a>}
        {children}
      </main>
      <footer class="status">
        <Later load={async () => (await import("./command-bar.tsx")).CommandBar} with={{ page }} />
        <span class="push row" role="status">
          {c.live ? <span class="state"><Mark is="running" />{words.live}</span> : <span class="state">{words.from(timeOf(c.heard))}</span>}
        </span>
      </footer>
    </div>
  );
}
