/** Describes what the loss of a machine would cost. */
import type { Outlook } from "../data/types.gen.ts";
import { plural, since } from "../words.ts";
import { outlookWords as w } from "../words/hosts.ts";

const counts = (all: Outlook["lost"]): string => (all ?? []).map((c) => plural(c.count, c.kind)).join(", ");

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
