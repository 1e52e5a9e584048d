/** Shows the page of the current address. */
import type { VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import type { Session } from "../data/types.gen.ts";
import { Home } from "../pages/home.tsx";
import { Head, PageTitle, setTitle } from "../parts/head.tsx";
import { Later } from "../parts/later.tsx";
import { useRoute } from "../parts/route.ts";
import { maySee } from "../registry/page.ts";
import { pages } from "../registry/pages.ts";
import { routeOf, type Route } from "../registry/routing.ts";
import { words } from "../words.ts";
import { Frame } from "./frame.tsx";

const View = ({ page, params }: Route): VNode => (page.view === "Home" ? <Home /> : <Later load={page.view} with={params} />);

/** The current page inside the frame. */
export function Router({ session }: { session: Session }): VNode {
  const route = routeOf(pages, useRoute()), { page } = route;
  const key = JSON.stringify([page.title, { ...route.params, tab: undefined }]); // another tab of a resource keeps the page's state
  useLayoutEffect(() => setTitle(page.title), [key]);

  const refusal = page.audience === "teachers" ? words.teachersOnly : words.operatorOnly;
  return (
    <PageTitle.Provider value={page.title}>
      <Frame route={route} session={session}>
        {maySee(page, session) ? <View key={key} {...route} /> : <><Head /><p>{refusal}</p></>}
      </Frame>
    </PageTitle.Provider>
  );
}

/** Starts to load the page of the current address, so that it need not wait for the session. `Later` handles a failure. */
export function preloadPage(): void {
  const { view } = routeOf(pages, new URL(location.href)).page;
  if (view !== "Home") view().catch(() => {});
}

/** Returns the page of the current address if that page needs no session. */
export function publicPage(): VNode | null {
  const route = routeOf(pages, new URL(location.href));
  return route.page.audience === "anyone" ? <View {...route} /> : null;
}
