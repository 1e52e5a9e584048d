/** Forms for maintenance windows and their tasks. */
import type { ComponentChildren } from "preact";
import { listTasks, taskTarget, windowPage, type MaintenanceWindow, type Task, type WindowTarget } from "../data/automation.ts";
import { ssm } from "../data/commands.ts";
import { labelled, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { windowWords as w } from "../words/automation.ts";
import { commandWords as c } from "../words/commands.ts";
import { needOf, rateFields, rateOf, tagFields, tagOf } from "./commands.ts";
import { localZone, scheduleFields, scheduleOf } from "./schedule-fields.ts";
import { previewSelector, typedTag } from "./selector-preview.tsx";
import type { Use } from "./targets.ts";

function windowFields({ Name, Schedule, ScheduleTimezone = "UTC", Duration }: Omit<MaintenanceWindow, "WindowId" | "Enabled">): FormField[] {
  return [
    { kind: "text", name: "name", label: c.name, initial: Name },
    ...scheduleFields(Schedule, ScheduleTimezone, w.expressions),
    { kind: "number", name: "hours", label: w.hours, help: w.hoursHelp, initial: Duration, min: 1, max: 24 },
  ];
}

const windowOf = (v: Values): object => ({
  Name: v.text("name"), ScheduleTimezone: v.text("zone"), Duration: v.number("hours"), Schedule: scheduleOf(v),
});

const taskFields: readonly FormField[] = [
  { kind: "select", name: "task", label: w.task.one, help: w.task.needs, choices: labelled(w.task.kinds), initial: "patch" },
  { kind: "check", name: "reboot", label: w.task.reboot, help: w.task.rebootHelp, initial: true, when: (v) => v.text("task") === "patch" },
  { kind: "lines", name: "commands", label: w.task.commands, when: (v) => v.text("task") === "shell" },
  ...tagFields, ...rateFields("1"),
];

function taskOf(v: Values) {
  const command = (TaskArn: string, Parameters: object) =>
    ({ TaskType: "RUN_COMMAND", TaskArn, TaskInvocationParameters: { RunCommand: { Parameters } } });
  const runbook = (TaskArn: string) =>
    ({ TaskType: "AUTOMATION", TaskArn, TaskInvocationParameters: { Automation: { Parameters: { InstanceId: ["{{RESOURCE_ID}}"] } } } });
  const tasks = {
    patch: command("AWS-RunPatchBaseline", { Operation: ["Install"], RebootOption: [v.checked("reboot") ? "RebootIfNeeded" : "NoReboot"] }),
    scan: command("AWS-RunPatchBaseline", { Operation: ["Scan"] }),
    shell: command("AWS-RunShellScript", { commands: v.raw("commands").split("\n") }),
    restart: runbook("AWS-RestartEC2Instance"),
    image: runbook("AWS-CreateImage"),
  };

  const kind = v.text("task") as keyof typeof w.task.kinds;
  return { ...tasks[kind], Description: w.task.kinds[kind], ...rateOf(v) };
}

async function registerTask(region: string, WindowId: string, Priority: number, v: Values, work: Work): Promise<void> {
  const { WindowTargetId } = await ssm<WindowTarget>(region, "RegisterTargetWithMaintenanceWindow", {
    WindowId, ResourceType: "INSTANCE", Targets: [tagOf(v)], OwnerInformation: taskTarget,
  });
  work.undo(WindowTargetId, () => ssm(region, "DeregisterTargetFromMaintenanceWindow", { WindowId, WindowTargetId }));

  const Targets = [{ Key: "WindowTargetIds", Values: [WindowTargetId] }];
  await ssm(region, "RegisterTaskWithMaintenanceWindow", { WindowId, Priority, Targets, ...taskOf(v) });
}

/** A command needs the guest, whereas a runbook acts on an instance from outside. */
export const useOf = ({ Type, TaskArn }: Pick<Task, "Type" | "TaskArn">): Use =>
  (Type === "RUN_COMMAND" ? { kind: "window-command", need: needOf(TaskArn) } : { kind: "automation" });

function previewTask(region: string, v: Values): Promise<ComponentChildren> {
  const { TaskType: Type, TaskArn } = taskOf(v);
  return previewSelector(region, { ...useOf({ Type, TaskArn }), selector: [tagOf(v)], tags: [typedTag(v)], noun: "instance" });
}

export const newWindow: Form = {
  action: w.create, text: w.task.permissions, regional: true,
  fields: [...windowFields({ Name: "", Schedule: "cron(0 22 ? * SUN *)", ScheduleTimezone: localZone, Duration: 4 }), ...taskFields],
  previewAfter: "value",
  preview: (v) => previewTask(v.region, v),
  run: async (v, work) => {
    const request = { ...windowOf(v), Cutoff: 0, AllowUnassociatedTargets: false };
    const { WindowId } = await ssm<MaintenanceWindow>(v.region, "CreateMaintenanceWindow", request);
    work.undo(WindowId, () => ssm(v.region, "DeleteMaintenanceWindow", { WindowId }));

    await registerTask(v.region, WindowId, 1, v, work);
    go(windowPage(v.region, WindowId));
  },
};

export const editWindow = (region: string, old: MaintenanceWindow): Form => ({
  action: w.edit,
  fields: windowFields(old),
  run: (v) => ssm(region, "UpdateMaintenanceWindow", {
    WindowId: old.WindowId,
    ...(v.changed("name") && { Name: v.text("name") }),
    ...(v.changed("day", "time", "schedule") && { Schedule: scheduleOf(v) }),
    ...(v.changed("zone") && { ScheduleTimezone: v.text("zone") }),
    ...(v.changed("hours") && { Duration: v.number("hours") }),
  }),
});

/** The new task runs last, because tasks with the same priority could take two instances down together. */
export const addTask = (region: string, id: string): Form => ({
  action: w.task.add, text: `${w.task.permissions} ${w.task.order}`, fields: taskFields,
  previewAfter: "value",
  preview: (v) => previewTask(region, v),
  run: async (v, work) => registerTask(region, id, ((await listTasks(region, id)).at(-1)?.Priority ?? 0) + 1, v, work),
});
