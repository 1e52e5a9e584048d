/** Calls of the Fault Injection Service. */
import { jsonPages, postBody } from "./api.ts";
import { randomHex } from "./encoding.ts";
import type { ServiceRole } from "./service-role.ts";

export interface State { readonly status: string; readonly reason?: string }

interface Action {
  readonly actionId: string;
  readonly parameters?: Readonly<Record<string, string>>;
  readonly targets?: Readonly<Record<string, string>>;
}

export interface TemplateSummary {
  readonly id: string;
  readonly description: string;
  readonly lastUpdateTime: number;
  readonly tags?: Readonly<Record<string, string>>;
}

interface Template extends TemplateSummary { readonly actions: Readonly<Record<string, Action>> }

export interface ExperimentSummary {
  readonly id: string;
  readonly experimentTemplateId: string;
  readonly state: State;
  readonly creationTime: number;
  readonly experimentOptions: { readonly actionsMode: string };
}

export interface Experiment extends ExperimentSummary {
  readonly roleArn: string;
  readonly endTime?: number;
  readonly stopConditions: readonly { readonly value?: string }[];
  readonly actions: Readonly<Record<string, Action & { readonly state: State; readonly startTime?: number }>>;
}

export interface ResolvedTarget { readonly targetName: string; readonly targetInformation: { readonly arn: string } }

export const fis = <T>(region: string, method: string, path: string, body?: object): Promise<T> =>
  postBody(`api/${region}/fis/${path}`, body === undefined ? "" : JSON.stringify(body), { "Content-Type": "application/json", "X-Mica-Method": method });

/** Returns all pages of a list. The last part of the path is also the name of the response's member. */
export async function listAll<T>(region: string, path: string): Promise<T[]> {
  const ask = ({ nextToken }: { nextToken?: string }): Promise<unknown> =>
    fis(region, "GET", nextToken === undefined ? path : `${path}?nextToken=${encodeURIComponent(nextToken)}`);
  return jsonPages(ask, path.slice(path.lastIndexOf("/") + 1), "nextToken");
}

export const nameOf = (t: TemplateSummary): string => t.tags?.["Name"] || t.description || t.id;

export const getTemplate = async (region: string, id: string): Promise<Template> =>
  (await fis<{ experimentTemplate: Template }>(region, "GET", `experimentTemplates/${id}`)).experimentTemplate;

export const saveTemplate = (region: string, template: object): Promise<unknown> =>
  fis(region, "POST", "experimentTemplates", { ...template, clientToken: randomHex(16) });

export const pageOf = (region: string, id: string): string => `/experiments/${region}?id=${id}`;

/** Starts an experiment, and returns the path of its page. */
export async function startExperiment(region: string, template: string, preview: boolean): Promise<string> {
  const request = { clientToken: randomHex(16), experimentTemplateId: template, experimentOptions: { actionsMode: preview ? "skip-all" : "run-all" } };
  const { experiment } = await fis<{ experiment: Experiment }>(region, "POST", "experiments", request);
  return pageOf(region, experiment.id);
}

export async function stopExperiment(region: string, id: string): Promise<void> {
  await fis(region, "DELETE", `experiments/${id}`);
}

/** `mica experiment create` uses the same role. */
export const defaultRole: ServiceRole = {
  name: "mica-experiments", service: "fis.amazonaws.com",
  policies: ["AWSFaultInjectionSimulatorEC2Access", "AWSFaultInjectionSimulatorNetworkAccess"],
};
