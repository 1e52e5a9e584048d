/** A host's state and actions, for the list of hosts and for a host's page. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Host, HostCheck } from "../data/types.gen.ts";
import { failoverForm } from "../forms/failover.tsx";
import { removeHostForm, restoreHostForm, retireForm } from "../forms/host-removal.tsx";
import { approveForm, changeHost, drainedFrom, editHostForm, startDrainedForm } from "../forms/hosts.ts";
import { openForm, type Form } from "../parts/form.ts";
import { Condition, Mark } from "../parts/mark.tsx";
import type { MenuItem } from "../parts/menu.tsx";
import { Command, Dialog, ErrorMessage, useWork } from "../parts/parts.tsx";
import { since, words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { failoverWords, hostFormWords, hostPageWords } from "../words/host-pages.ts";
import { coreWords, hostWords } from "../words/hosts.ts";
import { askToDrain } from "./maintenance.tsx";

const w = pageWords.hosts;

export function hostState(h: Host): VNode {
  const { states } = hostPageWords;
  if (!h.Up) return <Condition is="failed">{states.down(since(new Date(h.UpChanged)))}</Condition>;
  if (h.Retiring) return <Condition is="moving">{states.retiring}</Condition>;
  if (h.Maintenance !== undefined) return <Condition is="moving">{states.maintenance}</Condition>;
  if (h.Draining) return <Condition is={h.Guests === 0 ? "stopped" : "moving"}>{hostWords.draining(h.Guests)}</Condition>;
  if (h.Cordoned) return <Condition is="stopped">{states.cordoned}</Condition>;
  if (h.Trouble !== "") return <span class="state"><Mark is="warn" />{h.Waits === h.Trouble ? states.unapproved : states.unready}</span>;
  return <Condition is="running">{states.up}</Condition>;
}

/** Returns the sentences that explain a host's state. */
export function hostNotes(h: Host): string[] {
  const stopped = drainedFrom(h).length;
  const notes = [h.Trouble, h.CoresProblem && coreWords.problem(h.CoresProblem), stopped > 0 ? hostWords.stoppedByDrain(stopped) : ""];
  return notes.filter(Boolean);
}

function Doctor({ h, close }: { h: Host; close: () => void }): VNode {
  const [checks, error] = useLoaded(() => json<HostCheck[]>(`operator/hosts/${h.ID}/doctor`), [h.ID]);
  const found = checks?.filter((c) => c.status !== "PASS") ?? [];
  return (
    <Dialog label={h.Name} onClose={close}>
      <div class="again findings">
        <h2>{h.Name}</h2>
        <ErrorMessage of={error} />
        {error === null && <p role="status">{checks === undefined ? w.checking : w.passed(checks.length - found.length, checks.length)}</p>}
        {found.map((c) => (
          <div key={c.name} class="event">
            <Mark is={c.status === "FAIL" ? "failed" : "warn"} />
            <div><p><b>{c.name}</b>: {c.detail}</p>{c.fix !== undefined && <p class="why">{c.fix}</p>}</div>
          </div>
        ))}
        <Command text="mica doctor" />
        <button class="btn" onClick={close}>{words.close}</button>
      </div>
    </Dialog>
  );
}

type Action = Extract<MenuItem, { run: unknown }>;

interface HostActions {
  /** The action that the host's state calls for. */
  readonly primary: Action;
  readonly others: readonly (Action | false)[];
  /** The open dialog and the last error, which the caller must draw. */
  readonly feedback: VNode;
}

export function useHostActions(h: Host): HostActions {
  const [busy, error, run] = useWork();
  const [checking, setChecking] = useState(false);
  const closed = h.Cordoned || h.Draining;

  const action = (name: string, work: () => Promise<void>): Action => ({ name, disabled: busy, run: () => run(work) });
  const opens = (name: string, form: (h: Host) => Form | Promise<Form>): Action => action(`${name}…`, async () => openForm(await form(h)));

  const failOver = !h.Up && opens(failoverWords.action, () => failoverForm(h.ID));
  const approve = h.Waits !== "" && opens(hostFormWords.approve, approveForm);
  const uncordon = closed && action(w.uncordon, async () => {
    await changeHost(h, "uncordon");
    if (drainedFrom(h).length > 0) openForm(startDrainedForm(h));
  });
  const start = !closed && drainedFrom(h).length > 0 && opens(hostWords.start(drainedFrom(h).length), startDrainedForm);
  const drain = action(`${w.drain}…`, () => askToDrain(h));
  const primary = failOver || approve || uncordon || start || drain;

  const all = [
    approve,
    start,
    h.Up && { name: w.check, run: () => setChecking(true) },
    uncordon || action(w.cordon, () => changeHost(h, "cordon")),
    !h.Draining && drain,
    opens(hostFormWords.edit, editHostForm),
    h.Up && !h.Retiring && opens(hostFormWords.retire, retireForm),
    h.Up && opens(hostFormWords.restore, restoreHostForm),
    { ...opens(hostFormWords.remove, removeHostForm), danger: true },
  ];
  const feedback = <>{checking && <Doctor h={h} close={() => setChecking(false)} />}<ErrorMessage of={error} /></>;
  return { primary, others: all.filter((other) => other !== primary), feedback };
}
