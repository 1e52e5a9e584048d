/** A table of any length that scrolls with the page, so that Back and a reload restore the position. Only visible rows are drawn. */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

const step = 10; // rows are exchanged in steps, so that most frames of a scroll draw nothing
const spare = 10;

interface Props<R> {
  readonly rows: readonly R[];
  readonly head: ComponentChildren;
  readonly line: (row: R, index: number) => VNode;
}

export function Rows<R>({ rows, head, line }: Props<R>): VNode {
  const table = useRef<HTMLTableSectionElement>(null);
  const [first, setFirst] = useState(0);
  const [height, setHeight] = useState(38);
  useLayoutEffect(() => {
    const row = table.current?.querySelector("tr[aria-rowindex]");
    const is = row?.getBoundingClientRect().height ?? 0;
    if (is > 0 && Math.abs(is - height) > 0.5) setHeight(is);
  });
  useEffect(() => {
    const look = (): void => {
      const top = (table.current?.getBoundingClientRect().top ?? 0) + scrollY;
      setFirst(Math.max(0, Math.floor((scrollY - top) / height / step) * step - spare));
    };
    look();
    addEventListener("scroll", look, { passive: true });
    addEventListener("resize", look);
    return () => {
      removeEventListener("scroll", look);
      removeEventListener("resize", look);
    };
  }, [height]);

  // The first frame has only the visible rows, so that it appears sooner.
  const [drawn, setDrawn] = useState(false);
  const hasRows = rows.length > 0;
  useEffect(() => setDrawn(hasRows), [hasRows]);

  const most = Math.ceil(innerHeight / height) + (drawn ? step + 2 * spare : 0);
  const from = Math.min(first, Math.max(0, rows.length - most));
  const shown = rows.slice(from, from + most);
  const gap = (n: number): VNode | null => (n > 0 ? <tr aria-hidden="true" style={{ height: `${n * height}px` }} /> : null);
  return (
    <table class="table rows" aria-rowcount={rows.length + 1}>
      <thead><tr aria-rowindex={1}>{head}</tr></thead>
      <tbody ref={table}>{gap(from)}{shown.map((r, n) => line(r, from + n + 2))}{gap(rows.length - from - shown.length)}</tbody>
    </table>
  );
}
