/** The progress of accounts in the course. */
import type { VNode } from "preact";
import { listProgress } from "../data/course.ts";
import type { CourseProgress as Progress, ExerciseProgress } from "../data/types.gen.ts";
import { List, type Row } from "../parts/list.tsx";
import { moment, since, words } from "../words.ts";
import { courseWords } from "../words/course.ts";

const w = courseWords.progress;

function cell(of: ExerciseProgress): VNode {
  const state = of.Completed === of.Steps ? "finished" : of.Completed > 0 ? "begun" : "";
  const title = `${of.Title}: ${of.Next === undefined ? courseWords.finished : w.next(of.Next)}`;
  return <><span class={state} title={title}>{`${of.Completed}/${of.Steps}`}</span>{" "}</>;
}

/** One cell for each exercise, in the order of the course. A list sorts it by the number of completed steps. */
export function progressCells(of: Progress | undefined): VNode {
  const exercises = of?.Exercises ?? [];
  const steps = exercises.reduce((sum, e) => sum + e.Completed, 0);
  return <data class="progress-cells" value={steps}>{exercises.map(cell)}</data>;
}

export function latestStep(of: Progress | undefined): VNode | string {
  if (of?.Latest === undefined) return "";
  const at = new Date(of.Latest);
  return <time dateTime={of.Latest} title={moment(at)}>{words.ago(since(at))}</time>;
}

const rowOf = (p: Progress): Row => ({
  id: p.Account,
  cells: [<>{p.Name || p.Account} <bdi class="quiet">{p.Student}</bdi></>, progressCells(p), latestStep(p)],
  actions: [],
});

/** Lists all accounts that have completed a step. For the operator. */
export const CourseProgress = (): VNode => (
  <List global polled title={w.title} none={w.none} columns={[[w.account], [w.exercises], [w.latest, "p2"]]}
    load={async () => (await listProgress("")).map(rowOf)} />
);
