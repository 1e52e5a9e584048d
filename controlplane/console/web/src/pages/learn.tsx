/** The Learn pages: the course, and the lab's exercises, each beside what it does to the system. */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { cloud, useCloud, type Cloud } from "../data/cloud.ts";
import { useCluster, type ClusterState } from "../data/cluster.ts";
import { before, lessons, type Block } from "../data/lab.ts";
import { Head } from "../parts/head.tsx";
import { Condition, Mark, Named } from "../parts/mark.tsx";
import { Copy, Part } from "../parts/parts.tsx";
import { states, timeOf } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { courseWords, learnWords } from "../words/course.ts";
import { CourseProgress } from "./course-progress.tsx";
import { ExercisePage, Exercises } from "./course.tsx";
import { Servers } from "./servers.tsx";

const w = learnWords;

/** Renders a sentence of the manual. Code and emphasis are kept, and links become plain text. */
function Sentence({ text }: { text: string }): VNode {
  const parts = text.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1").split(/(`[^`]+`|\*[^*\s][^*]*\*)/);
  return <p>{parts.map((p) => (p.startsWith("`") ? <code>{p.slice(1, -1)}</code> : /^\*.+\*$/.test(p) ? <em>{p.slice(1, -1)}</em> : p))}</p>;
}

const Blocks = ({ of }: { of: readonly Block[] }): VNode => (
  <>{of.map((b) => (b.kind === "text" ? <Sentence text={b.text} /> : b.kind === "output" ? <pre class={b.text.includes("│") ? "out drawn" : "out"} tabIndex={0}>{b.text}</pre> : <div class="cmd long"><code>{b.text}</code><Copy text={() => b.text} /></div>))}</>
);

export function Lesson({ lesson }: { lesson: string }): VNode {
  const n = lessons.findIndex((l) => l.id === lesson);
  const l = lessons[n];
  if (l === undefined) return <ExercisePage id={lesson} />;
  const next = lessons[n + 1];
  return (
    <>
      <div class="learn">
        <article class="lesson">
          <p class="faint">{w.position(n + 1, lessons.length)}</p>
          <Head title={l.title} />
          <Blocks of={l.blocks} />
          {next !== undefined && <p><a href={`/learn/${next.id}`}>{w.next(next.title)}</a></p>}
        </article>
        <Live />
      </div>
    </>
  );
}

export const Learn = (): VNode => (
  <>
    <div class="head"><h1>{w.title}</h1><p class="sum">{courseWords.about}</p></div>
    <Exercises />
    {cloud.session?.operator === true && <CourseProgress />}
    <Part title={courseWords.lab}>
      <p class="quiet">{w.what}</p>
      <ol class="course exercises">
        {lessons.map((l, n) => (
          <li>
            <span class="n">{n + 1}</span>
            <h3><a href={`/learn/${l.id}`}>{l.title}</a></h3>
            <p>{w.questions[l.id as keyof typeof w.questions]}</p>
          </li>
        ))}
      </ol>
    </Part>
    {before !== undefined && <Part title={w.before}><div class="lesson"><Blocks of={before.blocks} /></div></Part>}
  </>
);

/** The state as short texts, one for each thing that can change. A difference from the previous state is an event. */
function facts(c: Cloud, of: ClusterState): ReadonlyMap<string, string> {
  const out = new Map<string, string>();
  if (of === "lost") out.set("leader", w.nobody);
  if (of !== null && typeof of === "object") {
    const leader = of.Servers?.find((s) => s.Leader);
    out.set("leader", leader === undefined ? w.nobody : w.leads(leader.Name || leader.ID, of.Term));
    for (const s of of.Servers ?? []) out.set(s.ID, s.Healthy ? w.answers(s.Name || s.ID) : w.silent(s.Name || s.ID));
  }
  for (const h of c.hosts) out.set(h.ID, w.host(h.Name, h.Up ? "up" : "down"));
  if (c.hosts.length > 0) for (const i of c.instances.values()) out.set(i.id, w.guest(i.name || i.id, states[i.state], c.hosts.find((h) => h.ID === c.hostOf.get(i.id))?.Name ?? ""));
  return out;
}

function Live(): VNode {
  const c = useCloud();
  const cluster = useCluster();
  const last = useRef<ReadonlyMap<string, string>>(new Map());
  const [events, add] = useState<readonly { readonly at: Date; readonly text: string }[]>([]);
  useEffect(() => {
    const now = facts(c, cluster), was = last.current;
    const news = [...now].filter(([id, text]) => was.has(id) && was.get(id) !== text).map(([, text]) => ({ at: new Date(), text }));
    last.current = new Map([...was, ...now]);
    if (news.length > 0) add((e) => [...e, ...news].slice(-50));
  });
  if (c.session?.operator !== true) return <aside class="stack live"><p class="quiet">{w.elsewhere}</p></aside>;
  const guests = [...c.instances.values()].filter((i) => i.state !== "terminated").slice(0, 20);
  return (
    <aside class="stack live" aria-label={w.now}>
      <Servers of={cluster} />
      <Part title={pageWords.hosts.title}>
        <ul class="servers">{c.hosts.slice(0, 20).map((h) => <li key={h.ID}><b class="name">{h.Name}</b><Condition is={h.Up ? "running" : "failed"}>{h.Up ? "up" : "down"}</Condition><span class="names">{guests.filter((i) => c.hostOf.get(i.id) === h.ID).map((i) => <Named i={i} />)}</span></li>)}</ul>
      </Part>
      <Part title={w.seen}>
        {events.length === 0 ? <p class="quiet">{w.nothing}</p> : <ol class="steps" aria-live="polite">{events.map((e) => <li><time>{timeOf(e.at)}</time><span>{e.text}</span></li>)}</ol>}
      </Part>
      {cluster === "alone" && <p class="row quiet"><Mark is="warn" />{w.elsewhere}</p>}
    </aside>
  );
}
