/** Texts of the operator's page of one account, and of its forms. */
export const accountStateWords = {
  state: "State",
  missing: (id: string) => `The account ${id} was deleted, or never existed.`,
  resources: "Resources in all regions",
  noQuota: "No quota",
  inRegion: (region: string) => (region === "" ? "" : `in ${region}`),
  showInstances: "Show instances",
  losses: "Effects of a deletion or reset on other accounts",
  reason: "Reason",
  reasonHelp: "The account's users see this text.",
  suspended: (reason: string) => `The account's credentials are refused.${reason === "" ? "" : ` Reason: ${reason}`}`,
  continues: "The work continues if you leave this page.",
  stop: {
    button: "Stop all", action: "Stop all instances",
    text: (name: string) => `All instances of ${name} stop, and its Auto Scaling groups do not replace them. Its users can start them again.`,
  },
  suspend: {
    button: "Suspend", action: "Suspend account",
    text: (name: string) => `All instances of ${name} stop, and its keys, passwords and sessions are refused. Its data is kept.`,
  },
  resume: {
    button: "Resume", action: "Resume account",
    text: (name: string) => `The users of ${name} can sign in again. Its instances stay stopped.`,
  },
  reset: {
    button: "Reset", action: "Reset account",
    text: (name: string) => `These resources of ${name} are deleted permanently. The account gets a new default VPC. ` +
      "It keeps its root user, its first administrator, its limits and its usage records.",
  },
  delete: {
    button: "Delete", action: "Delete account",
    text: (name: string) => `The account ${name} and these resources are deleted permanently.`,
  },
  overrides: "Termination protection, locks and the Recycle Bin do not apply.",
  confirm: "Account name or ID",
  confirmHelp: "Enter it to confirm.",
  mismatch: (name: string, id: string) => `Nothing was deleted. To confirm, enter “${name}” or ${id}.`,
};
