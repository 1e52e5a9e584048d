/** Draws an icon of Lucide. An icon only decorates, so its button or link needs its own name. */
import type { IconNode } from "lucide";
import { h, type VNode } from "preact";

export const Icon = ({ of }: { of: IconNode }): VNode => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">{of.map(([tag, attributes]) => h(tag, attributes))}</svg>
);
