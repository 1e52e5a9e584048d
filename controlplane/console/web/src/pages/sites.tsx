/** The other sites, and what the loss of this whole site would cost. */
import { Flame } from "lucide";
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Site, SiteDrill, SiteLoss } from "../data/types.gen.ts";
import { addForm, inviteForm } from "../forms/sites.tsx";
import { Link, When } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { Facts, Loading, Nothing, Panel } from "../parts/layout.tsx";
import { MachineAccessNotice, openMachineForm } from "../parts/machine-access.tsx";
import { explained } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { dateTime } from "../words.ts";
import { siteWords as w } from "../words/sites.ts";

export const whenOr = (at: string | undefined, none: string): VNode | string => (at === undefined ? none : <When at={new Date(at)} />);

export function drillText(d: SiteDrill | undefined): string {
  if (d?.at === undefined) return w.noneYet;
  const at = dateTime(new Date(d.at));
  return d.failed > 0 ? w.drillFailed(at, d.failed, d.failed + d.passed) : w.drillPassed(at, d.passed, d.partial === true, (d.took ?? 0) / 1e9);
}

function Loss({ of: { site, sending, places, pending } }: { of: SiteLoss }): VNode {
  if (site === undefined || sending?.made === undefined) {
    return (
      <Panel title={w.fire}>
        <p>{places === undefined ? w.allLost : w.lostUnless(places.join(" or "))} {pending && w.pending(pending.join(" or "))}</p>
      </Panel>
    );
  }
  return (
    <Panel title={w.fire}>
      <p>{w.recovers(site, sending.instances, dateTime(new Date(sending.made)))} {sending.newer !== undefined && w.newer(sending.newer)}</p>
      <Facts of={[sending.omitted !== undefined && [w.notRecovered, sending.omitted.join("; ")], [w.facts.drill, drillText(sending.drill)]]} />
    </Panel>
  );
}

function stateOf(s: Site): VNode {
  if (s.problems !== undefined) return explained("failed", w.states.troubled, s.problems.join(" "));
  if (s.progress?.active === true) return explained("pending", w.states.copying);
  return s.contact === undefined ? explained("stopped", w.states.invited) : explained("running", w.states.well);
}

const line = (s: Site): VNode => (
  <tr key={s.name}>
    <td><Link to={`/sites/${s.name}`} name={s.name} /></td>
    <td class="tall">{stateOf(s)}</td>
    <td class="p2">{s.sends !== undefined && whenOr(s.sends.made, w.noneYet)}</td>
    <td class="p2">{s.keeps !== undefined && whenOr(s.keeps.storage.made, w.noneYet)}</td>
    <td class="p3">{whenOr(s.contact, w.never)}</td>
  </tr>
);

export function Sites(): VNode {
  const load = (): Promise<[Site[], SiteLoss]> => Promise.all([json<Site[]>("operator/sites"), json<SiteLoss>("operator/site-loss")]);
  const [[sites, loss] = [], failure] = useLoaded(load, [useCloud().refreshed], { keep: true, pause: () => 5000 });
  const c = w.columns;

  return (
    <>
      <Head>
        <span class="push row wrap">
          <button class="btn" onClick={() => openMachineForm(inviteForm())}>{w.invite}…</button>
          <button class="btn main" onClick={() => openMachineForm(addForm)}>{w.add}…</button>
        </span>
      </Head>
      <ErrorMessage of={failure} />
      {sites === undefined && failure === null && <Loading />}
      {loss !== undefined && <Loss of={loss} />}
      {sites?.length === 0 && <Nothing icon={Flame} text={w.about} />}
      {sites !== undefined && sites.length > 0 && (
        <table class="table">
          <thead><tr><th>{c.site}</th><th>{c.state}</th><th class="p2">{c.there}</th><th class="p2">{c.here}</th><th class="p3">{c.contact}</th></tr></thead>
          <tbody>{sites.map(line)}</tbody>
        </table>
      )}
      <MachineAccessNotice what={w.needsAccess} />
    </>
  );
}
