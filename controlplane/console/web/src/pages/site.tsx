/** One other site: the copies in both directions, the recovered instances, and the jobs. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { jobState } from "../data/job-state.ts";
import type { Site, SiteCopy, SiteStorage } from "../data/types.gen.ts";
import { acceptForm, drillForm, moveForm, recoverForm } from "../forms/site-recovery.tsx";
import { copyForm, daysOf, inviteForm, removeForm, settingsForm, sitePath, verifyForm } from "../forms/sites.tsx";
import { Id, Size, When } from "../parts/cells.tsx";
import { openForm, type Form } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Facts, Loading, Panel, type Fact } from "../parts/layout.tsx";
import { openMachineForm } from "../parts/machine-access.tsx";
import { Menu, type MenuItem } from "../parts/menu.tsx";
import { ErrorMessage, Part } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";
import { Status } from "../parts/status.tsx";
import { dateTime } from "../words.ts";
import { siteWords as w } from "../words/sites.ts";
import { bytes } from "../words/sizes.ts";
import { SiteJobPanel, isActive } from "./site-job.tsx";
import { drillText, whenOr } from "./sites.tsx";

const f = w.facts;

const storageFacts = (s: SiteStorage): (Fact | false)[] => [
  s.quota > 0 && [f.storage, w.used(bytes(s.used), bytes(s.quota), s.copies)],
  s.quota > 0 && [f.retention, w.retention(daysOf(s.keep))],
  s.copies > 0 && [f.verified, whenOr(s.verified, w.onArrival)],
];

const Directions = ({ site: { sends, keeps, progress } }: { site: Site }): VNode => (
  <div class="panels">
    {sends !== undefined && (
      <Panel title={w.sends}>
        <Facts of={[
          progress?.active === true && [f.now, w.copying(bytes(progress.sent ?? 0), bytes(progress.left ?? 0))],
          sends.awaits_disk === true && [f.now, w.awaitsDisk],
          sends.trouble !== undefined && [f.failing, sends.trouble],
          [f.address, sends.url],
          [f.rate, sends.rate === undefined ? w.noLimit : w.mbit(sends.rate)],
          [f.newest, whenOr(sends.made, w.noneYet)],
          sends.omitted !== undefined && [w.notRecovered, sends.omitted.join("; ")],
          ...storageFacts(sends.storage),
          [f.drill, drillText(sends.drill)],
        ]} />
      </Panel>
    )}
    {keeps !== undefined && (
      <Panel title={w.keeps}>
        <Facts of={[
          keeps.invitation_ends !== undefined && [f.invitation, w.unused(dateTime(new Date(keeps.invitation_ends)))],
          [f.place, w.place(keeps.dir, keeps.host)],
          [f.newest, whenOr(keeps.storage.made, w.noneYet)],
          ...storageFacts(keeps.storage),
          [f.drill, drillText(keeps.drill)],
        ]} />
      </Panel>
    )}
  </div>
);

function Twins({ title, of }: { title: string; of: Site["away"] }): VNode | null {
  if (of === undefined) return null;
  const c = w.twinColumns;
  return (
    <Part title={title}>
      <table class="table">
        <thead><tr><th>{c.name}</th><th>{c.here}</th><th class="p2">{c.there}</th></tr></thead>
        <tbody>
          {of.map((t) => (
            <tr key={t.here}>
              <td>{t.name}</td>
              <td><Id of={t.here} />{t.running_here === true && w.running}</td>
              <td class="p2"><Id of={t.there} />{t.running_there === true && w.running}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Part>
  );
}

/** The list is on a host's disk, so it is read again only when the site's row says that it has changed. */
function Copies({ name, storage }: { name: string; storage: SiteStorage }): VNode {
  const [copies, failure] = useLoaded(() => json<SiteCopy[]>(`${sitePath(name)}/copies`), [name, storage.copies, storage.newest, storage.keep], { keep: true });
  const c = w.copyColumns;
  return (
    <Part title={w.copies}>
      <ErrorMessage of={failure} />
      <table class="table">
        <thead><tr><th class="p3">{c.copy}</th><th>{c.made}</th><th>{c.received}</th><th class="p2 num">{c.size}</th><th class="p2">{c.expires}</th></tr></thead>
        <tbody>
          {copies?.toReversed().map((x) => (
            <tr key={x.root}>
              <td class="p3"><Id of={x.root.slice(0, 12)} /></td>
              <td><When at={new Date(x.made)} /></td>
              <td><When at={new Date(x.received)} /></td>
              <td class="p2 num"><Size of={x.bytes} /></td>
              <td class="p2">{whenOr(x.expires, w.never)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Part>
  );
}

function actionsOf(site: Site): MenuItem[] {
  const item = (open: (form: Form) => void) => (form: Form): MenuItem => ({ name: `${form.action}…`, danger: form.danger === true, run: () => open(form) });
  const hasCopies = (site.keeps?.storage.copies ?? 0) > 0;
  return [
    ...[
      ...(site.sends === undefined ? [] : [copyForm(site.name)]),
      ...(hasCopies || site.sends?.made !== undefined ? [verifyForm(site.name)] : []),
      ...(hasCopies ? [recoverForm(site.name)] : []),
    ].map(item(openForm)),
    ...[settingsForm(site), inviteForm(site), moveForm(site.name), removeForm(site)].map(item(openMachineForm)),
  ];
}

export function SitePage({ name }: { name: string }): VNode {
  const pause = (now: Site | undefined): number => (now?.progress?.active === true || now?.jobs?.some(isActive) === true ? 1000 : 3000);
  const [site, failure] = useLoaded(() => json<Site>(sitePath(name)), [name, useCloud().refreshed], { keep: true, pause });
  const wanted = useRoute().searchParams.get("job");
  if (site === undefined) return <><Head title={name} />{failure === null ? <Loading /> : <ErrorMessage of={failure} />}</>;

  const shown = site.jobs?.find((j) => j.id === wanted) ?? site.jobs?.[0];
  const others = site.jobs?.filter((j) => j !== shown) ?? [];
  const kept = site.keeps !== undefined && site.keeps.storage.copies > 0 ? site.keeps.storage : undefined;
  return (
    <>
      <Head title={name}>
        <span class="push row wrap">
          {kept !== undefined && <button class="btn main" onClick={() => openForm(drillForm(name))}>{w.drill}…</button>}
          <Menu label={w.actions} text={w.actions} items={actionsOf(site)} />
        </span>
      </Head>
      <ErrorMessage of={failure} />
      {site.offered === true && (
        <div class="notice row wrap"><p>{w.offered(name)}</p><button class="btn" onClick={() => openForm(acceptForm(name))}>{w.accept}…</button></div>
      )}
      {site.offered !== true && site.problems?.map((text) => <p key={text} class="notice warn">{text}</p>)}
      {shown !== undefined && <SiteJobPanel key={shown.id} listed={shown} />}
      <Directions site={site} />
      <Twins title={w.away} of={site.away} />
      <Twins title={w.recovered} of={site.recovered} />
      {kept !== undefined && <Copies name={name} storage={kept} />}
      {others.length > 0 && (
        <Part title={w.earlier}>
          <ul class="work">
            {others.map((j) => (
              <li key={j.id} class="row wrap">
                <a href={`/sites/${name}?job=${j.id}`}>{dateTime(new Date(j.created))}</a>
                {w.job(j.kind)}
                <Status is={jobState(j.state, j.error)} />
              </li>
            ))}
          </ul>
        </Part>
      )}
    </>
  );
}
