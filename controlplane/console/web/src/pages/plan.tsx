/** The server's preview of a launch while the user fills in the form. */
import type { VNode } from "preact";
import { ec2Version, form, type Params } from "../data/api.ts";
import { money } from "../data/money.ts";
import type { Finding, LaunchPlan } from "../data/types.gen.ts";
import { useTypedAnswer } from "../parts/answer.ts";
import { Mark } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { count, words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { launchWords as w } from "../words/launch.ts";

export function Findings({ data }: { data: string }): VNode {
  const [found] = useTypedAnswer<Finding[]>("user-data", data);
  return <div role="status" class="stack">{found?.map((f) => <p class="error"><Mark is="warn" /><span>{w.line(f.line)}: {f.text}</span></p>)}</div>;
}

const PriceFacts = ({ of: p }: { of: LaunchPlan["price"] }): VNode => (
  <>
    <dt>{w.price}</dt><dd><b>{w.perHour(money(p.hourly, p.currency))}</b><br />{w.perMonth(money(p.monthly, p.currency))}</dd>
    <dt>{w.whenStopped}</dt><dd>{w.perMonth(money(p.stopped, p.currency))}</dd>
  </>
);

interface PlanProps {
  readonly region: string;
  readonly params: Params;
  readonly takes: string;
  readonly image: string;
  /** The numbered names of several instances, or none. */
  readonly names: readonly string[];
  /** Hides the refusal, because the form already shows an error. */
  readonly quiet: boolean;
}

/** Shows what the launch would create and where, or why it would fail. */
export function Plan({ region, params, takes, image, names, quiet }: PlanProps): VNode {
  const [made, error] = useTypedAnswer<LaunchPlan>(`plan/${region}`, form("RunInstances", ec2Version, params));
  return (
    <>
      <dl class="facts">
        <dt>{words.instances.title}</dt><dd>{String(params["MaxCount"])}</dd>
        {names.length > 0 && <><dt>{w.names}</dt><dd>{names.length > 3 ? `${names[0]} … ${names.at(-1)}` : names.join(", ")}</dd></>}
        <dt>{w.image}</dt><dd>{image}</dd>
        <dt>{w.takes}</dt><dd>{takes}</dd>
        {made !== undefined && <><dt>{pageWords.lists.volumes}</dt><dd>{count(made.volumes)} ({count(made.gib)} GiB in total)</dd><dt>{w.zone}</dt><dd>{made.zone}</dd></>}
        {made?.hosts !== undefined && <><dt>{pageWords.details.host}</dt><dd>{Object.entries(made.hosts).map(([name, n]) => (n > 1 ? `${name} (${n})` : name)).join(", ")}</dd></>}
        {made !== undefined && <PriceFacts of={made.price} />}
      </dl>
      {made?.why !== undefined && <details><summary>{w.whyHost}</summary><p class="why">{made.why}</p></details>}
      {!quiet && <ErrorMessage of={error} />}
    </>
  );
}
