/** Calls of EC2 Image Builder. */
import { ignoring, jsonPages, send } from "./api.ts";
import { cloud } from "./cloud.ts";
import type { Texts } from "./commands.ts";
import { randomHex } from "./encoding.ts";

type Resource = Texts<"arn" | "name" | "dateCreated"> & { readonly tags?: Readonly<Record<string, string>> };
export type Recipe = Resource & Texts<"parentImage" | "version"> & { readonly components?: readonly Texts<"componentArn">[] };
export type Pipeline = Resource & Texts<"status" | "imageRecipeArn"> & Partial<Texts<"dateNextRun" | "lastRunStatus">> & {
  readonly distributionConfigurationArn?: string;
  readonly schedule?: { readonly scheduleExpression: string; readonly timezone?: string };
};
export type Distribution = Texts<"region"> & {
  readonly amiDistributionConfiguration?: { readonly launchPermission?: Readonly<Record<string, readonly string[]>> };
  readonly ssmParameterConfigurations?: readonly Texts<"parameterName">[];
  readonly launchTemplateConfigurations?: readonly Texts<"launchTemplateId">[];
};
export type Build = Resource & Texts<"version"> & Partial<Texts<"sourcePipelineArn">> & {
  readonly state: { readonly status: string; readonly reason?: string };
  readonly outputResources?: { readonly amis?: readonly (Texts<"image"> & { readonly state?: Texts<"reason"> })[] };
};
export type Step = Texts<"stepExecutionId" | "name" | "status" | "stage"> & Partial<Texts<"message" | "startTime" | "outputs">>;

async function call<T>(region: string, method: string, path: string, body?: object): Promise<T> {
  const headers = { "Content-Type": "application/json", "X-Mica-Method": method };
  return (await send(`api/${region}/imagebuilder/${path}`, { method: "POST", body: body ? JSON.stringify(body) : "", headers })).json();
}

const put = (region: string, action: string, body: object): Promise<Texts<string>> =>
  call(region, "PUT", action, { ...body, clientToken: randomHex(16) });

const list = <T>(region: string, action: string, member: string, body: object = {}): Promise<T[]> =>
  jsonPages((more) => call(region, "POST", action, { ...body, ...more }), member, "nextToken");

/** For each kind of resource: the member with its ARN, the action that lists it, and the member with the list. */
const kinds = {
  ImagePipeline: ["imagePipelineArn", "ListImagePipelines", "imagePipelineList"],
  Image: ["imageBuildVersionArn", "ListImageBuildVersions", "imageSummaryList"],
  ImageRecipe: ["imageRecipeArn", "ListImageRecipes", "imageRecipeSummaryList"],
  Component: ["componentBuildVersionArn", "ListComponentBuildVersions", "componentSummaryList"],
  InfrastructureConfiguration: ["infrastructureConfigurationArn", "ListInfrastructureConfigurations", "infrastructureConfigurationSummaryList"],
  DistributionConfiguration: ["distributionConfigurationArn", "ListDistributionConfigurations", "distributionConfigurationSummaryList"],
} as const;
export type Kind = keyof typeof kinds;

export const regionOf = (arn: string): string => arn.split(":")[3] ?? "";
/** Returns the name in an ARN, with the version and the build number if it has them. */
export const pathOf = (arn: string): string => arn.slice(arn.indexOf("/") + 1);
export const arnOf = (region: string, resource: string): string => `arn:aws:imagebuilder:${region}:${cloud.session?.account ?? ""}:${resource}`;
export const pageOf = (arn: string): string => `/image-${arn.includes(":image/") ? "builds" : "pipelines"}/${regionOf(arn)}/${pathOf(arn)}`;

/** The tag of a pipeline that the console has created, and of the resources that are deleted with it. Its value is the pipeline's name. */
const ownerTag = "mica:image-pipeline";
export const belongsTo = (p: Pipeline, r: Resource): boolean => r.tags?.[ownerTag] === p.name;

/** Creates a pipeline or one of its parts, which all have the same name. It returns the ARN. */
export const create = async (region: string, kind: Kind, name: string, settings: object): Promise<string> =>
  (await put(region, `Create${kind}`, { name, ...settings, tags: { [ownerTag]: name } }))[kinds[kind][0]] ?? "";

const query = (kind: Kind, arn: string): string => `${kind}?${kinds[kind][0]}=${encodeURIComponent(arn)}`;
export const remove = (kind: Kind, arn: string): Promise<unknown> => call(regionOf(arn), "DELETE", `Delete${query(kind, arn)}`);
export const listAll = <T = Resource>(region: string, kind: Kind): Promise<T[]> => list(region, kinds[kind][1], kinds[kind][2]);

export const get = async <T>(kind: Kind, arn: string): Promise<T> =>
  (await call<Record<string, unknown>>(regionOf(arn), "GET", `Get${query(kind, arn)}`))[kind.charAt(0).toLowerCase() + kind.slice(1)] as T;

export const buildsOf = (imagePipelineArn: string): Promise<Build[]> =>
  list(regionOf(imagePipelineArn), "ListImagePipelineImages", "imageSummaryList", { imagePipelineArn });

export const isRunning = (b: Build): boolean => !["AVAILABLE", "FAILED", "CANCELLED"].includes(b.state.status);
export const cancel = (b: Build): Promise<unknown> => put(regionOf(b.arn), "CancelImageCreation", { imageBuildVersionArn: b.arn });

/** Returns the ARN of the new build. */
export const start = async (p: Pipeline): Promise<string> =>
  (await put(regionOf(p.arn), "StartImagePipelineExecution", { imagePipelineArn: p.arn }))["imageBuildVersionArn"] ?? "";

export async function stepsOf(imageBuildVersionArn: string): Promise<Step[]> {
  const region = regionOf(imageBuildVersionArn);
  const stages = await list<Texts<"workflowExecutionId" | "type">>(region, "ListWorkflowExecutions", "workflowExecutions", { imageBuildVersionArn });
  const steps = stages.map(async ({ workflowExecutionId, type }) =>
    (await list<Step>(region, "ListWorkflowStepExecutions", "steps", { workflowExecutionId })).map((step) => ({ ...step, stage: type })));
  return (await Promise.all(steps)).flat();
}

const readOnly = /^(arn|name|platform|tags|date\w+|lastRunStatus|consecutiveFailures)$/;

/** The action replaces all settings, so the current settings are sent with the changes. */
export async function updatePipeline({ arn }: Pipeline, changes: object): Promise<void> {
  const current = Object.entries(await get<Pipeline>("ImagePipeline", arn)).filter(([member]) => !readOnly.test(member));
  await put(regionOf(arn), "UpdateImagePipeline", { ...Object.fromEntries(current), ...changes, imagePipelineArn: arn });
}

/** Deletes a pipeline, and the parts that the console has created for it unless something else uses them. */
export async function deletePipeline(p: Pipeline): Promise<void> {
  const running = (await buildsOf(p.arn)).filter(isRunning);
  await remove("ImagePipeline", p.arn);
  for (const build of running) await ignoring(cancel(build), "InvalidRequestException");
  if (!belongsTo(p, p)) return;

  for (const kind of ["ImageRecipe", "Component", "InfrastructureConfiguration", "DistributionConfiguration"] as const) {
    const parts = (await listAll(regionOf(p.arn), kind)).filter((r) => belongsTo(p, r));
    for (const { arn } of parts) await ignoring(remove(kind, arn), "ResourceDependencyException");
  }
}
