/** The texts of the pages for secrets. */
export const secretWords = {
  title: "Stored secrets", none: "No secrets. A secret holds a password or key that your programs read at run time.",
  missing: "This secret does not exist.", name: "Name", description: "Description", changed: "Changed", state: "State",
  active: "Active", scheduled: "Scheduled for deletion", tags: "Tags",
  create: "Create secret", edit: "Edit secret", restore: "Restore",
  key: "KMS key", keyHelp: "A key ID, alias or ARN. Leave it empty for the default key, which other accounts cannot use.",
  random: "Generate a random password", value: "Value", put: "Store new value", putHelp: "The current value becomes the previous version.",
  show: "Show value", showHelp: "The value will be visible on your screen.", binary: "This binary value is shown in base64.",
  delete: "Delete secret", days: "Recovery window in days", force: "Delete now, without recovery",
  goes: (name: string): string => `Programs can no longer read ${name}. You can restore it only during a recovery window.`,
  policy: "Edit resource policy", document: "Policy", policyHelp: "A JSON policy that names principals. Leave it empty to remove the policy.",
  block: "Refuse a policy that allows everybody",
  versions: "Versions", noVersions: "This secret has no value yet.", version: "Version", stages: "Labels", created: "Created",
  makeCurrent: "Make current", becomesCurrent: (id: string): string => `Programs will read the value of version ${id}.`,
} as const;
