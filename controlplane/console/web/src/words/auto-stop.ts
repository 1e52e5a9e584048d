/** Texts about instances that expire or stop when idle. */
export const autoStopWords = {
  title: "Automatic stop",
  open: "Change automatic stop…",
  change: "Change automatic stop",
  none: "None",
  expires: "Expires at",
  expiresHelp: "In your time zone. Empty is never.",
  runTime: "Maximum run time",
  runTimeHelp: "Counted from each start, such as 8h or 2d.",
  idle: "Stop when idle for",
  idleHelp: "Such as 30m. Idle means under 5% CPU and almost no network traffic.",
  terminate: "Terminate instead of stopping at the expiry time or the maximum run time",
  atOnce: "A limit that the instance has already reached takes effect at once.",
  endsAt: (terminates: boolean, time: string) => `${terminates ? "Terminates" : "Stops"} at ${time}.`,
  expired: (time: string) => `Expired at ${time}.`,
  endsAfter: (terminates: boolean, duration: string) => `${terminates ? "Terminates" : "Stops"} ${duration} after each start.`,
  stopsIdle: (duration: string) => `Stops when idle for ${duration}.`,
  protection: "Stop protection and termination protection override these settings.",
  byOperator: (runTime: string, idle: string) => "The operator stops this account's instances " +
    `${[runTime && `${runTime} after each start`, idle && `when they are idle for ${idle}`].filter(Boolean).join(", and ")}.`,
  ofAccount: (name: string) => `These limits stop the instances of ${name} in all regions, including those that already run. ` +
    "The account can start them again, but cannot remove the limits. An empty field is no limit.",
};
