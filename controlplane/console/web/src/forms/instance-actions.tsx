/** The forms that stop, reboot and terminate instances. */
import { hasCode } from "../data/api.ts";
import { condition, type Instance } from "../data/cloud.ts";
import { fits, perform, type Verb } from "../data/instance-actions.ts";
import { isProtected, setProtected, type Guarded } from "../data/protection.ts";
import { openForm, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { words } from "../words.ts";
import { actionWords as w, protectionWords } from "../words/instance-page.ts";

const nameOf = (i: Instance): string => i.name || i.id;

function effectOf(verb: Exclude<Verb, "start">, on: readonly Instance[]): string {
  const volumes = on.flatMap((i) => i.volumes).filter((v) => v.goes);
  return w[verb](on.map(nameOf), volumes.length);
}

/** Each instance needs its own request, so a larger selection is checked only after a refusal. */
const mostCheckedFirst = 20;

/** It finds nothing for a user who may not read the protection. */
async function protectedAmong(on: readonly Instance[], from: Guarded): Promise<Instance[]> {
  const found: Instance[] = [];
  try {
    for (const i of on) {
      if (await isProtected(i, from)) found.push(i);
    }
  } catch {
    return [];
  }
  return found;
}

/** Turns the protection off. If the form then fails, the protection is turned on again. */
async function liftProtection(from: Guarded, guarded: readonly Instance[], v: Values, work: Work): Promise<void> {
  if (!v.checked("lift")) throw new Error(w.mustLift(protectionWords[from]));

  for (const i of guarded) {
    await setProtected(i, from, false);
    work.undo(w.liftedOn(nameOf(i)), () => setProtected(i, from, true));
  }
}

/** `guarded` has the instances that are known to be protected from the action. */
function confirmation(verb: Exclude<Verb, "start">, selected: readonly Instance[], guarded: readonly Instance[], done: () => void): Form {
  const on = selected.filter((i) => fits(verb, i));
  const skipped = selected.filter((i) => !fits(verb, i)).map((i) => `${nameOf(i)} (${condition(i).label})`);
  const blocked = verb === "reboot" || guarded.length === 0 ? undefined : verb;

  const fields: FormField[] = [];
  if (blocked) fields.push({ kind: "check", name: "lift", label: w.lift(protectionWords[blocked]) });
  if (verb === "stop") fields.push({ kind: "check", name: "force", label: w.force, help: w.forceHelp });

  return {
    action: w.title(words.actions[verb], on.length),
    danger: true,
    text: (
      <>
        {blocked && <p class="notice warn">{w.guarded(guarded.map(nameOf), protectionWords[blocked])}</p>}
        <p>{effectOf(verb, on)}</p>
        {skipped.length > 0 && <p class="why">{w.skipped(skipped)}</p>}
      </>
    ),
    fields,
    run: async (v, work) => {
      if (blocked) await liftProtection(blocked, guarded, v, work);

      try {
        await perform(verb, on, { Force: v.checked("force") || undefined });
        done();
      } catch (refusal) {
        if (verb === "reboot" || blocked || !hasCode(refusal, "OperationNotPermitted")) throw refusal;

        // The API's refusal names only the first protected instance.
        const found = await protectedAmong(on, verb);
        if (found.length === 0) throw refusal;
        openForm(confirmation(verb, selected, found, done));
      }
    },
  };
}

/** The action applies to the selected instances that it fits, and the form names the others. `done` is called after success. */
export async function actionForm(verb: Exclude<Verb, "start">, selected: readonly Instance[], done: () => void): Promise<Form> {
  const on = selected.filter((i) => fits(verb, i));
  const guarded = verb === "reboot" || on.length > mostCheckedFirst ? [] : await protectedAmong(on, verb);
  return confirmation(verb, selected, guarded, done);
}
