import type { VNode } from "preact";
import { pagerWords as w } from "../words/pager.ts";

/** The buttons below a list that loads one page at a time. `n` counts from 0. */
export const Pager = ({ n, hasNext, go }: { n: number; hasNext: boolean; go: (n: number) => void }): VNode | null => (
  n === 0 && !hasNext ? null : (
    <div class="row wrap">
      <button class="btn small" disabled={n === 0} onClick={() => go(n - 1)}>{w.previous}</button>
      <span class="quiet" role="status">{w.page(n + 1)}</span>
      <button class="btn small" disabled={!hasNext} onClick={() => go(n + 1)}>{w.next}</button>
    </div>
  )
);
