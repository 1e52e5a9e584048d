/** The teacher's table of accounts by exercise. For the operator. */
import type { VNode } from "preact";
import { listProgress } from "../data/course.ts";
import type { ExerciseProgress } from "../data/types.gen.ts";
import { useResource } from "../parts/answer.ts";
import { Mark } from "../parts/mark.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { since } from "../words.ts";
import { courseWords } from "../words/course.ts";

const w = courseWords.progress;

const Cell = ({ of }: { of: ExerciseProgress }): VNode => (
  <td class={of.Completed === 0 ? "faint" : ""} title={of.Next === undefined ? courseWords.finished : w.next(of.Next)}>
    <span class="row">{`${of.Completed}/${of.Steps}`}{of.Completed === of.Steps && <Mark is="done" />}</span>
  </td>
);

/** Shows the students of a class. Without `ofClass`, it shows all accounts that have completed a step. */
export function CourseProgress({ ofClass = "" }: { ofClass?: string }): VNode {
  const [rows, error] = useResource(() => listProgress(ofClass), true);
  const columns = rows?.[0]?.Exercises;
  return (
    <Part title={w.title}>
      <ErrorMessage of={error} />
      {rows?.length === 0 && <p class="quiet">{w.none}</p>}
      {columns && (
        <div class="course-progress" tabIndex={0}>
          <table class="table">
            <thead><tr><th>{w.account}</th>{columns.map((e) => <th title={e.Title}>{e.ID}</th>)}<th>{w.latest}</th></tr></thead>
            <tbody>
              {rows?.map((p) => (
                <tr key={p.Account}>
                  <td title={p.Account}>{p.Name || p.Account} <bdi class="quiet">{p.Student}</bdi></td>
                  {p.Exercises?.map((e) => <Cell of={e} />)}
                  <td>{p.Latest !== undefined && since(new Date(p.Latest))}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </Part>
  );
}
