/** The settings and the moves of rebalancing, on the Hosts page. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { fleetLink } from "../data/fleet.ts";
import type { RebalanceMove, RebalancePlan, Rebalancing as State } from "../data/types.gen.ts";
import { useResource } from "../parts/answer.ts";
import { Link, When } from "../parts/cells.tsx";
import { changedParts } from "../parts/form-merge.ts";
import { openForm, type Form } from "../parts/form.ts";
import { Condition, Mark } from "../parts/mark.tsx";
import { Command, Dialog, Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { words } from "../words.ts";
import { rebalanceWords as w } from "../words/migration.ts";

const shownMoves = 20;

const settingsForm = (now: State): Form => ({
  action: w.save(now.Enabled),
  text: w.optOut,
  fields: [
    { kind: "number", name: "cpu", label: w.cpu, min: 20, max: 99, initial: now.CPUPercent },
    { kind: "number", name: "memory", label: w.memory, min: 20, max: 99, initial: now.MemoryPercent },
    { kind: "number", name: "period", label: w.period, help: w.periodHelp, min: 0.5, max: 60, step: "any", initial: now.PeriodSeconds / 60 },
    { kind: "number", name: "moves", label: w.maxMoves, min: 1, max: 8, initial: now.MaxMoves },
  ],
  run: async (v) => {
    const changes = changedParts<object>(v, {
      cpu: { cpu_percent: v.number("cpu") },
      memory: { memory_percent: v.number("memory") },
      period: { period_seconds: Math.round(v.number("period") * 60) },
      moves: { max_moves: v.number("moves") },
    });
    await json("operator/rebalancing", "PUT", { ...(!now.Enabled && { enabled: true }), ...changes });
  },
});

function DryRun({ close }: { close: () => void }): VNode {
  const [plan, failure] = useResource(() => json<RebalancePlan>("operator/rebalancing/plan"));
  return (
    <Dialog label={w.dryRun} onClose={close}>
      <div class="again findings">
        <h2>{w.dryRun}</h2><ErrorMessage of={failure} />
        {failure === null && <p role="status">{plan === undefined ? w.reading : !plan?.Moves?.length ? w.nothing : ""}</p>}
        {plan?.Moves?.map((m) => (
          <div key={m.Instance} class="event"><Mark is="moving" /><div><p><b>{w.wouldMove(m.Instance, m.FromName, m.ToName)}</b></p><p class="why">{m.Why}</p></div></div>
        ))}
        {plan?.Hosts?.map((h) => (
          <div key={h.ID} class="event">
            <Mark is={h.Overloaded ? "warn" : h.Measured ? "running" : "stopped"} />
            <div><p><b>{h.Name}</b>: {h.Measured && `${w.load(h.CPU, h.Memory)}; `}{h.Text}</p>{h.Guests?.map((g) => <p key={g} class="why">{g}</p>)}</div>
          </div>
        ))}
        <Command text="mica rebalance plan" />
        <button class="btn" onClick={close}>{words.close}</button>
      </div>
    </Dialog>
  );
}

const Moves = ({ all }: { all: readonly RebalanceMove[] }): VNode => (
  <>
    <table class="table moves">
      <thead><tr><th class="p2">{w.columns.started}</th><th>{w.columns.instance}</th><th>{w.columns.move}</th></tr></thead>
      <tbody>{all.slice(0, shownMoves).map((m) => (
        <tr key={m.ID}>
          <td class="p2"><When at={new Date(m.Started)} /></td>
          <td><Link to={fleetLink({ find: m.Instance })} name={m.InstanceName || m.Instance} /></td>
          <td class="tall">
            <Condition is={m.State === "moved" ? "running" : m.State === "failed" ? "failed" : "moving"}>{m.State}</Condition> {w.route(m.FromName, m.ToName)}
            <p class="why">{m.Why}</p>
            {m.Failure !== "" && <p class="why">{m.Failure}</p>}
          </td>
        </tr>
      ))}</tbody>
    </table>
    {all.length > shownMoves && <p class="quiet">{w.older(all.length - shownMoves)}</p>}
  </>
);

export function Rebalancing(): VNode | null {
  const [state, failure] = useResource(() => json<State>("operator/rebalancing"), true);
  const [busy, error, run] = useWork();
  const [planning, plan] = useState(false);
  if (state === undefined || state === null) return failure === null ? null : <Part title={w.title}><ErrorMessage of={failure} /></Part>;
  const turnOff = (): Promise<void> => json("operator/rebalancing", "PUT", { enabled: false }).then(() => cloud.refresh());
  return (
    <Part title={w.title} more={
      <span class="push row wrap">
        <button class="btn small" onClick={() => plan(true)}>{w.dryRun}</button>
        <button class="btn small" onClick={() => openForm(settingsForm(state))}>{state.Enabled ? w.settings : w.turnOn}…</button>
        {state.Enabled && <button class="btn small" disabled={busy} onClick={() => run(turnOff)}>{w.turnOff}</button>}
      </span>
    }>
      <ErrorMessage of={error ?? failure} />
      <p class="quiet">{w.state(state.Enabled, state.CPUPercent, state.MemoryPercent, state.PeriodSeconds)} {state.Enabled && !state.Moves?.length && w.noMoves}</p>
      {state.Moves !== null && state.Moves.length > 0 && <Moves all={state.Moves} />}
      {planning && <DryRun close={() => plan(false)} />}
    </Part>
  );
}
