/** A button that opens a list of actions. */
import { ChevronDown, Ellipsis } from "lucide";
import type { ComponentChildren, VNode } from "preact";
import { useId, useRef } from "preact/hooks";
import { Icon } from "./icon.tsx";

export type MenuItem = {
  readonly name: string;
  /** The action stops or deletes something. */
  readonly danger?: boolean;
  readonly disabled?: boolean;
} & ({ readonly run: () => void } | { readonly to: string });

interface Props {
  /** The button's name for screen readers, such as "Actions: web". */
  readonly label: string;
  /** The button's content. Without it, the button shows three dots, as in a table's row. */
  readonly text?: ComponentChildren;
  /** False entries are left out. */
  readonly items: readonly (MenuItem | false)[];
  /** Further content below the items. */
  readonly children?: ComponentChildren;
}

const gap = 4;

/** Puts the list below its button, or above the button if the window ends first. */
function place(list: HTMLElement, button: HTMLElement): void {
  const anchor = button.getBoundingClientRect();
  const fitsBelow = anchor.bottom + gap + list.offsetHeight <= innerHeight;
  const top = fitsBelow ? anchor.bottom + gap : Math.max(gap, anchor.top - gap - list.offsetHeight);

  list.style.top = `${top + scrollY}px`;
  list.style.left = `${Math.max(gap, anchor.right - list.offsetWidth) + scrollX}px`;
}

function moveFocus(e: KeyboardEvent, list: HTMLElement): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[e.key];
  if (step === undefined) return;

  e.preventDefault();
  const all = [...list.querySelectorAll<HTMLElement>("a, button:enabled")];
  const at = all.findIndex((item) => item === document.activeElement);
  all.at((at < 0 ? Math.min(step, 0) : at + step) % all.length)?.focus();
}

function Item({ item }: { item: MenuItem }): VNode {
  if ("to" in item) return <a href={item.to}>{item.name}</a>;
  return <button type="button" class={item.danger === true ? "danger" : ""} disabled={item.disabled} onClick={item.run}>{item.name}</button>;
}

/** The list is a popover, so the browser closes it on Escape and on a click elsewhere, and no table clips it. */
export function Menu({ label, text, items, children }: Props): VNode {
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);

  const open = (e: MouseEvent): void => {
    e.preventDefault();
    if (list.current === null || button.current === null) return;
    if (list.current.togglePopover()) place(list.current, button.current);
  };
  // This runs before the item's action, so that a dialog returns the focus to the menu's button.
  const close = (e: MouseEvent): void => {
    if ((e.target as Element).closest("a, button") === null) return;
    list.current?.togglePopover(false);
    button.current?.focus({ preventScroll: true });
  };
  const onKeyDown = (e: KeyboardEvent): void => {
    if (list.current?.matches(":popover-open") === true) moveFocus(e, list.current);
  };

  return (
    <span class="dropdown" onKeyDown={onKeyDown}>
      <button type="button" ref={button} class={text === undefined ? "btn square" : "btn"} aria-label={label} popovertarget={id} onClick={open}>
        {text}<Icon of={text === undefined ? Ellipsis : ChevronDown} />
      </button>
      <div id={id} ref={list} popover="auto" onClickCapture={close}>
        {items.map((item) => item !== false && <Item key={item.name} item={item} />)}
        {children}
      </div>
    </span>
  );
}
