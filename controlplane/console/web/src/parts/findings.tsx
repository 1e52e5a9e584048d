/** The lines of a server's plan. */
import type { ComponentChildren, VNode } from "preact";
import { Mark } from "./mark.tsx";

export const Finding = ({ is, children }: { is: "warn" | "failed" | "done" | "moving"; children: ComponentChildren }): VNode => (
  <div class="plan-line"><Mark is={is} /><div>{children}</div></div>
);

/** Makes a sentence of one of the server's clauses. */
export const sentence = (clause: string): string => clause.charAt(0).toUpperCase() + clause.slice(1).replace(/\.?$/, ".");

/** Draws a server's text, which puts commands between backticks. */
export const Advice = ({ text }: { text: string }): VNode => <>{text.split("`").map((part, n) => (n % 2 === 0 ? part : <code>{part}</code>))}</>;
