/** The forms that stop, reboot and terminate instances. */
import { hasCode, type Params } from "../data/api.ts";
import { condition, type Instance } from "../data/cloud.ts";
import { fits, perform, type Verb } from "../data/instance-actions.ts";
import { isProtected, setProtected, type Guarded } from "../data/protection.ts";
import { openForm, type Form } from "../parts/form.ts";
import { words } from "../words.ts";
import { actionWords as w, protectionWords } from "../words/instance-page.ts";

const nameOf = (i: Instance): string => i.name || i.id;

function effectOf(verb: Exclude<Verb, "start">, on: readonly Instance[]): string {
  const volumes = on.flatMap((i) => i.volumes).filter((v) => v.goes);
  return w[verb](on.map(nameOf), volumes.length);
}

/** The API's refusal names only the first protected instance. */
async function protectedAmong(on: readonly Instance[], from: Guarded): Promise<Instance[]> {
  const found: Instance[] = [];
  for (const i of on) {
    if (await isProtected(i, from)) found.push(i);
  }
  return found;
}

/** Follows a refusal. It turns the protection off and tries again. If that fails, the protection is turned on again. */
function liftForm(verb: Guarded, on: readonly Instance[], guarded: readonly Instance[], retry: () => Promise<void>): Form {
  const protection = protectionWords[verb];
  return {
    action: w.title(words.actions[verb], on.length),
    danger: true,
    text: <><p class="notice warn">{w.refused(guarded.map(nameOf), protection)}</p><p>{effectOf(verb, on)}</p></>,
    fields: [{ kind: "check", name: "lift", label: w.lift(protection) }],
    run: async (v, work) => {
      if (!v.checked("lift")) throw new Error(w.mustLift(protection));

      for (const i of guarded) {
        await setProtected(i, verb, false);
        work.undo(w.liftedOn(nameOf(i)), () => setProtected(i, verb, true));
      }
      await retry();
    },
  };
}

/** The action applies to the selected instances that it fits, and the form names the others. `done` is called after success. */
export function actionForm(verb: Exclude<Verb, "start">, selected: readonly Instance[], done: () => void): Form {
  const on = selected.filter((i) => fits(verb, i));
  const skipped = selected.filter((i) => !fits(verb, i)).map((i) => `${nameOf(i)} (${condition(i).label})`);
  const send = (more: Params): Promise<void> => perform(verb, on, more).then(done);

  return {
    action: w.title(words.actions[verb], on.length),
    danger: true,
    text: <><p>{effectOf(verb, on)}</p>{skipped.length > 0 && <p class="why">{w.skipped(skipped)}</p>}</>,
    fields: verb === "stop" ? [{ kind: "check", name: "force", label: w.force, help: w.forceHelp }] : [],
    run: async (v) => {
      const more = { Force: v.checked("force") || undefined };
      try {
        await send(more);
      } catch (refusal) {
        if (verb === "reboot" || !hasCode(refusal, "OperationNotPermitted")) throw refusal;

        const guarded = await protectedAmong(on, verb).catch(() => []);
        if (guarded.length === 0) throw refusal;
        openForm(liftForm(verb, on, guarded, () => send(more)));
      }
    },
  };
}
