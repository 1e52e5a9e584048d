/** The keyboard shortcuts of all pages. */
import { useLayoutEffect } from "preact/hooks";
import { go } from "../parts/route.ts";
import { shortcutOf } from "../registry/navigation.ts";
import type { Page } from "../registry/page.ts";

/** Moves the focus to the first link or button of the next or the previous row. */
function moveInRows(step: number): void {
  const rows = [...document.querySelectorAll("#page .table > tbody > tr")];
  const targets = rows.flatMap((row) => row.querySelector<HTMLElement>("a, button:enabled") ?? []);
  const at = targets.findIndex((target) => target.closest("tr")?.contains(document.activeElement));
  targets[Math.max(0, Math.min(targets.length - 1, at + step))]?.focus();
}

export function useShortcuts(pages: readonly Page[]): void {
  useLayoutEffect(() => {
    let before = "";
    const onKey = (e: KeyboardEvent): void => {
      const typing = (e.target as Element).closest("input:not([type=checkbox]), textarea, select, .term, dialog") !== null;
      if (e.key === "k" && (e.ctrlKey || e.metaKey) || e.key === "/" && !typing) {
        e.preventDefault();
        document.querySelector<HTMLElement>(".find")?.focus();
        return;
      }
      if (typing || e.ctrlKey || e.metaKey || e.altKey) return;

      const page = shortcutOf(pages, before, e.key);
      if (page !== undefined) go(page.addresses[0]);
      else if (e.key === "j" || e.key === "k") moveInRows(e.key === "j" ? 1 : -1);
      before = e.key;
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, [pages.length]);
}
