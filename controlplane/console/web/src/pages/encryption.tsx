/** The encryption of the tunnels between hosts, on the Hosts page. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import type { Encryption as State, HostEncryption } from "../data/types.gen.ts";
import { useResource } from "../parts/answer.ts";
import { openForm, type Form } from "../parts/form.ts";
import { Condition } from "../parts/mark.tsx";
import { Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { encryptionWords as w } from "../words/encryption.ts";

const day = 86400;
const daysOf = (s: State): number => Math.round((s.RotateEverySeconds / day) * 100) / 100;

const change = (body: object): Promise<void> => json("operator/encryption", "PUT", body);

const onForm = (now: State): Form => ({
  action: w.turnOn,
  text: w.turnOnText,
  fields: [{ kind: "number", name: "days", label: w.every, help: w.everyHelp, min: 0, max: 3650, step: "any", initial: daysOf(now) }],
  run: (v) => {
    const hours = Math.round(v.number("days") * 24);
    return change({ enabled: true, rotate_every_seconds: hours * 3600 });
  },
});

const offForm: Form = { action: w.turnOff, text: w.turnOffText, fields: [], run: () => change({ enabled: false }) };

function Status({ of }: { of: HostEncryption }): VNode {
  if (of.Problem !== "") return <Condition is="failed">{of.Problem}</Condition>;
  return of.Up ? <Condition is="running">{of.Userspace ? w.userspace : w.ok}</Condition> : <Condition is="stopped">{w.down}</Condition>;
}

export function Encryption(): VNode | null {
  const [state, failure] = useResource(() => json<State>("operator/encryption"), true);
  const [busy, error, run] = useWork();
  if (state === undefined || state === null) return failure === null ? null : <Part title={w.title}><ErrorMessage of={failure} /></Part>;
  const enabled = state.State !== "off" && state.State !== "turning off";
  return (
    <Part title={w.title} more={
      <span class="push row wrap">
        {state.State === "on" && <button class="btn small" disabled={busy} onClick={() => run(() => change({ rotate: true }).then(() => cloud.refresh()))}>{w.rotate}</button>}
        <button class="btn small" onClick={() => openForm(enabled ? offForm : onForm(state))}>{enabled ? w.turnOff : w.turnOn}…</button>
      </span>
    }>
      <ErrorMessage of={error ?? failure} />
      <p class="quiet">{w.states[state.State]} {enabled && w.rotation(daysOf(state))}</p>
      {state.State !== "off" && state.Hosts !== null && state.Hosts.length > 0 && (
        <table class="table">
          <thead><tr><th>{w.columns.host}</th><th class="p2">{w.columns.key}</th><th>{w.columns.status}</th></tr></thead>
          <tbody>{state.Hosts.map((h) => (
            <tr key={h.ID}><td>{h.Name}</td><td class="p2"><code>{h.PublicKey}</code></td><td class="tall"><Status of={h} /></td></tr>
          ))}</tbody>
        </table>
      )}
    </Part>
  );
}
