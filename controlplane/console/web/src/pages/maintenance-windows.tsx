/** The list of maintenance windows, and the page of a window with its tasks, history and results. */
import type { VNode } from "preact";
import { ignoring } from "../data/api.ts";
import {
  automationPage, describeTargets, getAutomation, listExecutions, listTasks, listWindows, taskResults, taskTarget, windowPage,
  type Execution, type MaintenanceWindow, type Targeted, type TaskResult, type WindowTarget,
} from "../data/automation.ts";
import { dateOf, listed, ssm, type Invocation } from "../data/commands.ts";
import { addTask, editWindow, newWindow, useOf } from "../forms/maintenance-windows.ts";
import { scheduleText } from "../forms/schedule-fields.ts";
import { editWindowTarget } from "../forms/targets.ts";
import { useResource } from "../parts/answer.ts";
import { Called, Link, instance } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { dateTime } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { windowWords as w } from "../words/automation.ts";
import { commandWords as c } from "../words/commands.ts";
import { stepName } from "./automations.tsx";
import { Explained, Outcome } from "./command.tsx";

/** Spells a window's status as commands do: TIMED_OUT is TimedOut. */
const statusOf = (status: string): string => status.split("_").map((word) => word.charAt(0) + word.slice(1).toLowerCase()).join("");

const startOf = (e: Execution): string => dateTime(new Date(e.StartTime * 1000));

const scheduleOf = (m: MaintenanceWindow): string =>
  scheduleText(m.Schedule, m.ScheduleTimezone) + (m.ScheduleOffset ? w.offset(m.ScheduleOffset) : "");

function nextRun({ Enabled, NextExecutionTime }: MaintenanceWindow): string {
  if (!Enabled) return w.disabled;
  if (NextExecutionTime === undefined) return w.never;

  // Without its offset, the time stays in the window's zone, like the schedule beside it.
  return dateTime(new Date(NextExecutionTime.slice(0, 16)));
}

const windowRows = async (region: string): Promise<Row[]> => Promise.all((await listWindows(region)).map(async (m) => {
  const { WindowId } = m, [last] = await listExecutions(region, WindowId, 1).catch(() => []); // a user may be allowed only the list
  return {
    id: WindowId,
    cells: [<Link to={windowPage(region, WindowId)} name={m.Name} />, last && <Outcome is={statusOf(last.Status)} />, scheduleOf(m), nextRun(m)],
    actions: [
      { name: m.Enabled ? w.disable : w.enable, run: () => ssm(region, "UpdateMaintenanceWindow", { WindowId, Enabled: !m.Enabled }) },
      { name: pageWords.lists.delete, sure: w.goes(m.Name), run: () => ssm(region, "DeleteMaintenanceWindow", { WindowId }) },
    ],
  };
}));

export const MaintenanceWindows = (): VNode => (
  <List main title={w.title} none={w.none} load={windowRows} create={[newWindow]}
    columns={[[c.name], [w.last], [c.document.schedule, "p3"], [w.next, "p2"]]} />
);

/** A target that no task uses is listed too, because it is reported as a problem if it matches nothing. */
function unusedTargetRow(region: string, WindowId: string, target: WindowTarget): Row {
  const { WindowTargetId } = target;
  const remove = (): Promise<unknown> => ssm(region, "DeregisterTargetFromMaintenanceWindow", { WindowId, WindowTargetId, Safe: true });
  return {
    id: WindowTargetId,
    cells: [<span class="quiet">{w.task.unused}</span>, <Called name={describeTargets(target)} id="" />, "", "", ""],
    actions: [
      formAction(c.targets.edit, () => editWindowTarget(region, WindowId, WindowTargetId, { kind: "automation" })),
      { name: w.task.remove, sure: w.task.targetGoes(describeTargets(target)), run: remove },
    ],
  };
}

async function taskRows(region: string, WindowId: string): Promise<Row[]> {
  const registered = await listed<WindowTarget>(region, "DescribeMaintenanceWindowTargets", "Targets", { WindowId });
  const tasks = await listTasks(region, WindowId);
  const uses = (task: Targeted, r: WindowTarget): boolean => task.Targets?.some((t) => t.Values.includes(r.WindowTargetId)) === true;

  const rows = tasks.map((task): Row => {
    const targets = registered.filter((r) => uses(task, r));
    const name = task.Description ?? task.TaskArn, selection = [task, ...targets].map(describeTargets).filter(Boolean).join("; ");
    const remove = async (): Promise<void> => {
      await ssm(region, "DeregisterTaskFromMaintenanceWindow", { WindowId, WindowTaskId: task.WindowTaskId });
      for (const { WindowTargetId } of targets.filter((t) => t.OwnerInformation === taskTarget)) {
        await ignoring(ssm(region, "DeregisterTargetFromMaintenanceWindow", { WindowId, WindowTargetId, Safe: true }), "TargetInUseException");
      }
    };

    const edits = targets.map((t) => formAction(
      targets.length === 1 ? c.targets.edit : `${c.targets.edit}: ${describeTargets(t)}`,
      () => editWindowTarget(region, WindowId, t.WindowTargetId, useOf(task)),
    ));
    return {
      id: task.WindowTaskId, actions: [...edits, { name: w.task.remove, sure: w.task.goes(name), run: remove }],
      cells: [<Called name={name} id="" />, <Called name={selection} id="" />, task.MaxConcurrency, task.MaxErrors, task.Priority],
    };
  });

  const unused = registered.filter((r) => !tasks.some((task) => uses(task, r)));
  return [...rows, ...unused.map((target) => unusedTargetRow(region, WindowId, target))];
}

const historyRows = async (region: string, id: string): Promise<Row[]> => (await listExecutions(region, id)).map((e) => {
  const { WindowExecutionId } = e, link = <Link to={`${windowPage(region, id)}?execution=${WindowExecutionId}`} name={startOf(e)} />;
  const cancel = () => ssm(region, "CancelMaintenanceWindowExecution", { WindowExecutionId });
  return {
    id: WindowExecutionId,
    cells: [<time dateTime={dateOf(e.StartTime)?.toISOString()}>{link}</time>, <Explained is={statusOf(e.Status)} why={e.StatusDetails} />],
    actions: e.Status === "IN_PROGRESS" ? [{ name: w.history.cancel, sure: w.history.cancels, run: cancel }] : [],
  };
});

/** Returns a task's row, and a row for each of its instances. The window's history can outlast the commands and automations. */
async function resultRows(region: string, { ExecutionId: id, ...task }: TaskResult): Promise<VNode[]> {
  const own = (name: VNode) => <tr><td>{name}</td><td class="tall"><Explained is={statusOf(task.Status)} why={task.StatusDetails} /></td></tr>;
  const part = (name: VNode | string, status: string, why?: string) =>
    <tr><td><span class="row"><span aria-hidden>└</span>{name}</span></td><td class="tall"><Explained is={status} why={why} /></td></tr>;
  if (id === undefined) return [own(<Called name={task.TaskArn} id="" />)];

  if (task.TaskType === "RUN_COMMAND") {
    const runs = await ignoring(listed<Invocation>(region, "ListCommandInvocations", "CommandInvocations", { CommandId: id }), "InvalidCommandId");
    const parts = (runs ?? []).map((r) => part(instance(r.InstanceId), r.Status, r.StatusDetails));
    return [own(<Link to={`/commands/${region}/${id}`} name={task.TaskArn} />), ...parts];
  }

  const automation = await ignoring(getAutomation(region, id), "AutomationExecutionNotFoundException");
  const parts = (automation?.StepExecutions ?? []).map((s) => part(stepName(region, s), s.StepStatus, s.FailureMessage));
  return [own(<Link to={automationPage(region, id)} name={task.TaskArn} />), ...parts];
}

/** Shows the chosen execution, or the newest. */
function Results({ region, id, chosen }: { region: string; id: string; chosen: string | null }): VNode {
  const [found, failure] = useResource(async () => {
    const all = await listExecutions(region, id), execution = all.find((e) => e.WindowExecutionId === chosen) ?? all[0];
    const tasks = execution ? await taskResults(region, execution.WindowExecutionId) : [];
    return execution && { execution, rows: await Promise.all(tasks.map((task) => resultRows(region, task))) };
  }, true);
  if (!found) return <ErrorMessage of={failure} />;

  return (
    <Part title={w.history.of(startOf(found.execution))} more={<Outcome is={statusOf(found.execution.Status)} />}>
      <ErrorMessage of={failure} />
      {found.rows.length === 0 ? <p class="quiet">{found.execution.StatusDetails}</p> : (
        <table class="table"><thead><tr><th>{w.history.subject}</th><th>{c.status}</th></tr></thead><tbody>{found.rows}</tbody></table>
      )}
    </Part>
  );
}

export function MaintenanceWindowPage({ region, id }: { region: string; id: string }): VNode {
  const chosen = useRoute().searchParams.get("execution");
  const [m, failure] = useResource(() => ssm<MaintenanceWindow>(region, "GetMaintenanceWindow", { WindowId: id }));
  if (!m) return <><Head /><ErrorMessage of={failure} /></>;

  return (
    <>
      <Head title={m.Name}><FormButton main label={w.edit} form={() => editWindow(region, m)} /></Head>
      <ErrorMessage of={failure} />
      <p class="quiet">{scheduleOf(m)}. {w.next}: {nextRun(m)}</p>
      <List global title={w.task.title} none={w.task.none} load={() => taskRows(region, id)} create={[addTask(region, id)]}
        columns={[[w.task.one], [c.targets.instances, "p2"], [c.targets.concurrency, "p2"], [c.targets.errors, "p3"], [w.task.priority, "p3"]]} />
      <Results key={chosen} region={region} id={id} chosen={chosen} />
      <List global title={w.history.title} none={w.history.none} load={() => historyRows(region, id)} columns={[[c.started], [c.status, "tall"]]} />
    </>
  );
}
