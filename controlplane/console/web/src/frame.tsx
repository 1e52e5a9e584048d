/** What is around every page: places, search, the command that gives the same, and whether what one sees is live. */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { json } from "./data/api.ts";
import { useCloud } from "./data/cloud.ts";
import { Mark, Sheets } from "./parts/mark.tsx";
import { ErrorMessage } from "./parts/parts.tsx";
import { go, useRoute } from "./parts/route.ts";
import { Same } from "./parts/same.tsx";
import { VisitBanner } from "./parts/visit-banner.tsx";
import { count, timeOf, words } from "./words.ts";

interface Props {
  readonly title: string;
  /** The page begins with its title as a plain heading. */
  readonly heading?: boolean;
  readonly command?: string;
  readonly children: ComponentChildren;
}

export function Frame({ title, heading = false, command, children }: Props): VNode {
  const c = useCloud();
  const at = useRoute();
  const find = useRef<HTMLInputElement>(null);
  useEffect(() => {
    document.title = `${title} · Mica`;
  }, [title]);
  useLayoutEffect(() => { // a page that is seen has its keys
    let after = ""; // of "g i"
    const key = (e: KeyboardEvent): void => {
      const typing = (e.target as Element).closest("input, textarea, select, .term, [contenteditable]") !== null;
      if (e.key === "k" && (e.ctrlKey || e.metaKey) || e.key === "/" && !typing) {
        e.preventDefault();
        find.current?.focus();
        return;
      }
      if (typing || e.ctrlKey || e.metaKey || e.altKey) return;
      if (after === "g" && e.key in places) {
        go(places[e.key as keyof typeof places]);
        after = "";
        return;
      }
      if (e.key === "n") go("/launch");
      after = e.key;
    };
    addEventListener("keydown", key);
    return () => removeEventListener("keydown", key);
  }, []);
  const place = (path: string, name: string, n = 0, kind = ""): VNode => {
    const here = at.pathname === path || at.pathname.startsWith(`${path}/`);
    return <li class={kind}><a href={path} {...(here ? { "aria-current": "page" as const } : {})}>{name}<span class="push">{n > 0 && count(n)}</span></a></li>;
  };
  const search = (e: SubmitEvent): void => {
    e.preventDefault();
    const text = find.current?.value.trim() ?? "";
    const exact = [...c.instances.values()].filter((i) => i.id === text || i.name === text);
    go(exact.length === 1 && exact[0] !== undefined ? `/instances/${exact[0].id}` : `/find?q=${encodeURIComponent(text)}`);
  };
  const leave = async (): Promise<void> => {
    await json("session", "DELETE");
    c.end();
  };
  const s = c.session;
  const operators = s?.operator === true ? operatorPlaces : [];
  const there = [...c.instances.values()].filter((i) => i.state !== "terminated").length;
  const unlisted = c.failure !== null && showsInstances.test(at.pathname) && <div><b>{words.instances.unlisted}</b><ErrorMessage of={c.failure} /></div>;
  const head = heading && <div class="head"><h1>{title}</h1></div>;
  return (
    <div class="frame">
      <a class="btn skip" href="#page">{words.toPage}</a>
      <nav class="nav" aria-label="Main">
        <a class="brand" href="/"><Sheets />Mica</a>
        <ul>
          {place("/", words.places.home)}{place("/instances", words.places.instances, there)}{place("/network", words.places.network)}
          {further.map((p) => place(`/${p}`, words.places[p], 0, "more"))}
          {s?.operator === true && place("/hosts", words.places.hosts, c.hosts.length)}
          {[...operators, ...last].map((p) => place(`/${p}`, words.places[p], 0, "more"))}
        </ul>
        <div class="foot">{c.regions.length > 1 && `Showing ${c.regions.length} regions`}</div>
      </nav>
      <header class="bar">
        <form class="finding" role="search" onSubmit={search}>
          <input ref={find} class="find" type="search" aria-label={words.find} placeholder={words.find} aria-keyshortcuts="/ Control+K" />
        </form>
        <a class="push p2 quiet cut" href="/account" title={`${words.places.account} ${s?.account}`}>{s?.user}</a>
        <button class="btn plain p2" onClick={() => void leave()}>{words.signOut}</button>
        {at.pathname !== "/launch" && <a class="btn main" href="/launch">{words.launch}</a>}
      </header>
      <main class="page" id="page" tabIndex={-1}>{s?.visit !== undefined && <VisitBanner of={s.visit} />}{unlisted}{head}{children}{at.pathname === "/" && <div class="elsewhere">{[...further, ...operators, ...last].map((p) => <a class="btn" href={`/${p}`}>{words.places[p]}</a>)}<button class="btn" onClick={() => void leave()}>{words.signOut}</button></div>}</main>
      <footer class="status">
        <Same command={command} />
        <span class="push row" role="status">{c.live ? <span class="state"><Mark is="running" />{words.live}</span> : <span class="state">{words.from(timeOf(c.heard))}</span>}</span>
      </footer>
    </div>
  );
}

/** The pages that are incomplete if instances cannot be listed. */
const showsInstances = /^\/($|instances|network|find)/;

/** Where the second of two keys leads, after g. */
const places = { h: "/", i: "/instances", n: "/network", o: "/hosts", l: "/learn" } as const;

/** Places that a phone has on its home page, as its navigation has no room for them. */
const further = ["storage", "buckets", "images", "scaling", "commands", "monitoring", "experiments", "access", "secrets", "tags", "costs"] as const, last = ["account", "learn"] as const;
const operatorPlaces = ["backups", "accounts", "classes"] as const;
