/** The fields of a schedule: a day and a time, or else an expression. The field "zone" has the time zone. */
import { cronOf, weeklyOf } from "../data/window-schedule.ts";
import { choicesOf, labelled, type FormField, type Values } from "../parts/form.ts";
import { windowWords as w } from "../words/automation.ts";
import { commandWords as c } from "../words/commands.ts";

export const localZone = Intl.DateTimeFormat().resolvedOptions().timeZone;

const isCustom = (v: Values): boolean => v.text("day") === "custom";

/** `help` describes the expressions that the service accepts. */
export function scheduleFields(schedule: string, zone: string, help: string): FormField[] {
  const weekly = weeklyOf(schedule), zones = new Set([zone, "UTC", ...Intl.supportedValuesOf("timeZone")]);
  return [
    { kind: "select", name: "day", label: w.day, choices: labelled({ ...w.days, custom: w.custom }), initial: weekly?.day ?? "custom" },
    { kind: "time", name: "time", label: w.time, initial: weekly?.time ?? "", when: (v) => !isCustom(v) },
    { kind: "text", name: "schedule", label: c.document.schedule, help, initial: schedule, when: isCustom },
    { kind: "select", name: "zone", label: w.zone, choices: choicesOf([...zones]), initial: zone },
  ];
}

export const scheduleOf = (v: Values): string => (isCustom(v) ? v.text("schedule") : cronOf({ day: v.text("day"), time: v.text("time") }));

/** Describes a schedule in the words of the fields. */
export function scheduleText(schedule: string, zone = "UTC"): string {
  const weekly = weeklyOf(schedule);
  return `${weekly ? `${w.days[weekly.day]} ${weekly.time}` : schedule}, ${zone}`;
}
