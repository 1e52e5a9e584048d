/** Forms that create, change and run an image pipeline. */
import { ec2Pages } from "../data/api.ts";
import {
  create, listAll, pageOf, regionOf, remove, start, updatePipeline, type Kind, type Pipeline, type Recipe,
} from "../data/image-builder.ts";
import { documentOf, type Commands } from "../data/image-builder-component.ts";
import { imageChoices } from "../data/image-choice.ts";
import { offeredImages } from "../data/image-offer.ts";
import { ensureProfile, type ServiceRole } from "../data/service-role.ts";
import { choicesOf, type Choice, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { builderWords as w } from "../words/image-builder.ts";
import { inSelectedVpc, vpcField } from "./network-fields.ts";
import { localZone, scheduleFields, scheduleOf } from "./schedule-fields.ts";

const defaultRole: ServiceRole = {
  name: "EC2InstanceProfileForImageBuilder", service: "ec2.amazonaws.com",
  policyPath: "/", policies: ["AmazonSSMManagedInstanceCore", "EC2InstanceProfileForImageBuilder"],
};

/** The current parent stays a choice after it was deleted. Otherwise the first image would replace it unnoticed. */
async function parentChoices(region: string, current: string): Promise<Choice[]> {
  const all = imageChoices((await offeredImages(region)).filter((i) => !i.windows && !i.iso));
  return current === "" || all.some((c) => c.value === current) ? all : [...choicesOf([current]), ...all];
}

const recipeFields = (parent: string, { update, build, test }: Commands): FormField[] => [
  {
    kind: "select", name: "parent", label: w.recipe.parent, help: w.recipe.parentHelp, none: w.recipe.noParent, initial: parent,
    choices: (v) => parentChoices(v.region, parent),
  },
  { kind: "check", name: "update", label: w.recipe.update, initial: update },
  { kind: "lines", name: "build", label: w.recipe.build, help: w.recipe.buildHelp, initial: build, optional: true },
  { kind: "lines", name: "test", label: w.recipe.test, help: w.recipe.testHelp, initial: test, optional: true },
];

/** Returns a function that creates a part of a pipeline, and removes it if the form fails. */
const creator = (region: string, name: string, work: Work) => async (kind: Kind, settings: object): Promise<string> => {
  const arn = await create(region, kind, name, settings);
  work.undo(arn, () => remove(kind, arn));
  return arn;
};

/** Recipes cannot change, so each edit is the next major version. Builds count too, because they outlast their recipes. */
async function createRecipe(v: Values, name: string, work: Work): Promise<string> {
  const earlier = [...await listAll(v.region, "ImageRecipe"), ...await listAll(v.region, "Image")].filter((r) => r.name === name);
  const semanticVersion = `${Math.max(0, ...earlier.map((r) => parseInt(r.arn.split("/")[2] ?? "0"))) + 1}.0.0`;

  const add = creator(v.region, name, work), data = documentOf({ update: v.checked("update"), build: v.text("build"), test: v.text("test") });
  const componentArn = await add("Component", { semanticVersion, platform: "Linux", data });
  return add("ImageRecipe", { semanticVersion, parentImage: v.text("parent"), components: [{ componentArn }] });
}

const timeFields = (s?: Pipeline["schedule"]): FormField[] =>
  scheduleFields(s?.scheduleExpression ?? "cron(0 3 ? * SUN *)", s ? s.timezone ?? "UTC" : localZone, w.pipeline.expressions);

/** The API's default condition skips a build unless the parent or a component has changed, so updates would never be installed. */
const scheduleIn = (v: Values, current?: Pipeline["schedule"]): object =>
  ({ pipelineExecutionStartCondition: "EXPRESSION_MATCH_ONLY", ...current, scheduleExpression: scheduleOf(v), timezone: v.text("zone") });

const unlessEmpty = <T>(list: readonly T[]): readonly T[] | undefined => (list.length === 0 ? undefined : list);
const itemsOf = (text: string): string[] => text.split(/[\s,]+/).filter(Boolean);

function distributionIn(v: Values): object {
  const launchPermission: Record<string, string[]> = {}, parameterName = v.text("parameter"), launchTemplateId = v.text("template");
  for (const to of itemsOf(v.text("share"))) {
    const ofARN = to.includes(":ou/") ? "organizationalUnitArns" : "organizationArns";
    (launchPermission[to === "all" ? "userGroups" : to.startsWith("arn:") ? ofARN : "userIds"] ??= []).push(to);
  }

  return {
    region: v.region, amiDistributionConfiguration: v.text("share") ? { launchPermission } : {},
    ssmParameterConfigurations: parameterName ? [{ parameterName, dataType: "aws:ec2:image" }] : undefined,
    launchTemplateConfigurations: launchTemplateId ? [{ launchTemplateId, setDefaultVersion: true }] : undefined,
  };
}

const templateChoices = async (v: Values): Promise<Choice[]> => [
  { value: "", label: w.output.noTemplate },
  ...(await ec2Pages(v.region, "DescribeLaunchTemplates", "launchTemplates"))
    .map((t) => ({ value: t.text("launchTemplateId"), label: t.text("launchTemplateName") })),
];

const inSubnet = (v: Values): boolean => v.checked("network");

export const newPipeline: Form = {
  action: w.pipeline.create, text: w.pipeline.text, regional: true,
  fields: [
    { kind: "text", name: "name", label: w.name }, ...recipeFields("", { update: true, build: "", test: "" }), ...timeFields(),
    { kind: "text", name: "share", label: w.output.share, help: w.output.shareHelp, optional: true },
    { kind: "text", name: "parameter", label: w.output.parameter, help: w.output.parameterHelp, placeholder: "/images/base", optional: true },
    { kind: "select", name: "template", label: w.output.template, help: w.output.templateHelp, choices: templateChoices, optional: true },
    { kind: "text", name: "profile", label: w.instance.profile, help: w.instance.profileHelp, initial: defaultRole.name },
    { kind: "text", name: "type", label: w.instance.type, help: w.instance.typeHelp, optional: true },
    { kind: "check", name: "network", label: w.instance.custom },
    { ...vpcField, when: inSubnet },
    { kind: "select", name: "subnet", label: w.instance.subnet, ...inSelectedVpc("subnet"), when: inSubnet },
    { kind: "several", name: "groups", label: w.instance.groups, ...inSelectedVpc("group"), when: inSubnet, optional: true },
  ],
  run: async (v, work) => {
    const name = v.text("name"), add = creator(v.region, name, work);
    if (v.text("profile") === defaultRole.name) await ensureProfile(defaultRole, work);

    const infrastructureConfigurationArn = await add("InfrastructureConfiguration", {
      instanceProfileName: v.text("profile"), instanceTypes: unlessEmpty(itemsOf(v.text("type"))),
      subnetId: v.text("subnet") || undefined, securityGroupIds: unlessEmpty(v.list("groups")),
    });
    const distributionConfigurationArn = await add("DistributionConfiguration", { distributions: [distributionIn(v)] });
    const imageRecipeArn = await createRecipe(v, name, work), schedule = scheduleIn(v);
    go(pageOf(await add("ImagePipeline", { imageRecipeArn, infrastructureConfigurationArn, distributionConfigurationArn, schedule })));
  },
};

export const editRecipe = (p: Pipeline, recipe: Recipe, commands: Commands): Form => ({
  action: w.recipe.edit, submit: w.save, text: w.recipe.edits, region: regionOf(p.arn), fields: recipeFields(recipe.parentImage, commands),
  run: async (v, work) => updatePipeline(p, { imageRecipeArn: await createRecipe(v, p.name, work) }),
});

export const editSchedule = (p: Pipeline): Form => ({
  action: w.pipeline.reschedule, submit: w.save, fields: timeFields(p.schedule),
  run: (v) => updatePipeline(p, { schedule: scheduleIn(v, p.schedule) }),
});

export const runPipeline = (p: Pipeline): Form => ({ action: w.pipeline.run, text: w.pipeline.runs, run: async () => go(pageOf(await start(p))) });
