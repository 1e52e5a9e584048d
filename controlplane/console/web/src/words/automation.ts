/** The texts of the pages of Automation and maintenance windows. */
export const automationWords = {
  executions: "Recent executions", none: "No executions. Start a runbook below.", by: "Started by", target: "Target",
  runbooks: "Runbooks", runbook: "Runbook", create: "Create runbook", start: "Start", starts: (name: string) => `Start ${name}`,
  each: "Run once for each instance with a tag", parent: "All targets",
  steps: "Steps", step: "Step", action: "Action", output: (step: string) => `Output of ${step}`,
  stop: "Stop execution", stops: "The remaining steps do not run, and running commands are canceled. Changes that were made stay.",
  approval: (step: string) => `The step ${step} needs approval`, approvers: (names: string) => `Approvers: ${names}`,
  Approve: "The execution continues when the step has enough approvals.", Reject: "The step fails.",
};

const days: Readonly<Record<string, string>> = {
  SUN: "Sunday", MON: "Monday", TUE: "Tuesday", WED: "Wednesday", THU: "Thursday", FRI: "Friday", SAT: "Saturday", "*": "Every day",
};

export const windowWords = {
  title: "Maintenance windows", none: "No maintenance windows. A window runs tasks on a schedule, such as patching on Sunday night.",
  create: "Create maintenance window", edit: "Edit window", enable: "Enable", disable: "Disable", disabled: "Disabled", never: "Never",
  goes: (name: string) => `${name} is deleted with its tasks and its history. Running tasks continue.`,
  next: "Next run", last: "Last result", offset: (n: number) => `, offset by ${n} d`,
  days, day: "Day", custom: "Custom schedule", time: "Time", zone: "Time zone",
  expressions: "Such as cron(0 3 ? * TUE#2 *), rate(7 days) or at(2030-01-31T22:00:00).",
  hours: "Duration in hours", hoursHelp: "No task starts after this time. A task that has started continues.",
  task: {
    title: "Tasks", one: "Task", none: "No tasks, so the window does nothing.", add: "Add task", remove: "Remove", priority: "Priority",
    kinds: {
      patch: "Install security updates", scan: "Scan for security updates", shell: "Run shell commands",
      restart: "Stop and start instances", image: "Create images, with a reboot",
    },
    needs: "Updates and commands need the package qemu-guest-agent, and a role with the policy AmazonSSMManagedInstanceCore.",
    commands: "Commands", reboot: "Reboot after installing updates",
    rebootHelp: "The next instance waits until this instance is up, and healthy in its target groups.",
    permissions: "The task runs with your permissions, on the instances that have the tag at that time.",
    order: "It starts after the window's other tasks have ended, even if they failed.",
    unused: "No task",
    targetGoes: (target: string) => `The target ${target} is removed. No task uses it.`,
    goes: (name: string) => `The window no longer runs the task "${name}".`,
  },
  history: {
    title: "History", none: "The window has not run yet.", of: (time: string) => `Results of ${time}`, subject: "Task and instances",
    cancel: "Cancel execution", cancels: "No further task starts. Running tasks continue on all their instances.",
  },
};
