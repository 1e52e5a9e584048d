/** Converts between a weekday with a time and the cron expression of a maintenance window. */
export interface Weekly {
  /** SUN to SAT, or * for every day. */
  readonly day: string;
  /** HH:MM */
  readonly time: string;
}

export function cronOf({ day, time }: Weekly): string {
  const [hour, minute] = time.split(":").map(Number);
  return `cron(${minute} ${hour} ? * ${day} *)`;
}

/** Returns undefined for a schedule that a weekday and a time cannot express. */
export function weeklyOf(schedule: string): Weekly | undefined {
  const [, minute = "", hour = "", day] = /^cron\((\d+) (\d+) \? \* ([A-Z]{3}|\*) \*\)$/.exec(schedule) ?? [];
  return day === undefined ? undefined : { day, time: `${hour.padStart(2, "0")}:${minute.padStart(2, "0")}` };
}
