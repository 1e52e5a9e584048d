/** The Ceph that Mica has set up: its health on the home page, and also its disks on the Hosts page. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import type { CephStatus } from "../data/types.gen.ts";
import { Condition, Mark } from "../parts/mark.tsx";
import { ErrorMessage, Meter } from "../parts/parts.tsx";
import { cephWords as w, poolWords } from "../words/hosts.ts";

const state = (is: string): VNode => <Condition is={is === "up" ? "running" : is === "down" || is === "lost" ? "failed" : "stopped"}>{is}</Condition>;

function Health({ s }: { s: CephStatus }): VNode {
  const notes = [...s.warnings ?? [], ...s.problems ?? [], ...(s.pending ?? []).map(w.pending)];
  if (s.ready && s.draining !== undefined) notes.push(w.mayStop(s.draining, s.may_stop === true));
  return (
    <>
      <p class="state"><Mark is={s.health === "HEALTH_OK" && s.problems === undefined ? "done" : "warn"} />{s.health}</p>
      {notes.map((text) => <p key={text} class="why">{text}</p>)}
      {s.size_mib > 0 && <><Meter share={s.used_mib / s.size_mib} /><p class="why">{w.raw(poolWords.free(s.size_mib - s.used_mib, s.size_mib))}</p></>}
    </>
  );
}

function Members({ s }: { s: CephStatus }): VNode {
  return (
    <table class="table">
      <thead><tr><th>{w.host}</th><th>{w.disks}</th><th class="p2">{w.monitor}</th><th class="p2">{w.volumes}</th><th class="p3">{w.version}</th></tr></thead>
      <tbody>
        {s.members?.map((m) => (
          <tr key={m.name}>
            <td>{m.name}</td>
            <td class="tall">{m.disks?.map((d) => <div>{state(d.state)}<p class="why">{d.osd} {d.device} {d.model}</p></div>)}</td>
            <td class="p2">{m.monitor !== undefined && state(m.monitor)}</td>
            <td class="p2">{m.in_ceph ? w.inCeph : w.local}</td>
            <td class="p3 quiet">{m.version}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function Ceph({ withDisks }: { withDisks: boolean }): VNode {
  const [s, error] = useLoaded(() => json<CephStatus>("operator/ceph"), [], { keep: true, pause: () => 10_000 });
  return (
    <section>
      <h2>{w.title}</h2>
      <ErrorMessage of={error} />
      {s !== undefined && <Health s={s} />}
      {s !== undefined && withDisks && <Members s={s} />}
    </section>
  );
}
