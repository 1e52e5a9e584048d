/** The notices of rollbacks, clones, resizes and imports. */
export const jobWords = {
  jobs: {
    rollback: {
      running: (name: string) => `Rolling back to “${name}”.`,
      done: (name: string) => `Rolled back to “${name}”.`,
      failed: (name: string) => `The rollback to “${name}” failed:`,
      canceled: (name: string) => `The rollback to “${name}” was canceled.`,
    },
    resize: {
      running: (type: string) => `Resizing to ${type}.`,
      done: (type: string) => `Resized to ${type}.`,
      failed: (type: string) => `The resize to ${type} failed:`,
      canceled: (type: string) => `The resize to ${type} was canceled.`,
    },
    import: {
      running: (name: string) => `Importing ${name}.`,
      done: (name: string) => `${name} was imported.`,
      failed: (name: string) => `The import of ${name} failed:`,
      canceled: (name: string) => `The import of ${name} was canceled.`,
    },
    clone: {
      running: (name: string) => `Creating the clone ${name}.`,
      done: (name: string) => `The clone ${name} was created.`,
      failed: (name: string) => `The clone ${name} failed:`,
      canceled: (name: string) => `The clone ${name} was canceled.`,
    },
  },
  continues: "This continues if you close the page.",
  open: (name: string) => `Open ${name}`,
  dismiss: "Dismiss",
} as const;
