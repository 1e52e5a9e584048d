/** The pages of Image Builder: pipelines, builds, and the steps of a build. */
import type { VNode } from "preact";
import type { Texts } from "../data/commands.ts";
import {
  arnOf, belongsTo, buildsOf, cancel, deletePipeline, get, isRunning, listAll, pageOf, pathOf, regionOf, remove, stepsOf, updatePipeline,
  type Build, type Distribution, type Pipeline, type Recipe,
} from "../data/image-builder.ts";
import { commandsOf } from "../data/image-builder-component.ts";
import { editRecipe, editSchedule, newPipeline, runPipeline } from "../forms/image-builder.ts";
import { scheduleText } from "../forms/schedule-fields.ts";
import { useResource } from "../parts/answer.ts";
import { Called, Link, When, instance } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { List, type Row } from "../parts/list.tsx";
import { PageActions } from "../parts/page-actions.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { dateTime, moment } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { builderWords as w } from "../words/image-builder.ts";
import { Explained } from "./command.tsx";

const capitalized = (word: string): string => word.charAt(0) + word.slice(1).toLowerCase();
const status = (is: string, why?: string): VNode => <Explained is={capitalized(is)} why={why} />;
const ami = (id: string): VNode | string => (id.startsWith("ami-") ? <Link to={`/images?find=${id}`} name={id} /> : id);

const amisOf = (b: Build): VNode[] =>
  (b.outputResources?.amis ?? []).map((a) => <p>{a.state ? `${a.image}: ${a.state.reason}` : ami(a.image)}</p>);

const scheduleOf = ({ schedule: s }: Pipeline): string => (s ? scheduleText(s.scheduleExpression, s.timezone) : w.pipeline.manual);

function nextBuild(p: Pipeline): VNode | string {
  if (p.dateNextRun === undefined) return p.status === "ENABLED" ? w.pipeline.never : w.pipeline.disabled;
  return <time dateTime={p.dateNextRun} title={moment(new Date(p.dateNextRun))}>{dateTime(new Date(p.dateNextRun))}</time>;
}

const pipelineRows = async (region: string): Promise<Row[]> => (await listAll<Pipeline>(region, "ImagePipeline")).map((p) => ({
  id: p.arn,
  cells: [<Link to={pageOf(p.arn)} name={p.name} />, p.lastRunStatus && status(p.lastRunStatus), scheduleOf(p), nextBuild(p)],
  actions: [
    p.status === "ENABLED"
      ? { name: w.pipeline.disable, run: () => updatePipeline(p, { status: "DISABLED" }) }
      : { name: w.pipeline.enable, run: () => updatePipeline(p, { status: "ENABLED" }) },
    { name: pageWords.lists.delete, sure: w.pipeline.goes(p.name), run: () => deletePipeline(p) },
  ],
}));

export const ImagePipelines = (): VNode => (
  <List main title={w.pipeline.title} none={w.pipeline.none} load={pipelineRows} create={[newPipeline]}
    columns={[[w.name], [w.pipeline.last], [w.pipeline.schedule, "tall p3"], [w.pipeline.next, "p2"]]} />
);

const buildRows = (all: readonly Build[]): Row[] => all.toSorted((a, b) => b.dateCreated.localeCompare(a.dateCreated)).map((b) => ({
  id: b.arn,
  cells: [<Link to={pageOf(b.arn)} name={pathOf(b.arn)} />, status(b.state.status), amisOf(b), <When at={new Date(b.dateCreated)} />],
  actions: [
    isRunning(b)
      ? { name: w.build.cancel, sure: w.build.cancels, run: () => cancel(b) }
      : { name: pageWords.lists.delete, sure: w.build.goes(pathOf(b.arn)), run: () => remove("Image", b.arn) },
  ],
}));

const buildList = { title: w.build.title, none: w.build.none, columns: [[w.build.one], [w.status], [w.build.amis, "tall p2"], [w.started, "p2"]] } as const;

export const ImageBuilds = (): VNode => <List main {...buildList} load={async (region) => buildRows(await listAll<Build>(region, "Image"))} />;

/** Only a recipe that the console has created can be edited, because the form would drop other settings. */
function RecipePart({ of: p }: { of: Pipeline }): VNode {
  const [found, failure] = useResource(async () => {
    const recipe = await get<Recipe>("ImageRecipe", p.imageRecipeArn), [first, second] = recipe.components ?? [];
    const own = first && !second && belongsTo(p, recipe) ? await get<Texts<"data">>("Component", first.componentArn) : undefined;
    return { recipe, commands: own && commandsOf(own.data) };
  });
  if (!found) return <ErrorMessage of={failure} />;

  const { recipe, commands } = found, script = (text: string) => (text ? <pre class="out" tabIndex={0}>{text}</pre> : w.recipe.none);
  return (
    <Part title={w.recipe.title(recipe.version)} more={commands && <FormButton label={w.recipe.edit} form={() => editRecipe(p, recipe, commands)} />}>
      <dl class="facts details">
        <dt>{w.recipe.parent}</dt><dd>{ami(recipe.parentImage)}</dd>
        {commands ? (
          <>
            <dt>{w.recipe.update}</dt><dd>{commands.update ? w.recipe.yes : w.recipe.no}</dd>
            <dt>{w.recipe.build}</dt><dd>{script(commands.build)}</dd>
            <dt>{w.recipe.test}</dt><dd>{script(commands.test)}</dd>
          </>
        ) : <><dt>{w.recipe.components}</dt><dd>{recipe.components?.map((c) => <p>{pathOf(c.componentArn)}</p>) ?? w.recipe.none}</dd></>}
      </dl>
    </Part>
  );
}

async function distributionRows({ distributionConfigurationArn: arn }: Pipeline): Promise<Row[]> {
  if (arn === undefined) return [];
  const { distributions = [] } = await get<{ distributions?: Distribution[] }>("DistributionConfiguration", arn);
  return distributions.map((d) => ({
    id: d.region, actions: [],
    cells: [
      d.region, Object.values(d.amiDistributionConfiguration?.launchPermission ?? {}).flat().map((to) => <p>{to}</p>),
      d.ssmParameterConfigurations?.map((x) => <p>{x.parameterName}</p>), d.launchTemplateConfigurations?.map((t) => <p>{t.launchTemplateId}</p>),
    ],
  }));
}

export function ImagePipelinePage({ region, name }: Texts<"region" | "name">): VNode {
  const [p, failure] = useResource(() => get<Pipeline>("ImagePipeline", arnOf(region, `image-pipeline/${name}`)));
  if (!p) return <><Head /><ErrorMessage of={failure} /></>;

  return (
    <>
      <Head title={p.name}>
        <PageActions of={p.name} actions={[
          { label: w.pipeline.run, form: () => runPipeline(p) },
          { label: w.pipeline.reschedule, form: () => editSchedule(p) },
        ]} />
      </Head>
      <ErrorMessage of={failure} />
      <p class="quiet">{scheduleOf(p)}. {w.pipeline.next}: {nextBuild(p)}</p>
      <RecipePart key={p.imageRecipeArn} of={p} />
      <List global title={w.output.title} none={w.output.none} load={() => distributionRows(p)}
        columns={[[w.output.region], [w.output.shared, "tall"], [w.output.parameter, "tall"], [w.output.template, "p2"]]} />
      <List global {...buildList} load={async () => buildRows(await buildsOf(p.arn))} />
    </>
  );
}

/** A step that has run a command links to the command's output. */
const stepRows = async (build: string): Promise<Row[]> => (await stepsOf(build)).map((s) => {
  const { runCommandId, instanceId = "" } = JSON.parse(s.outputs ?? "{}") as Partial<Texts<"runCommandId" | "instanceId">>;
  return {
    id: s.stepExecutionId, actions: [],
    cells: [
      runCommandId ? <Link to={`/commands/${regionOf(build)}/${runCommandId}`} name={s.name} /> : <Called name={s.name} id="" />,
      capitalized(s.stage), status(s.status, s.message), instance(instanceId), s.startTime && <When at={new Date(s.startTime)} />,
    ],
  };
});

export function ImageBuildPage({ region, name, version, build }: Texts<"region" | "name" | "version" | "build">): VNode {
  const [b, failure] = useResource(() => get<Build>("Image", arnOf(region, `image/${name}/${version}/${build}`)));
  if (!b) return <><Head /><ErrorMessage of={failure} /></>;

  const cancelForm = { action: w.build.cancel, text: w.build.cancels, danger: true, run: () => cancel(b) };
  const amis = amisOf(b), pipeline = b.sourcePipelineArn;
  return (
    <>
      <Head title={pathOf(b.arn)}>{isRunning(b) && <FormButton label={w.build.cancel} form={() => cancelForm} />}</Head>
      <ErrorMessage of={failure} />
      <dl class="facts details">
        <dt>{w.status}</dt><dd>{status(b.state.status, b.state.reason)}</dd>
        {pipeline && <><dt>{w.pipeline.one}</dt><dd><Link to={pageOf(pipeline)} name={pathOf(pipeline)} /></dd></>}
        {amis.length > 0 && <><dt>{w.build.amis}</dt><dd>{amis}</dd></>}
      </dl>
      <List global title={w.build.steps} none={w.build.noSteps} load={() => stepRows(b.arn)}
        columns={[[w.build.step], [w.build.stage, "p2"], [w.status, "tall"], [w.build.instance, "p2"], [w.started, "p3"]]} />
    </>
  );
}
