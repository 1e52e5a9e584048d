/** For the operator's home page: what the loss of each machine would cost. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Outlook } from "../data/types.gen.ts";
import { Mark } from "../parts/mark.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { plural, since } from "../words.ts";
import { outlookWords as w } from "../words/hosts.ts";

const most = 12;

const counts = (all: Outlook["lost"]): string => (all ?? []).map((c) => plural(c.count, c.kind)).join(", ");

function isSerious(o: Outlook): boolean {
  const costs = [o.lost, o.turns_off, o.waiting, o.stopped, o.has_backups, o.down, o.stops_api, o.stops_ceph];
  return costs.some((cost) => cost !== undefined);
}

export function sentences(o: Outlook): string {
  const byItself = counts([{ kind: "instance", count: o.by_itself ?? 0 }, { kind: "file system", count: o.file_systems_by_itself ?? 0 }].filter((c) => c.count > 0));
  const all = [
    o.down === true && w.down,
    o.state_on !== undefined ? w.stateOn(o.state_on) : o.only_state === true ? w.onlyState : o.stops_api === true && w.stopsAPI,
    o.turns_off !== undefined && w.turnsOff(counts(o.turns_off)),
    o.stops_ceph === true && w.stopsCeph,
    o.has_backups === true && w.hasBackups,
    o.lost !== undefined && w.lost(counts(o.lost)),
    byItself !== "" && w.byItself(byItself),
    o.by_command !== undefined && w.byCommand(counts(o.by_command)),
    o.stopped !== undefined && w.stopped(plural(o.stopped, "instance")),
    o.waiting !== undefined && w.waiting(counts(o.waiting)),
    o.by_command !== undefined && o.commands !== undefined && w.commands(o.commands),
    o.oldest !== undefined && w.writes(since(new Date(o.oldest))),
  ];
  return all.filter((s) => s !== false).join(" ") || w.nothing;
}

export function IfItDies(): VNode {
  const [all, error] = useLoaded(() => json<Outlook[]>("operator/outlook"), [], { keep: true, pause: () => 60_000 });
  const shown = (all ?? []).toSorted((a, b) => Number(isSerious(b)) - Number(isSerious(a))).slice(0, most);
  return (
    <Part title={w.title}>
      <ErrorMessage of={error} />
      <ul class="events">
        {shown.map((o) => <li key={o.host ?? o.server} class="event"><Mark is={isSerious(o) ? "warn" : "done"} /><div><p>{o.name}</p><p class="why">{sentences(o)}</p></div></li>)}
      </ul>
      {all !== undefined && all.length > most && <p class="quiet">{w.more(all.length - most)}</p>}
    </Part>
  );
}
