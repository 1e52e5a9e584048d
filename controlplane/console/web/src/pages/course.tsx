/** The course: the list of exercises, and an exercise with each step beside its view of the host. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useCloud } from "../data/cloud.ts";
import { checkStep, getExercise, getHostView, listExercises, type Block, type Panel, type Result, type Section, type Step } from "../data/course.ts";
import { useResource } from "../parts/answer.ts";
import { useTitle } from "../parts/head.tsx";
import { Mark } from "../parts/mark.tsx";
import { Copy, Field, Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { setQuery, useRoute } from "../parts/route.ts";
import { courseWords as w, learnWords } from "../words/course.ts";

const ways = ["console", "cli"] as const;
type Way = (typeof ways)[number];

const Count = ({ done, all }: { done: number; all: number }): VNode => (
  <p class="row quiet">{done === all ? <><Mark is="done" />{w.finished}</> : w.steps(done, all)}</p>
);

export function Exercises(): VNode {
  const region = useCloud().firstRegion;
  const [all, error] = useResource(() => listExercises(region));
  return (
    <Part title={w.title}>
      <ErrorMessage of={error} />
      <ol class="course exercises">
        {all?.map((e, n) => (
          <li key={e.ExerciseId}>
            <span class="n">{n + 1}</span>
            <h3><a href={`/learn/${e.ExerciseId}`}>{e.Title}</a></h3>
            <p>{e.Summary}</p>
            <Count done={e.CompletedCount} all={e.StepCount} />
          </li>
        ))}
      </ol>
    </Part>
  );
}

function Paragraph({ text }: { text: string }): VNode {
  const parts = text.split(/(`[^`]+`|\*\*[^*]+\*\*)/);
  return <p>{parts.map((p) => (p.startsWith("`") ? <code>{p.slice(1, -1)}</code> : p.startsWith("**") ? <b>{p.slice(2, -2)}</b> : p))}</p>;
}

/** Shows the blocks of some sections. A heading says where to follow the instructions. */
function Blocks({ of, sections }: { of: readonly Block[]; sections: readonly Section[] }): VNode {
  const block = (b: Block, before?: Block): VNode => (
    <>
      {b.Section !== before?.Section && b.Section !== "goal" && b.Section !== "host" && <h3>{w.where[b.Section]}</h3>}
      {b.Code ? <div class="cmd long"><code>{b.Text}</code><Copy text={() => b.Text} /></div> : <Paragraph text={b.Text} />}
    </>
  );
  return <>{of.filter((b) => sections.includes(b.Section)).map((b, n, all) => block(b, all[n - 1]))}</>;
}

const HostPanel = ({ of }: { of: Panel }): VNode => (
  <div>
    <h4>{of.Title}</h4>
    {of.Output === undefined ? <p class="quiet">{of.Note}</p> : <pre class="out" tabIndex={0}>{of.Output}</pre>}
  </div>
);

interface StepProps {
  readonly step: Step;
  readonly n: number;
  readonly region: string;
  readonly way: Way;
  readonly done: boolean;
  readonly onPassed: () => void;
}

function StepRow({ step, n, region, way, done, onPassed }: StepProps): VNode {
  const [answer, setAnswer] = useState("");
  const [result, setResult] = useState<Result | null>(null);
  const [panels, setPanels] = useState<readonly Panel[] | null>(null);
  const [checking, checkError, runCheck] = useWork();
  const [loading, viewError, runView] = useWork();
  const view = (): void => runView(async () => setPanels(await getHostView(region, step.StepId)));
  const check = (e: Event): void => {
    e.preventDefault();
    setResult(null);
    runCheck(async () => {
      const r = await checkStep(region, step.StepId, answer);
      setResult(r);
      if (r.Passed) onPassed();
      if (r.Passed || panels !== null) view();
    });
  };
  const wide = way === "cli" || step.Blocks.some((b) => b.Section === "guest" || b.Section === "goal" && b.Code); // commands need the whole width
  return (
    <section class={wide ? "learn course-step wide" : "learn course-step"} aria-label={step.Title}>
      <form class="lesson" onSubmit={check}>
        <div class="row"><h2>{n}. {step.Title}</h2>{done && <span class="chip"><Mark is="done" />{w.done}</span>}</div>
        <Blocks of={step.Blocks} sections={["goal", way, "guest"]} />
        {step.Question !== undefined && (
          <Field label={step.Question}>
            {(id) => <input id={id} class="input" maxLength={200} value={answer} onInput={(e) => setAnswer(e.currentTarget.value)} />}
          </Field>
        )}
        <p><button class="btn" disabled={checking}>{w.checkStep(n)}</button></p>
        <p class="row" role="status">
          {result?.Passed === true && <><Mark is="done" />{w.passed}</>}
          {result?.Passed === false && <><Mark is="warn" /><span>{result.Missing} {done && w.kept}</span></>}
        </p>
        <ErrorMessage of={checkError} />
      </form>
      <div class="host-view">
        <h3>{w.host}</h3>
        <Blocks of={step.Blocks} sections={["host"]} />
        {panels?.map((p) => <HostPanel of={p} />)}
        <p><button class="btn" disabled={loading} onClick={view}>{panels === null ? w.show : w.refresh}</button></p>
        <ErrorMessage of={viewError} />
      </div>
    </section>
  );
}

/** The choice of instructions and of the region is in the URL, so that Back and the next exercise keep it. */
export function ExercisePage({ id }: { id: string }): VNode {
  const regions = useCloud().regions, { searchParams, search } = useRoute();
  const region = regions.find((r) => r === searchParams.get("region")) ?? regions[0] ?? "";
  const way: Way = searchParams.get("way") === "cli" ? "cli" : "console";
  const [loaded, error] = useResource(() => Promise.all([getExercise(region, id), listExercises(region)]));
  const [passed, setPassed] = useState<readonly string[]>([]);
  useTitle(loaded?.[0].Title ?? learnWords.title);
  if (!loaded) return <ErrorMessage of={error} />;
  const [exercise, all] = loaded, index = all.findIndex((e) => e.ExerciseId === id), next = all[index + 1];
  const isDone = (s: Step): boolean => s.CompletedAt !== undefined || passed.includes(s.StepId);
  const choice = (name: string, value: string, label: string, on: boolean): VNode =>
    <button class={on ? "chip on" : "chip"} aria-pressed={on} onClick={() => setQuery(name, value)}>{label}</button>;
  return (
    <>
      <div class="lesson">
        <p class="faint">{learnWords.position(index + 1, all.length)}</p>
        <h1>{exercise.Title}</h1>
        <Blocks of={exercise.Introduction} sections={["goal"]} />
        <Count done={exercise.Steps.filter(isDone).length} all={exercise.Steps.length} />
        <p class="row wrap">{w.instructions}{ways.map((x) => choice("way", x, w.ways[x], x === way))}</p>
        {regions.length > 1 && <p class="row wrap">{w.region}{regions.map((r) => choice("region", r, r, r === region))}</p>}
      </div>
      {exercise.Steps.map((s, n) => (
        <StepRow key={s.StepId + region} step={s} n={n + 1} region={region} way={way} done={isDone(s)}
          onPassed={() => setPassed((was) => [...was, s.StepId])} />
      ))}
      <div class="course-step">
        <div class="lesson">
          <h2>{w.cleanup}</h2>
          <Blocks of={exercise.Cleanup} sections={["goal", way]} />
          {next !== undefined && <p><a href={`/learn/${next.ExerciseId}${search}`}>{learnWords.next(next.Title)}</a></p>}
        </div>
      </div>
    </>
  );
}
