/** States: a shape, a word, then a colour. */
import type { ComponentChildren, VNode } from "preact";
import { condition, type Instance, type State } from "../data/cloud.ts";
import { states } from "../words.ts";

type Shape = State | "warn" | "no" | "done";

const shapes: Record<Shape, () => VNode> = {
  running: () => <circle class="fill" cx="6" cy="6" r="4.25" />,
  pending: () => <><circle cx="6" cy="6" r="4.5" /><path class="fill" d="M6 1.5A4.5 4.5 0 0 1 10.5 6H6z" /></>,
  stopping: () => <><circle cx="6" cy="6" r="4.5" /><path class="fill" d="M1.5 6h9a4.5 4.5 0 0 1-9 0z" /></>,
  stopped: () => <circle cx="6" cy="6" r="4.25" />,
  terminated: () => <path d="M2.5 6h7" />,
  moving: () => <path d="M.5 6h10M6.8 2.2 10.6 6 6.8 9.8" />,
  failed: () => <><path class="fill" d="M6 .3 12 11.4H0z" /><path class="hole" d="M6 4v3.6M6 8.7v1.3" /></>,
  no: () => <><circle cx="6" cy="6" r="4.75" /><path d="M2.8 9.2 9.2 2.8" /></>,
  done: () => <path d="M1.5 6.6 4.6 9.6 10.6 2.6" />,
  warn: () => <><path class="fill" d="M6 0l6 6-6 6-6-6z" /><path class="hole" d="M6 3v3.8M6 7.9v1.3" /></>,
};

export const Mark = ({ is }: { is: Shape }): VNode => <svg class={`mark ${is}`} viewBox="0 0 12 12" aria-hidden="true">{shapes[is]()}</svg>;

export const Condition = ({ is, children }: { is: State; children?: ComponentChildren }): VNode => <span class={`state ${is}`}><Mark is={is} />{children ?? states[is]}</span>;

/** A state with its reason below it. */
export const explained = (shape: State, text: string, why?: string): VNode =>
  <><Condition is={shape}>{text}</Condition>{why && <p class="why reason">{why}</p>}</>;

/** A link to an instance, with its state before it. */
export function Named({ i }: { i: Instance }): VNode {
  const name = i.name || i.id, { shape, label } = condition(i);
  return <span class="row"><Mark is={shape} /><span class="said">{label}</span><a class="name" href={`/instances/${i.id}`} title={name}>{name}</a></span>;
}

/** Three sheets of mica, seen from the side. */
export const Sheets = (): VNode => (
  <svg width="20" height="18" viewBox="0 0 20 18" fill="none" stroke="currentColor" stroke-width="1.4" stroke-linejoin="round" aria-hidden="true">
    <path d="M10 1.2 18.6 5 10 8.8 1.4 5z" /><path d="M1.4 9 10 12.8 18.6 9" /><path d="M1.4 13 10 16.8 18.6 13" />
  </svg>
);
