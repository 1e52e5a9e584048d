/** All problems. The operator can also mute them, and have them sent by mail or webhook. */
import { CircleCheck } from "lucide";
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { useProblems } from "../data/problems.ts";
import type { Problem, ProblemTarget } from "../data/types.gen.ts";
import { addTargetForm, muteForm, testTargetForm } from "../forms/problems.ts";
import { openForm } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Loading, Nothing, Tabs, type Tab } from "../parts/layout.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { ProblemItem } from "../parts/problems.tsx";
import { useRoute } from "../parts/route.ts";
import { words } from "../words.ts";
import { problems as w } from "../words/problems.ts";

const filters: Readonly<Record<string, string>> = { "": w.all, ...words.severities, muted: w.muted };

const addressOf = (filter: string): string => (filter === "" ? "/problems" : `/problems?severity=${filter}`);

function matches(problem: Problem, filter: string): boolean {
  if (problem.muted === true) return filter === "muted";
  return filter === "" || filter === problem.severity;
}

function MuteButton({ problem }: { problem: Problem }): VNode {
  const [busy, error, run] = useWork();
  if (problem.muted !== true) {
    return <button class="btn" aria-label={`${w.mute}: ${problem.title}`} onClick={() => openForm(muteForm(problem))}>{w.mute}…</button>;
  }

  const unmute = (): void => run(async () => {
    await json("operator/problems/unmute", "POST", { id: problem.id });
    cloud.refresh();
  });
  return <><button class="btn" aria-label={`${w.unmute}: ${problem.title}`} disabled={busy} onClick={unmute}>{w.unmute}</button><ErrorMessage of={error} /></>;
}

function targetRow({ target, severity = "" }: ProblemTarget): Row {
  const levels: Readonly<Record<string, string>> = w.levels;
  return {
    id: target,
    cells: [<span class="cut" title={target}>{target}</span>, levels[severity] ?? severity],
    actions: [
      formAction(w.test, () => testTargetForm(target)),
      { name: w.remove, sure: w.removes(target), run: () => json("operator/problems/targets/remove", "POST", { target }) },
    ],
  };
}

const Targets = (): VNode => (
  <List
    global title={w.targets} none={w.noTargets} create={[addTargetForm]}
    columns={[[w.targetColumn], [w.lowest, "p2"]]}
    load={async () => (await json<ProblemTarget[]>("operator/problems/targets")).map(targetRow)}
  />
);

export function Problems(): VNode {
  const [list, failure] = useProblems();
  const filter = useRoute().searchParams.get("severity") ?? "";
  const operator = cloud.session?.operator === true;
  const all = list?.problems ?? [];
  const shown = all.filter((problem) => matches(problem, filter));

  const total = Object.values(list?.counts ?? {}).reduce((sum, n) => sum + n, 0);
  const tabs = Object.entries(filters).map(([name, title]): Tab | false => {
    const count = all.filter((problem) => matches(problem, name)).length;
    if (name === "muted" && !operator) return false;
    return [count === 0 ? title : `${title} (${count})`, addressOf(name)];
  });

  return (
    <>
      <Head />
      <Tabs label={w.filter} tabs={tabs} current={addressOf(filter)} />
      <div class="stack">
        <ErrorMessage of={failure} />
        {list === undefined && failure === null && <Loading />}
        {list !== undefined && shown.length === 0 && <Nothing icon={CircleCheck} text={filter === "" ? w.none : w.noneOfThese} />}
        {shown.length > 0 && (
          <ul class="problems">
            {shown.map((problem) => <ProblemItem key={problem.id} problem={problem}>{operator && <MuteButton problem={problem} />}</ProblemItem>)}
          </ul>
        )}
        {total > all.length && <p class="quiet">{w.cut(all.length)}</p>}
      </div>
      {operator && <Targets />}
    </>
  );
}
