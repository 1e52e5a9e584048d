/** The texts with which forms describe images. */
export const imageChoiceWords = {
  origins: {
    own: "Your account",
    operator: "From the operator",
    catalog: "Catalog",
    backup: "Backup of an instance",
    snapshot: "Snapshot of an instance",
  },
  sharedBy: (account: string) => `Shared by ${account}`,
  prompt: "Select an image",
};
