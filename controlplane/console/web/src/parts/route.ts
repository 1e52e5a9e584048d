/** The current location. It is kept in the URL, so links, Back and a reload preserve it. */
import { requests } from "../data/api.ts";
import { changeSignal } from "../data/hooks.ts";

const [announce, useMoves] = changeSignal();

function moved(): void {
  requests.moved();
  announce();
}
addEventListener("popstate", moved);

export function go(to: string, replace = false): void {
  if (replace) history.replaceState(null, "", to);
  else {
    history.pushState(null, "", to);
    scrollTo(0, 0);
  }
  moved();
}

/** Links within the console change the page without loading it. */
document.addEventListener("click", (e) => {
  const link = (e.target as Element).closest("a");
  if (link === null || e.defaultPrevented || e.button !== 0 || e.ctrlKey || e.metaKey || e.shiftKey || link.origin !== location.origin || link.target !== "" || link.getAttribute("href")?.startsWith("#")) return;
  if (link.hasAttribute("download")) return;
  e.preventDefault();
  go(link.pathname + link.search + link.hash);
});

export function useRoute(): URL {
  useMoves();
  return new URL(location.href);
}

/** A value that a page keeps in the URL, such as its filter. */
export function setQuery(name: string, value: string): void {
  const url = new URL(location.href);
  if (value === "") url.searchParams.delete(name);
  else url.searchParams.set(name, value);
  go(url.pathname + url.search, true);
}
