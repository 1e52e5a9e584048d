/** The building blocks of a resource's page: tabs, cards, large figures and facts. */
import type { IconNode } from "lucide";
import type { ComponentChildren, VNode } from "preact";
import { words } from "../words.ts";
import { Icon } from "./icon.tsx";
import { Meter } from "./parts.tsx";

export type Tab = readonly [title: string, address: string];

/** Each tab has its own address. `current` is the address of the open tab. False entries are left out. */
export const Tabs = ({ label, tabs, current }: { label: string; tabs: readonly (Tab | false)[]; current: string }): VNode => (
  <nav class="tabs" aria-label={label}>
    {tabs.map((tab) => tab !== false && <a key={tab[1]} href={tab[1]} aria-current={tab[1] === current ? "page" : undefined}>{tab[0]}</a>)}
  </nav>
);

/** A section with a border. Put cards into an element of the class "panels" to arrange them in columns. */
export const Panel = ({ title, more, children }: { title: string; more?: ComponentChildren; children: ComponentChildren }): VNode => (
  <section class="part panel"><header><h2>{title}</h2>{more}</header>{children}</section>
);

interface TileProps {
  readonly title: string;
  readonly icon: IconNode;
  readonly value: ComponentChildren;
  /** Follows the value in small letters, such as "of 64 GiB". */
  readonly unit?: string;
  /** Draws a bar. It is between 0 and 1. */
  readonly share?: number | undefined;
  /** A full bar is good, as for protected instances. */
  readonly fullIsGood?: boolean;
  readonly note?: ComponentChildren;
}

/** One large figure. Put tiles into an element of the class "tiles". */
export const Tile = ({ title, icon, value, unit, share, fullIsGood = false, note }: TileProps): VNode => (
  <div class={fullIsGood ? "tile good" : "tile"}>
    <span class="row quiet"><Icon of={icon} />{title}</span>
    <p><b>{value}</b> <span>{unit}</span></p>
    {share !== undefined && <Meter share={share} />}
    {note !== undefined && <span class="faint">{note}</span>}
  </div>
);

export type Fact = readonly [name: string, value: ComponentChildren];

/** Names with their values. False entries are left out. */
export const Facts = ({ of }: { of: readonly (Fact | false)[] }): VNode => (
  <dl class="facts">{of.map((fact) => fact !== false && <><dt>{fact[0]}</dt><dd>{fact[1]}</dd></>)}</dl>
);

/** Stands for content that is still loading. */
export const Loading = (): VNode => <div class="loading" role="img" aria-label={words.loading}><i /><i /><i /></div>;

/** Says that a list is empty. `children` are the buttons that fill it. */
export const Nothing = ({ icon, text, children }: { icon: IconNode; text: string; children?: ComponentChildren }): VNode => (
  <div class="nothing"><Icon of={icon} /><p>{text}</p>{children}</div>
);
