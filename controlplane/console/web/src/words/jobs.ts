/** The notices of rollbacks, clones and imports. */
export const jobWords = {
  jobs: {
    rollback: {
      running: (name: string) => `Rolling back to “${name}”.`,
      done: (name: string) => `Rolled back to “${name}”.`,
      failed: (name: string) => `The rollback to “${name}” failed:`,
    },
    import: {
      running: (name: string) => `Importing ${name}.`,
      done: (name: string) => `${name} was imported.`,
      failed: (name: string) => `The import of ${name} failed:`,
    },
    clone: {
      running: (name: string) => `Creating the clone ${name}.`,
      done: (name: string) => `The clone ${name} was created.`,
      failed: (name: string) => `The clone ${name} failed:`,
    },
  },
  continues: "This continues if you close the page.",
  open: (name: string) => `Open ${name}`,
  dismiss: "Dismiss",
} as const;
