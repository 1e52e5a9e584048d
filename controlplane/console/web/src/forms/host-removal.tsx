/** The forms that empty or remove a host or a server, or give up its data. Each offers the reversible action first. */
import type { VNode } from "preact";
import { hasCode, json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { accountName } from "../data/fleet-search.ts";
import type { Departure, Host, HostChange, Retirement, Server, ServerRemoval } from "../data/types.gen.ts";
import { DataItems } from "../parts/data-items.tsx";
import { FormButton } from "../parts/form-button.tsx";
import type { Form, FormField, Values } from "../parts/form.ts";
import { Command } from "../parts/parts.tsx";
import { go } from "../parts/route.ts";
import { failoverWords, hostFormWords as w, lossWords } from "../words/host-pages.ts";
import { bucketFailoverForm, failoverForm } from "./failover.tsx";

const Safer = ({ text, label, form }: { text: string; label: string; form: () => Form | Promise<Form> }): VNode => (
  <div class="notice safer"><span>{text}</span><FormButton label={label} form={form} /></div>
);

function Loss({ plan, none }: { plan: HostChange; none: string }): VNode {
  if (plan.loss === undefined) return <p>{none}</p>;
  return <>{plan.absent !== undefined && <p class="notice warn">{lossWords.absent(plan.absent)}</p>}<DataItems of={plan.loss} /></>;
}

const nameField = (name: string, when: (v: Values) => boolean): FormField =>
  ({ kind: "text", name: "name", label: w.typeName(name), optional: true, when }); // optional, so that the preview comes first

function checkName(v: Values, name: string): void {
  if (v.text("name") !== name) throw new Error(w.wrongName(name));
}

export const retireForm = (h: Host): Form => ({
  action: w.retireHost(h.Name),
  danger: true,
  text: w.retires,
  preview: async () => {
    const [departures, held] = await Promise.all([
      json<Departure[] | null>(`operator/hosts/${h.ID}/drain`),
      json<Retirement>(`operator/hosts/${h.ID}/retire`),
    ]);
    const stops = (departures ?? []).filter((d) => d.to === undefined);
    const line = (d: Departure): VNode => (
      <li key={d.instance}><b>{d.name ?? d.instance}</b> ({accountName(d.account)}): {w.stops(d.why ?? "", d.erases === true)}</li>
    );
    return (
      <>
        <p>{w.departures((departures?.length ?? 0) - stops.length, stops.length)} {w.holds(held.volumes, held.snapshots)}</p>
        {stops.length > 0 && <ul>{stops.map(line)}</ul>}
      </>
    );
  },
  run: async () => {
    await json(`operator/hosts/${h.ID}/retire`, "POST");
    await cloud.operator();
  },
});

export function removeHostForm(h: Host): Form {
  const digests = new Map<boolean, string>(); // of the plans that were shown, by whether the data is given up
  const safer = h.Up
    ? !h.Retiring && <Safer text={w.retireFirst} label={w.retire} form={() => retireForm(h)} />
    : <Safer text={w.failOverFirst} label={failoverWords.action} form={() => failoverForm(h.ID)} />;

  return {
    action: w.removeHost(h.Name),
    danger: true,
    text: <><p>{w.removes}</p>{safer}</>,
    fields: h.Up ? [] : [{ kind: "check", name: "lost", label: w.lost }, nameField(h.Name, (v) => v.checked("lost"))],
    preview: async (v) => {
      const plan = await json<HostChange>(`operator/hosts/${h.ID}/removal?lost=${v.checked("lost")}`).catch((e: unknown) => {
        throw h.Up && !h.Retiring && hasCode(e, "DependencyViolation") ? new Error(w.notRetired) : e;
      });
      digests.set(v.checked("lost"), plan.digest ?? "");
      return <Loss plan={plan} none={w.nothingLost} />;
    },
    run: async (v) => {
      const lost = v.checked("lost");
      if (lost) checkName(v, h.Name);

      await json(`operator/hosts/${h.ID}?lost=${lost}&accept=${digests.get(lost) ?? ""}`, "DELETE");
      await cloud.operator();
      if (location.pathname.includes(h.ID)) go("/hosts", true);
    },
  };
}

export function restoreHostForm(h: Host): Form {
  let digest = "";
  return {
    action: w.restore,
    danger: true,
    text: w.restores,
    preview: async () => {
      const plan = await json<HostChange>(`operator/hosts/${h.ID}/restore`);
      digest = plan.digest ?? "";
      return <Loss plan={plan} none={w.noneMissing} />;
    },
    run: () => json(`operator/hosts/${h.ID}/restore?accept=${digest}`, "POST"),
  };
}

/** A leader that is to be removed first lets another server lead, so the request is repeated. */
async function removeServer(id: string, query: URLSearchParams): Promise<ServerRemoval> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await json<ServerRemoval>(`operator/members/${id}?${query}`, "DELETE");
    } catch (e) {
      if (!hasCode(e, "NotLeader") || attempt === 20) throw e;
      await new Promise((resume) => setTimeout(resume, 200));
    }
  }
}

export function removeServerForm(s: Server): Form {
  const name = s.Name || s.ID;
  const risky = (v: Values): boolean => v.checked("lost") || v.checked("force");
  return {
    action: w.removeServer(name),
    danger: true,
    text: (
      <>
        <p>{w.removesServer}</p>
        {!s.Healthy && <Safer text={w.bucketsFirst} label={failoverWords.buckets} form={() => bucketFailoverForm(s)} />}
      </>
    ),
    fields: [{ kind: "check", name: "lost", label: w.serverLost }, { kind: "check", name: "force", label: w.force }, nameField(name, risky)],
    preview: async () => {
      const { Loss: loss } = await json<ServerRemoval>(`operator/members/${s.ID}/removal`);
      return loss === undefined ? <p>{w.noneReported}</p> : <DataItems of={loss} />;
    },
    run: async (v, work) => {
      if (risky(v)) checkName(v, name);

      const done = await removeServer(s.ID, new URLSearchParams({ lost: String(v.checked("lost")), force: String(v.checked("force")) }));
      if (done.KeepsAuthority) work.show(<><p>{w.keepsAuthority}</p><Command text="mica cluster authority replace" /></>);
    },
  };
}
