/** The actions on instances, for menus and for a selection. Their forms are loaded on demand. */
import type { VNode } from "preact";
import { cloud, type Instance } from "../data/cloud.ts";
import { fits, isSettled, perform, verbs, type Verb } from "../data/instance-actions.ts";
import { openForm, type Form } from "../parts/form.ts";
import type { MenuItem } from "../parts/menu.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { words } from "../words.ts";

const w = words.actions;

/** Runs an action and shows its error. */
export type Run = (work: () => Promise<void>) => void;

/** Starts at once. The other actions ask first. */
export async function act(verb: Verb, on: readonly Instance[], done = (): void => {}): Promise<void> {
  if (verb === "start") await perform(verb, on.filter((i) => fits(verb, i))).then(done);
  else openForm(await (await import("../forms/instance-actions.tsx")).actionForm(verb, on, done));
}

const labelOf = (verb: Verb, suffix = ""): string => `${w[verb]}${suffix}${verb === "start" ? "" : "…"}`;

export const formItem = (name: string, run: Run, form: () => Form | Promise<Form>): MenuItem =>
  ({ name: `${name}…`, run: () => run(async () => openForm(await form())) });

export const verbItem = (verb: Verb, i: Instance, run: Run, done?: () => void): MenuItem | false =>
  fits(verb, i) && { name: labelOf(verb), danger: verb === "terminate", run: () => run(() => act(verb, [i], done)) };

/** The items that an instance's row and its page share, apart from Start and Terminate. */
export function usualItems(i: Instance, run: Run): (MenuItem | false)[] {
  const copies = () => import("../forms/snapshots.tsx");
  const settled = isSettled(i);
  return [
    verbItem("stop", i, run),
    verbItem("reboot", i, run),
    settled && formItem(w.snapshot, run, async () => (await copies()).snapshotForm(i)),
    settled && formItem(w.clone, run, async () => (await copies()).cloneForm(i)),
    settled && cloud.hosts.length > 1 && formItem(w.migrate, run, async () => (await import("../forms/migrate.tsx")).migrateForm(i)),
  ];
}

/** A button says if its action fits only some of the selected instances. `done` is called after an action has succeeded. */
export function SelectionActions({ on, done }: { on: readonly Instance[]; done: () => void }): VNode {
  const [busy, error, run] = useWork();
  const button = (verb: Verb): VNode | false => {
    const n = on.filter((i) => fits(verb, i)).length;
    return n > 0 && (
      <button key={verb} class={verb === "terminate" ? "btn small danger" : "btn small"} disabled={busy} onClick={() => run(() => act(verb, on, done))}>
        {labelOf(verb, n < on.length ? w.some(n, on.length) : "")}
      </button>
    );
  };
  return <>{verbs.map(button)}<ErrorMessage of={error} /></>;
}
