export const signOnWords = {
  leave: (provider: string) => `Sign in with ${provider}`,
  choose: (person: string) => `Choose an account for ${person}`,
  operator: "Operator of the cloud",
  student: (className: string, account: string) => `Student in ${className} (${account})`,
  role: (role: string, account: string) => `Role ${role} in ${account}`,
  expired: "This sign-in has expired or was started in another browser. Sign in again.",
  noAccount: (person: string) => `No account is set up for ${person}. Ask your teacher or the cloud's operator.`,
  unverified: "Your identity provider has not verified your email address, so it cannot find a student's account.",
} as const;

export const loginWords = {
  title: "Command-line sign-in",
  grants: (until: string) => `mica and the AWS CLI on your computer will have all your permissions until ${until}.`,
  account: "Account",
  user: "User",
  warning: "Approve this only if you have just run mica login yourself.",
  approve: "Approve",
  other: "Use another account",
  enter: "Enter this code in the terminal within five minutes:",
  keep: "Do not give it to anybody.",
} as const;
