/** The texts of the list of jobs. */
const kinds: Readonly<Record<string, string>> = {
  rollback: "Rollback to", clone: "Clone", resize: "Resize to", import: "Import of", stack: "Operation on stack",
};

export const jobListWords = {
  title: "Jobs",
  none: "No rollback, clone, resize, import of a machine or stack operation has run recently.",
  job: (kind: string, name: string) => `${kinds[kind] ?? kind} “${name}”`,
  cancel: "Cancel job",
  cancels: (job: string) => `${job} will end, and its steps so far will be undone.`,
} as const;
