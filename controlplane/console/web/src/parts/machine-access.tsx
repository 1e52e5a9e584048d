/** Only some of the operator's sessions may install packages, and use the machines' disks and files. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { cloud, useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { sh } from "../data/shell.ts";
import type { Session } from "../data/types.gen.ts";
import { accessWords as w } from "../words/machines.ts";
import { openForm, type Form } from "./form.ts";
import { Command } from "./parts.tsx";

/** The server is asked each time, because the setting can change, and another tab can sign in with a link. */
const currentSession = (): Promise<Session | null> => json<Session>("session").catch(() => cloud.session);

export const hasMachineAccess = async (): Promise<boolean> => (await currentSession())?.machine_access === true;

export function useMachineAccess(): boolean {
  const c = useCloud();
  const [has] = useLoaded(hasMachineAccess, [c.refreshed, c.session], { pause: (now) => (now === true ? null : 10_000) });
  return has ?? c.session?.machine_access === true;
}

function Explanation({ what }: { what: string }): VNode {
  const c = useCloud();
  const [session = c.session] = useLoaded(currentSession, [c.refreshed]);
  return (
    <div class="notice machine-access">
      <p><b>{w.title}.</b> {w.lacks(what)}</p>
      {session?.machine_access_waits === true && <p><a href="/maintenance/upgrade">{w.finishFirst}</a> {w.waits}</p>}
      <div class="ways">
        <div><p>{w.byLink}</p><Command text={sh`mica console-login`} /></div>
        <div><p>{w.bySetting}</p><Command text={sh`mica cloud-setting set machine-access any`} /></div>
      </div>
    </div>
  );
}

/** It is empty if the session has machine access. `what` begins a sentence, such as "Adding a pool". */
export const MachineAccessNotice = ({ what }: { what: string }): VNode | null => (useMachineAccess() ? null : <Explanation what={what} />);

/** Opens a form that needs machine access. Without it, the user first learns how to get it, and types nothing in vain. */
export function openMachineForm(form: Form): void {
  const explanation: Form = {
    action: form.action,
    submit: w.checkAgain,
    text: <Explanation what={w.thisAction} />,
    run: async () => {
      if (!await hasMachineAccess()) throw new Error(w.still);
      openForm(form);
    },
  };
  void hasMachineAccess().then((has) => openForm(has ? form : explanation));
}
