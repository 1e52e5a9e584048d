/** Texts about machine access and the cloud's settings. */

export const accessWords = {
  title: "This session has no machine access",
  lacks: (what: string) => `${what} needs it, so that a leaked password or access key cannot give root on your machines.`,
  thisAction: "This action",
  finishFirst: "Finish the upgrade first.",
  waits: "Until then, no session can get machine access.",
  byLink: "Run this as root on a server, and open the link that it prints:",
  bySetting: "Or give machine access to every console session of the operator:",
  checkAgain: "Check again",
  still: "This session still has no machine access.",
};

/** The server's advice names a flag of mica. This names the form's field instead. `labels` is by flag. */
export const withLabels = (text: string, labels: Readonly<Record<string, string>>): string =>
  text.replace(/\b(?:add|pass|use) (--[a-z-]+)/g, (advice, flag: string) => (flag in labels ? `select “${labels[flag]}”` : advice));

interface SettingWords {
  readonly title: string;
  readonly values: Readonly<Record<string, string>>;
}

/** A setting or value that is missing here is shown under its own name. */
const settings: Readonly<Record<string, SettingWords>> = {
  "cpu-credits": {
    title: "CPU credits",
    values: { count: "Only count the credits", enforce: "Slow the instance down" },
  },
  "data-volumes": {
    title: "Data volumes",
    values: { keep: "Keep the volume", delete: "Delete the volume" },
  },
  "machine-access": {
    title: "Machine access",
    values: { link: "Only sessions from a sign-in link", any: "Every session of the operator" },
  },
};

export const settingWords = {
  cloud: "Cloud settings",
  columns: { setting: "Setting", value: "Value" },
  titleOf: (name: string) => settings[name]?.title ?? name,
  valueOf: (name: string, value: string) => settings[name]?.values[value] ?? value,
  change: "Change",
  changeSetting: (title: string) => `Change “${title}”`,
  save: "Save",
  anyWarning: "Anybody who gets the operator's password or access key can then become root on every machine.",
  mail: "Mail",
  mailText: "Alarms, topics and invitations use the mail server in this server's configuration file.",
  sendMail: "Send a test mail",
  to: "To",
  accepted: (server: string, to: string) => `${server} accepted the mail for ${to}.`,
};
