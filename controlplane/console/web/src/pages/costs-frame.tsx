/** What the Costs pages share. */
import type { ComponentChildren, VNode } from "preact";
import { Frame } from "../frame.tsx";
import { Meter } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { words } from "../words.ts";
import { costWords as w } from "../words/costs.ts";

export function CostsFrame({ command, children }: { command: string; children: ComponentChildren }): VNode {
  const here = useRoute().pathname;
  const tabs = Object.entries(w.tabs);
  return (
    <Frame heading title={words.places.costs} command={command}>
      <nav class="tabs" aria-label={words.places.costs}>
        {tabs.map(([path, name]) => <a key={path} href={path} {...(path === here ? { "aria-current": "page" as const } : {})}>{name}</a>)}
      </nav>
      {children}
    </Frame>
  );
}

export const Share = ({ of }: { of: number }): VNode => <span class="row share"><Meter share={Math.max(0, of)} />{Math.floor(of * 100)}%</span>;
