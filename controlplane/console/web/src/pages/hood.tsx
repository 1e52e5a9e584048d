/** The layers of an instance, each with the command that shows the layer on its host. For the operator. */
import type { ComponentChildren, VNode } from "preact";
import { json } from "../data/api.ts";
import type { Instance } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { sh } from "../data/shell.ts";
import type { InstanceExplanation, OnHost } from "../data/types.gen.ts";
import { Mark } from "../parts/mark.tsx";
import { Command, ErrorMessage } from "../parts/parts.tsx";
import { setQuery, useRoute } from "../parts/route.ts";
import { pageWords } from "../words/pages.ts";
import { Log } from "./log.tsx";

const w = pageWords.hood;

/** A text with one name marked wherever it occurs. */
function Thread({ text, name }: { text: string; name: string }): VNode {
  if (name === "") return <>{text}</>;
  const parts = text.split(name);
  return <>{parts.map((p, n) => <>{p}{n < parts.length - 1 && <span class="thread">{name}</span>}</>)}</>;
}

function Layer({ n, title, what, children }: { n: number; title: string; what: ComponentChildren; children: ComponentChildren }): VNode {
  return <li class="layer"><div class="told"><h2><span class="n">{n}</span>{title}</h2><p class="quiet">{what}</p></div><div class="seen">{children}</div></li>;
}

export function Hood({ i }: { i: Instance }): VNode {
  const [e, error] = useLoaded(() => json<InstanceExplanation>(`operator/instances/${i.id}`), [i], { keep: true });
  const follow = useRoute().searchParams.get("follow") ?? "";
  if (e === undefined) return <ErrorMessage of={error} />;
  const boot = e.Boots?.at(-1), on = e.OnHost as OnHost | undefined, net = on?.network ?? [];
  const tap = net.find((o) => o.Kind === "tap")?.Name;
  const names: readonly (readonly [string, string | undefined])[] = [[w.port, tap], ["MAC", e.Interfaces?.[0]?.MAC], [w.address, i.address], [w.interface, e.Interfaces?.[0]?.ID], [w.instance, i.id]];
  const t = (text: string): VNode => <Thread text={text} name={follow} />;
  return (
    <>
      <div class="row wrap follow"><span class="quiet">{w.follow}</span>
        {names.map(([what, name]) => name !== undefined && name !== "" && <button key={what} class={follow === name ? "chip on" : "chip"} aria-pressed={follow === name} onClick={() => setQuery("follow", follow === name ? "" : name)}><b>{what}</b> {name}</button>)}
      </div>
      <ErrorMessage of={error} />
      <ol class="layers">
        <Layer n={1} title={w.call} what={w.callWhat}><Log key={i.state} row={i.id} /><Command text={sh`mica log show | grep ${i.id}`} /></Layer>
        <Layer n={2} title={w.place} what={e.Host === null ? w.nowhere : w.on(e.Host.Name)}><p>{boot?.Placement}</p><Command text={sh`mica explain instance ${i.id}`} /></Layer>
        {on === undefined ? <Layer n={3} title={w.guest} what={e.OnHostErr ?? w.nowhere}>{null}</Layer> : <>
          <Layer n={3} title={w.guest} what={w.guestWhat}>
            {on.domain.Definition !== "" && <pre class="out" tabIndex={0}>{t(on.domain.Definition)}</pre>}
            {(on.domain.Commands ?? []).map((c) => <Command key={c} text={c} />)}
          </Layer>
          <Layer n={4} title={w.wire} what={w.wireWhat}>
            {net.length > 0 && <table class="table"><tbody>{net.map((o) => <tr key={o.Kind + o.Name + o.Command}><td><span class="row"><Mark is={o.Present ? "running" : "failed"} />{!o.Present && <span class="said">{w.missing}</span>}{o.Kind}</span></td><td class="tall">{t(o.Name)}</td><td class="tall"><code>{t(o.Command)}</code></td></tr>)}</tbody></table>}
            {(on.leases ?? []).map((l) => <p class="why">{t(l)}</p>)}
          </Layer>
          <Layer n={5} title={w.next} what={w.nextWhat}>{(on.next_steps ?? []).length === 0 ? <p class="quiet">{w.nothing}</p> : <ul>{on.next_steps?.map((s) => <li>{t(s)}</li>)}</ul>}{(on.problems ?? []).map((p) => <ErrorMessage of={p} />)}</Layer>
        </>}
      </ol>
    </>
  );
}
