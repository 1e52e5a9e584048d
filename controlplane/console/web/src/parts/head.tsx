/** A page's heading. */
import { createContext, type ComponentChildren, type VNode } from "preact";
import { useContext, useEffect } from "preact/hooks";

/** The title that the current page declares. */
export const PageTitle = createContext("");

export function setTitle(title: string): void {
  document.title = `${title} · Mica`;
}

/** Names the browser's tab after the resource that a page shows. */
export const useTitle = (title: string): void => useEffect(() => setTitle(title), [title]);

/** The default title is the one that the page declares. `children` stand beside the title. */
export function Head({ title, children }: { title?: string; children?: ComponentChildren }): VNode {
  const declared = useContext(PageTitle);
  useTitle(title ?? declared);
  return <div class="head"><h1>{title ?? declared}</h1>{children}</div>;
}
