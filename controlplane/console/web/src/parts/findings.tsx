/** The lines of a server's plan. */
import type { ComponentChildren, VNode } from "preact";
import { Mark } from "./mark.tsx";

export const Finding = ({ is, children }: { is: "warn" | "failed" | "done"; children: ComponentChildren }): VNode => (
  <div class="plan-line"><Mark is={is} /><div>{children}</div></div>
);

/** Makes a sentence of one of the server's clauses. */
export const sentence = (clause: string): string => clause.charAt(0).toUpperCase() + clause.slice(1).replace(/\.?$/, ".");
