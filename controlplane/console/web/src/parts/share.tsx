import type { VNode } from "preact";
import { Meter } from "./parts.tsx";

/** A share between 0 and 1, as a bar and a percentage. `text` replaces the percentage. */
export const Share = ({ of, text }: { of: number; text?: string }): VNode => (
  <data class="row share" value={of}><Meter share={Math.max(0, of)} />{text ?? `${Math.floor(of * 100)}%`}</data>
);
