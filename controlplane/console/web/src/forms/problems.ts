/** The forms of the list of problems. */
import { ec2, json } from "../data/api.ts";
import type { Problem } from "../data/types.gen.ts";
import { labelled, type Form } from "../parts/form.ts";
import { problems as w } from "../words/problems.ts";

export const startForm = (problem: Problem): Form => ({
  action: w.start,
  text: w.starts(problem.title),
  run: () => ec2(problem.region ?? "", "StartInstances", { InstanceId: [problem.subject ?? ""] }),
});

export const muteForm = (problem: Problem): Form => ({
  action: w.muteProblem,
  text: w.mutes(problem.title),
  fields: [{ kind: "select", name: "for", label: w.period, initial: "24h", choices: labelled(w.periods) }],
  run: (v) => json("operator/problems/mute", "POST", { id: problem.id, for: v.text("for") }),
});

export const addTargetForm: Form = {
  action: w.add,
  text: w.sends,
  fields: [
    { kind: "text", name: "target", label: w.target, placeholder: "ops@example.com" },
    { kind: "select", name: "severity", label: w.lowest, initial: "warning", choices: labelled(w.levels) },
  ],
  run: (v) => json("operator/problems/targets", "POST", { target: v.text("target"), severity: v.text("severity") }),
};

export const testTargetForm = (target: string): Form => ({
  action: w.sendTest,
  text: w.tests(target),
  run: async (_, work) => {
    await json("operator/problems/targets/test", "POST", { target });
    work.show(w.delivered);
  },
});
