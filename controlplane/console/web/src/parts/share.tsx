import type { VNode } from "preact";
import { Meter } from "./parts.tsx";

/** A share between 0 and 1, as a bar and a percentage. */
export const Share = ({ of }: { of: number }): VNode => <span class="row share"><Meter share={Math.max(0, of)} />{Math.floor(of * 100)}%</span>;
