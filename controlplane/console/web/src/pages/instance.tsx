import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { ec2, json } from "../data/api.ts";
import { condition, useCloud, type Instance } from "../data/cloud.ts";
import { fromBase64 } from "../data/encoding.ts";
import { useLoaded } from "../data/hooks.ts";
import type { LastStart as Start } from "../data/types.gen.ts";
import { Head, useTitle } from "../parts/head.tsx";
import { Mark } from "../parts/mark.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { since, words } from "../words.ts";
import { Actions, toInstances } from "./instance-actions.tsx";
import { Details } from "./details.tsx";
import { Graphs } from "./graphs.tsx";
import { Hood } from "./hood.tsx";
import { InstanceIPv6 } from "./instance-ipv6.tsx";
import { InstanceLANs } from "./instance-lans.tsx";
import { OutsideIPv6 } from "./instance-outside.tsx";
import { Replica } from "./instance-replica.tsx";
import { Reach } from "./reach.tsx";
import { Screen } from "./screen.tsx";
import { CopyActions, Jobs, Snapshots } from "./snapshots.tsx";
import { Terminal } from "./terminal.tsx";
import { Volumes } from "./volumes.tsx";

const w = words.instance;

export function InstancePage({ id, tab }: { id: string; tab: string }): VNode {
  const c = useCloud();
  const i = c.instances.get(id);
  useTitle(i?.name || id);
  useEffect(() => void c.some([id]).catch(() => {}), [id]); // the page need not wait for a long list, which reports failures
  if (i === undefined) return <><Head title={id} />{c.loaded && <p>{w.missing(id)}</p>}</>;

  const name = i.name || i.id, { shape, label, why } = condition(i);
  const host = c.hosts.find((h) => h.ID === c.hostOf.get(id));
  return (
    <>
      <div class="head">
        <h1 class="row"><Mark is={shape} /><span class="said">{label}: </span><span class="cut" title={name}>{name}</span></h1>
        <span class="quiet">{i.type}{host !== undefined && <> on <a href="/hosts">{host.Name}</a></>}{shape === "running" ? `, running for ${since(i.since)}` : `, ${label}`}</span>
        <span class="row addresses">{i.publicAddress !== "" && <>{i.publicAddress}<span class="faint">{w.outside}</span></>}{!i.lanOnly && <>{i.address || i.ipv6}<span class="faint">{w.inside}</span></>}</span>
        <span class="push row wrap"><CopyActions i={i} /><Actions on={[i]} gone={toInstances} /></span>
      </div>
      {why !== "" && <p class="why">{why}</p>}
      <Jobs i={i} />
      {c.session?.operator === true && (
        <nav class="tabs" aria-label={name}>
          <a href={`/instances/${id}`} {...(tab !== "hood" ? { "aria-current": "page" as const } : {})}>{w.overview}</a>
          <a href={`/instances/${id}/hood`} {...(tab === "hood" ? { "aria-current": "page" as const } : {})}>{w.hood}</a>
        </nav>
      )}
      {tab === "hood" ? <Hood i={i} /> : <Overview i={i} screen={tab === "screen"} />}
    </>
  );
}

function Overview({ i, screen }: { i: Instance; screen: boolean }): VNode {
  const operator = useCloud().session?.operator === true;
  const id = i.id;
  return (
    <>
      <div class="watch">
        {i.state === "running" && (screen ? <Screen key={id} id={id} otherwise={<Output i={i} />} />
          : <Terminal key={id} id={id} otherwise={<Output i={i} />} />)}
        <Graphs key={id} i={i} />
      </div>
      <div class="thirds">
        {i.outpost !== "" && <InstanceLANs i={i} />}
        {!i.lanOnly && <Reach i={i} />}
        <InstanceIPv6 key={id} i={i} />
        {operator && i.state === "running" && <OutsideIPv6 key={id} i={i} />}
        {operator && <Replica id={id} />}
        <Volumes i={i} />
        <Snapshots i={i} />
        <LastStart i={i} />
        <Details i={i} />
      </div>
    </>
  );
}

/** The serial console's recent output, for a user who cannot connect to it. */
function Output({ i }: { i: Instance }): VNode {
  const [text, failure] = useLoaded(async () => {
    const raw = fromBase64((await ec2(i.region, "GetConsoleOutput", { InstanceId: i.id, Latest: true })).text("output"));
    return new TextDecoder().decode(raw).replace(/\x1b\[[0-9;?]*[A-Za-z]|\x1b[c()][0-9A-Z]?|\r/g, "");
  }, [i.id, i.state], { keep: true });
  return (
    <>
      <section class="term" aria-label={w.serial}><header><b>{w.serial}</b></header><div class="view" tabIndex={0}><pre>{text}</pre></div></section>
      <ErrorMessage of={failure} />
    </>
  );
}

/** The duration of each step of the last start. */
function LastStart({ i }: { i: Instance }): VNode {
  const [start] = useLoaded(() => json<Start>(`starts/${i.id}`), [i, useCloud().changed], { keep: true });
  const steps = start?.steps ?? [];
  const began = Date.parse(steps[0]?.At ?? start?.at ?? "");
  return (
    <Part title={w.start} more={start !== undefined && <span class="push faint">{since(new Date(began))} ago</span>}>
      <ol class="steps">{steps.map((s) => <li><time>{((Date.parse(s.At) - began) / 1000).toFixed(2)} s</time><span>{s.Name.replace(/-/g, " ")}{s.Detail !== "" && <span class="faint"> {s.Detail}</span>}</span></li>)}</ol>
    </Part>
  );
}
