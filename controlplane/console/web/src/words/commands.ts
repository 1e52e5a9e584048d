/** The texts of the pages of Systems Manager. */
export const commandWords = {
  instance: "Instance", status: "Status", name: "Name", version: "Version", started: "Started",
  managed: {
    title: "Managed instances", system: "System", updates: "Security updates", unscanned: "Not scanned",
    none: "No managed instances. An instance needs the package qemu-guest-agent, and a role with the policy AmazonSSMManagedInstanceCore.",
    open: (n: number) => (n === 0 ? "Up to date" : `${n} outstanding`),
    patch: "Scan or patch", noPatches: "No security updates are recorded. Run a scan to check for them.",
    packages: "Packages", architecture: "Architecture", collect: "Collect inventory", noPackages: "No inventory has been collected.",
  },
  command: {
    title: "Recent commands", none: "No commands.", run: "Run command", comment: "Comment", done: "Finished", cancel: "Cancel command",
    cancels: "The command is stopped on all instances. Changes that it has made stay.", missing: "This command does not exist.",
    unmatched: "No instance matched",
    noTargets: "The command did not run, because its targets selected no running, managed instance. Tags are case-sensitive.", code: (n: number) => (n < 0 ? "" : `, exit code ${n}`),
    asRoot: (document: string) => `${document} runs as root in each instance.`,
    cut: "Only the first 2,500 bytes of each step's output are shown. aws ssm get-command-invocation returns more.",
  },
  targets: {
    label: "Run on", chosen: "Chosen instances", tagged: "Instances with a tag", all: "All managed instances", instances: "Instances",
    key: "Tag key", value: "Tag value", concurrency: "Instances at once", errors: "Failures to tolerate", rate: "A number or a percentage.",
    edit: "Edit targets",
    gone: "The window no longer has this target.",
    ofWindow: "The change applies to every task that uses these targets. A task without a role then runs with your permissions.",
    ofAssociation: (document: string, atOnce: boolean) =>
      `${document} then runs as root in the matching instances, with your permissions.${atOnce ? " Saving a change runs it at once." : ""}`,
  },
  document: {
    title: "Documents", one: "Document", none: "No documents.", create: "Create document", type: "Type", content: "Content", format: "YAML or JSON.",
    run: "Run", schedule: "Schedule", edit: "Edit", save: "Save as the default version",
    goes: (name: string) => `${name} and all its versions are deleted.`,
  },
  association: {
    title: "Associations", none: "No associations. To create one, schedule a document.", create: "Create association", last: "Last run", now: "Run now",
    help: "Such as rate(1 day) or cron(0 3 ? * SUN *), in UTC.", only: "Run only at the times of the cron expression",
    onlyHelp: "Otherwise it also runs now, and on each new target.", goes: (name: string) => `${name} no longer runs on this schedule.`,
  },
  session: {
    title: "Active sessions", none: "No sessions. Start one with aws ssm start-session.", user: "User", end: "Terminate",
    goes: (id: string) => `The connection of ${id} is closed.`,
  },
};
