/** Forms that make an instance, or all instances of an account, stop automatically. */
import { autoStopOf, setAutoStop, setRunLimits } from "../data/auto-stop.ts";
import type { Instance } from "../data/cloud.ts";
import type { AccountUsage, RunLimits } from "../data/types.gen.ts";
import { changedParts } from "../parts/form-merge.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { autoStopWords as w } from "../words/auto-stop.ts";

export const runLimitFields = (runTime = "", idle = ""): FormField[] => [
  { kind: "text", name: "runTime", label: w.runTime, help: w.runTimeHelp, optional: true, initial: runTime },
  { kind: "text", name: "idle", label: w.idle, help: w.idleHelp, optional: true, initial: idle },
];

export const enteredRunLimits = (v: Values): Required<RunLimits> => ({ max_run_time: v.text("runTime"), idle_stop: v.text("idle") });

export function autoStopForm(i: Instance): Form {
  const now = autoStopOf(i);
  return {
    action: w.change,
    text: `${w.atOnce} ${w.protection}`,
    fields: [
      { kind: "datetime-local", name: "expires", label: w.expires, help: w.expiresHelp, optional: true, initial: now.expires },
      ...runLimitFields(now.runTime, now.idle),
      { kind: "check", name: "terminate", label: w.terminate, initial: now.terminate, when: (v) => v.text("expires") + v.text("runTime") !== "" },
    ],
    run: (v) => setAutoStop(i, { expires: v.text("expires"), runTime: v.text("runTime"), idle: v.text("idle"), terminate: v.checked("terminate") }),
  };
}

export const runLimitsForm = (account: AccountUsage): Form => ({
  action: w.change,
  text: w.ofAccount(account.name || account.id),
  fields: runLimitFields(account.max_run_time, account.idle_stop),
  run: (v) => setRunLimits(account.id, changedParts<RunLimits>(v, {
    runTime: { max_run_time: v.text("runTime") },
    idle: { idle_stop: v.text("idle") },
  })),
});
