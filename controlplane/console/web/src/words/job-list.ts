/** The texts of the list of jobs. */
const kinds: Readonly<Record<string, string>> = {
  rollback: "Rollback to", clone: "Clone", resize: "Resize to", import: "Import of", stack: "Operation on stack", migration: "Migration of",
};

export const jobListWords = {
  title: "Jobs",
  none: "No rollback, clone, resize, migration, import of a machine or stack operation has run recently.",
  job: (kind: string, name: string) => `${kinds[kind] ?? kind} “${name}”`,
  cancel: "Cancel job",
  cancels: (job: string) => `${job} will end, and its steps so far will be undone.`,
  route: (from: string, to: string) => `from ${from} to ${to}`,
  cloudJob: (kind: string) => kind.charAt(0).toUpperCase() + kind.slice(1),
  steps: (done: number, steps: number) => `${done} of ${steps} steps`,
  operator: "operator",
  cancelsCloudJob: (again: boolean): string => (again
    ? "The job ends at once. The machine that it works on may stay cordoned."
    : "The job ends. If a machine is half done, the job finishes that machine first."),
} as const;
