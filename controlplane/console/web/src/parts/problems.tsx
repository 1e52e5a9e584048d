/** Problems, each with its cause and its remedy as a command and a button. */
import { CircleAlert, Info, TriangleAlert } from "lucide";
import type { ComponentChildren, VNode } from "preact";
import { cloud } from "../data/cloud.ts";
import { useProblems } from "../data/problems.ts";
import type { Problem } from "../data/types.gen.ts";
import { remedies } from "../registry/remedies.ts";
import { since, words } from "../words.ts";
import { openForm } from "./form.ts";
import { Icon } from "./icon.tsx";
import { Command, ErrorMessage, useWork } from "./parts.tsx";

const icons = { critical: CircleAlert, warning: TriangleAlert, notice: Info };

function RemedyButton({ problem }: { problem: Problem }): VNode | null {
  const [busy, error, run] = useWork();
  const { remedy, page } = problem;
  const kind = problem.severity === "critical" ? "btn main" : "btn";
  const form = remedies[remedy.form ?? ""];

  if (form === undefined) return page === undefined || page === location.pathname ? null : <a class={kind} href={page}>{remedy.label}</a>;
  const open = (): void => run(async () => openForm(await form(problem)));
  return <><button class={kind} disabled={busy} onClick={open}>{remedy.label}…</button><ErrorMessage of={error} /></>;
}

/** `children` are further buttons. */
export function ProblemItem({ problem, children }: { problem: Problem; children?: ComponentChildren }): VNode {
  const severity = problem.severity === "critical" || problem.severity === "warning" ? problem.severity : "notice";
  const foreign = problem.account !== undefined && problem.account !== cloud.session?.account;
  return (
    <li class={severity === "notice" ? "problem" : `problem ${severity}`}>
      <Icon of={icons[severity]} />
      <div>
        <p>
          <span class="said">{words.severities[severity]}: </span>
          <b>{problem.page === undefined ? problem.title : <a href={problem.page}>{problem.title}</a>}</b>
          {foreign && <span class="tag">{problem.account_name ?? problem.account}</span>}
          {problem.since !== undefined && <time class="faint" dateTime={problem.since}>{words.ago(since(new Date(problem.since)))}</time>}
        </p>
        <p class="why">{problem.cause}</p>
        {problem.remedy.command !== "" && <Command text={problem.remedy.command} />}
      </div>
      <span class="row wrap"><RemedyButton problem={problem} />{children}</span>
    </li>
  );
}

export const ProblemList = ({ of }: { of: readonly Problem[] }): VNode => (
  <ul class="problems">{of.map((problem) => <ProblemItem key={problem.id} problem={problem} />)}</ul>
);

/** The problems of one resource, for the top of its page. */
export function ProblemsOf({ subject }: { subject: string }): VNode | null {
  const all = useProblems({ subject })[0]?.problems ?? [];
  return all.length === 0 ? null : <ProblemList of={all} />;
}
