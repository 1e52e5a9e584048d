/** Automation and maintenance windows of Systems Manager. */
import { listed, ssm, type Texts } from "./commands.ts";

export type Lists = Readonly<Record<string, readonly string[]>>;
export type Step = Texts<"StepExecutionId" | "StepName" | "Action" | "StepStatus"> & {
  readonly FailureMessage?: string;
  readonly ExecutionStartTime?: number;
  /** Each value is JSON. */
  readonly Inputs?: Readonly<Record<string, string>>;
  readonly Outputs?: Lists;
};
export type Automation = Texts<"AutomationExecutionId" | "DocumentName" | "AutomationExecutionStatus" | "ExecutedBy">
  & Partial<Texts<"FailureMessage" | "Target" | "ParentAutomationExecutionId">> & {
  readonly ExecutionStartTime: number;
  readonly ExecutionEndTime?: number;
  readonly Parameters?: Lists;
  readonly StepExecutions?: readonly Step[];
};

export interface Targeted { readonly Targets?: readonly { readonly Key: string; readonly Values: readonly string[] }[] }
export type MaintenanceWindow = Texts<"WindowId" | "Name" | "Schedule"> & Partial<Texts<"ScheduleTimezone" | "NextExecutionTime">> & {
  readonly Enabled: boolean;
  readonly Duration: number;
  readonly ScheduleOffset?: number;
};
export type WindowTarget = Texts<"WindowTargetId"> & Partial<Texts<"OwnerInformation">> & Targeted;
export type Task = Texts<"WindowTaskId" | "TaskArn" | "Type"> & Partial<Texts<"Description" | "MaxConcurrency" | "MaxErrors">> & Targeted & {
  readonly Priority: number;
};
export type Result = Texts<"Status"> & Partial<Texts<"StatusDetails">>;
export type Execution = Result & Texts<"WindowExecutionId"> & { readonly StartTime: number };
/** `ExecutionId` identifies the command or automation, if the task has started one. */
export type TaskResult = Result & Texts<"TaskExecutionId" | "TaskArn" | "TaskType"> & Partial<Texts<"ExecutionId">>;

/** Marks a target that the console has registered for one task, and removes with that task. */
export const taskTarget = "mica:task";

export const automationPage = (region: string, id: string): string => `/automations/${region}/${id}`;
export const windowPage = (region: string, id: string): string => `/maintenance-windows/${region}/${id}`;

/** Returns the newest executions, after all that wait for approval. */
export async function listAutomations(region: string): Promise<Automation[]> {
  const list = (body: object, enough?: number) =>
    listed<Automation>(region, "DescribeAutomationExecutions", "AutomationExecutionMetadataList", body, enough);
  const all = [...await list({ Filters: [{ Key: "ExecutionStatus", Values: ["Waiting"] }] }), ...await list({ MaxResults: 50 }, 50)];
  return [...new Map(all.map((a) => [a.AutomationExecutionId, a])).values()];
}

export const getAutomation = async (region: string, AutomationExecutionId: string): Promise<Automation> =>
  (await ssm<{ AutomationExecution: Automation }>(region, "GetAutomationExecution", { AutomationExecutionId })).AutomationExecution;

export const listWindows = (region: string): Promise<MaintenanceWindow[]> => listed(region, "DescribeMaintenanceWindows", "WindowIdentities");

export const listTasks = async (region: string, WindowId: string): Promise<Task[]> =>
  (await listed<Task>(region, "DescribeMaintenanceWindowTasks", "Tasks", { WindowId })).sort((a, b) => a.Priority - b.Priority);

/** The newest execution is first. */
export const listExecutions = (region: string, WindowId: string, enough?: number): Promise<Execution[]> =>
  listed(region, "DescribeMaintenanceWindowExecutions", "WindowExecutions", { WindowId }, enough);

export async function taskResults(region: string, WindowExecutionId: string): Promise<TaskResult[]> {
  const tasks = await listed<TaskResult>(region, "DescribeMaintenanceWindowExecutionTasks", "WindowExecutionTaskIdentities", { WindowExecutionId });
  return Promise.all(tasks.map(async (task) => {
    const [invocation] = await listed<Result>(region, "DescribeMaintenanceWindowExecutionTaskInvocations",
      "WindowExecutionTaskInvocationIdentities", { WindowExecutionId, TaskId: task.TaskExecutionId });
    return { ...task, ...invocation };
  }));
}

export const describeTargets = ({ Targets = [] }: Targeted): string =>
  Targets.filter((t) => t.Key !== "WindowTargetIds").map((t) => `${t.Key}=${t.Values.join(",")}`).join(" ");
