/** The checklist of a new cloud. */
import { Circle, CircleCheck } from "lucide";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Overview } from "../data/types.gen.ts";
import { Icon } from "../parts/icon.tsx";
import { Panel } from "../parts/layout.tsx";
import { homeWords } from "../words/home.ts";

const w = homeWords.setup;
const hiddenKey = "mica-setup-hidden";

const steps = [
  ["image", "/images"],
  ["instance", "/launch"],
  ["backups", "/backups"],
  ["password", "/account/security"],
  ["second_host", "/hosts"],
] as const;

/** The owner can hide the list, because a cloud with one host never completes it. */
export function Setup({ of }: { of: Overview["setup"] }): VNode | null {
  const [hidden, setHidden] = useState(() => localStorage.getItem(hiddenKey) !== null);
  const done = steps.filter(([step]) => of[step]).length;
  if (hidden || done === steps.length) return null;

  const hide = (): void => {
    localStorage.setItem(hiddenKey, "true");
    setHidden(true);
  };
  const next = steps.find(([step]) => !of[step])?.[0];
  const more = <><span class="faint">{w.progress(done, steps.length)}</span><button class="btn plain small push" onClick={hide}>{w.hide}</button></>;
  return (
    <Panel title={w.title} more={more}>
      <ol class="setup">
        {steps.map(([step, address]) => (
          <li key={step} class={of[step] ? "done" : step === next ? "next" : ""}>
            <Icon of={of[step] ? CircleCheck : Circle} />
            <a href={address}>{of[step] && <span class="said">{w.done}</span>}{w[step][0]}</a>
            <span class="faint">{w[step][1]}</span>
          </li>
        ))}
      </ol>
    </Panel>
  );
}
