/** The forms that the buttons of problems open, by the name that the server sends. A Go test checks that none is missing. */
import type { Problem } from "../data/types.gen.ts";
import type { Form } from "../parts/form.ts";

export const remedies: Readonly<Record<string, (problem: Problem) => Promise<Form>>> = {
  "start-instance": async (problem) => (await import("../forms/problems.ts")).startForm(problem),
  failover: async (problem) => (await import("../forms/failover.tsx")).failoverRemedy(problem),
};
