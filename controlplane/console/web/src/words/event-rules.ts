/** The texts of EventBridge's rules. */
export const eventRules = {
  title: "Event rules",
  none: "No rules. A rule sends matching events to a webhook, a topic or a queue. Create one with aws events put-rule.",
  trigger: "Pattern or schedule",
  targets: "Targets",
  noTargets: "None",
  unreadTargets: "You may not list the targets.",
  state: "State",
  enabled: "Enabled",
  disabled: "Disabled",
  enable: "Enable",
  disable: "Disable",
  goes: (name: string) => `The rule ${name} will be deleted, and its targets will get no more of its events. This cannot be undone.`,
};
