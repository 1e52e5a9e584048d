/** Expiry and idle stop in the launch form and in an instance's details. */
import type { VNode } from "preact";
import { autoStopOf, ownRunLimits, type AutoStop } from "../data/auto-stop.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import { autoStopForm } from "../forms/auto-stop.ts";
import { useAnswer } from "../parts/answer.ts";
import { openForm } from "../parts/form.ts";
import { Field, Part, Tick } from "../parts/parts.tsx";
import { moment } from "../words.ts";
import { autoStopWords as w } from "../words/auto-stop.ts";

/** Describes the operator's limits. The text is empty if there are none, or if the user may not read them. */
function useOperatorLimits(): string {
  const [l] = useAnswer(() => ownRunLimits(cloud.firstRegion));
  return l === undefined || l.max_run_time + l.idle_stop === "" ? "" : w.byOperator(l.max_run_time, l.idle_stop);
}

export function AutoStopFields({ value, set }: { value: AutoStop; set: (next: AutoStop) => void }): VNode {
  const byOperator = useOperatorLimits();
  const bind = (key: "expires" | "runTime" | "idle", id: string) => ({
    class: "input", id, value: value[key], onInput: (e: { currentTarget: { value: string } }) => set({ ...value, [key]: e.currentTarget.value }),
  });
  return (
    <Part title={w.title}>
      {byOperator !== "" && <p class="why">{byOperator}</p>}
      <div class="pair">
        <Field label={w.expires} help={w.expiresHelp}>{(id) => <input {...bind("expires", id)} type="datetime-local" />}</Field>
        <Field label={w.runTime} help={w.runTimeHelp}>{(id) => <input {...bind("runTime", id)} autocomplete="off" />}</Field>
      </div>
      {value.expires + value.runTime !== "" && <Tick label={w.terminate} on={value.terminate} set={(terminate) => set({ ...value, terminate })} />}
      <Field label={w.idle} help={w.idleHelp}>{(id) => <input {...bind("idle", id)} autocomplete="off" />}</Field>
    </Part>
  );
}

export function AutoStopSetting({ i }: { i: Instance }): VNode {
  const a = autoStopOf(i), expires = new Date(a.expires), byOperator = useOperatorLimits();
  const sentences = [
    a.expires && (expires.getTime() < Date.now() ? w.expired(moment(expires)) : w.endsAt(a.terminate, moment(expires))),
    a.runTime && w.endsAfter(a.terminate, a.runTime), a.idle && w.stopsIdle(a.idle), byOperator,
  ];
  return (
    <>
      <dt>{w.title}</dt>
      <dd class="setting">
        {sentences.filter(Boolean).join(" ") || w.none}
        {i.state !== "terminated" && <button class="btn plain small" onClick={() => openForm(autoStopForm(i))}>{w.open}</button>}
      </dd>
    </>
  );
}
