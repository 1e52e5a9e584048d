/** The versions that the machines run, and the upgrade to another version. */
import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { ignoring, json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Host, Upgrade } from "../data/types.gen.ts";
import { finishForm, uploadForm } from "../forms/upgrade.tsx";
import { openForm } from "../parts/form.ts";
import { Panel } from "../parts/layout.tsx";
import { MachineAccessNotice, openMachineForm } from "../parts/machine-access.tsx";
import { natural } from "../words.ts";
import { upgradeWords as w } from "../words/upgrade.ts";
import { HostLink } from "./host-storage.tsx";
import { JobPanel, JobsFailure, MaintenanceHead, isActive, useOperatorJobs } from "./operator-jobs.tsx";

/** A version names at most this many hosts. */
const shownHosts = 30;

function Versions({ upgrade, hosts }: { upgrade: Upgrade | undefined; hosts: readonly Host[] }): VNode {
  const servers = (upgrade?.Servers ?? []).filter((s) => !s.Removed);
  const programs = upgrade?.Hosts ?? hosts.map((h) => ({ ID: h.ID, Name: h.Name, Version: h.Program ?? "" }));
  const versions = [...new Set([...servers, ...programs].map((m) => m.Version))].sort(natural).reverse();

  const machinesOf = (version: string): VNode => {
    const own = programs.filter((h) => h.Version === version).sort((a, b) => natural(a.Name, b.Name));
    return (
      <span class="row wrap">
        {servers.filter((s) => s.Version === version).map((s) => <span key={s.ID}>{w.server(s.Name || s.ID, s.Leader)}</span>)}
        {own.slice(0, shownHosts).map((h) => <HostLink key={h.ID} id={h.ID} name={h.Name} />)}
        {own.length > shownHosts && <span class="quiet">{w.others(own.length - shownHosts)}</span>}
      </span>
    );
  };
  return (
    <table class="table">
      <thead><tr><th>{w.columns.version}</th><th>{w.columns.machines}</th></tr></thead>
      <tbody>
        {versions.map((version) => (
          <tr key={version}>
            <td class="tall reason"><b>{version || w.notConnected}</b></td>
            <td class="tall">{machinesOf(version)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Schema({ of }: { of: Upgrade }): VNode {
  if (of.InForce >= of.Known) return <p class="quiet">{w.finished(of.InForce)}</p>;
  if (of.Waits !== null && of.Waits.length > 0) return <p class="notice warn">{w.waits(of.Waits)}</p>;
  return (
    <div class="notice row wrap">
      <span>{w.canRollBack(new Date(of.Finishes))}</span>
      <button class="push btn small" onClick={() => openForm(finishForm)}>{w.finish}…</button>
    </div>
  );
}

/** Reports whether the server now has other scripts or styles than this page. Their names contain a digest. */
async function isOutdated(): Promise<boolean> {
  const answer = await fetch("/", { headers: { Accept: "text/html" }, cache: "no-store" });
  const served = (await answer.text()).match(/\/console\/[\w-]+\.(js|css)/g) ?? [];
  return served.some((file) => document.querySelector(`[src="${file}"], [href="${file}"]`) === null);
}

/**
 * Reloads the page after an upgrade that it has followed, and otherwise reports whether the user should. It does not reload by
 * itself again, because servers behind one address can still have different versions.
 */
function useNewScripts(upgrading: boolean): boolean {
  const [outdated = false] = useLoaded(async () => !upgrading && await isOutdated(), [upgrading, useCloud().refreshed], {
    pause: (answer) => (answer === undefined ? 2000 : null),
  });
  const followed = useRef(false);
  followed.current ||= upgrading;

  useEffect(() => {
    if (outdated && followed.current && !upgrading && document.querySelector("dialog[open]") === null) location.reload();
  }, [outdated, upgrading]);
  return outdated;
}

export function UpgradePage(): VNode {
  const c = useCloud();
  const [jobs, failure] = useOperatorJobs();
  const load = (): Promise<Upgrade | undefined> => ignoring(json<Upgrade>("operator/upgrade"), "NotInCluster");
  const [upgrade, unread] = useLoaded(load, [c.refreshed], { keep: true, pause: () => 3000 });
  const upgrades = jobs?.filter((j) => j.kind === "upgrade") ?? [];
  const outdated = useNewScripts(upgrades.some(isActive));

  return (
    <>
      <MaintenanceHead tab="/maintenance/upgrade">
        <button class="btn main" disabled={upgrades.some(isActive)} onClick={() => openMachineForm(uploadForm)}>{w.upgrade}…</button>
      </MaintenanceHead>
      <JobsFailure jobs={jobs} failure={failure ?? unread} />
      {outdated && (
        <p class="notice row">{w.reloadText}<button class="push btn small" onClick={() => location.reload()}>{w.reload}</button></p>
      )}
      <div class="stack">
        {upgrades.filter(isActive).map((j) => <JobPanel key={j.id} j={j} />)}
        <Panel title={w.versions}>
          <Versions upgrade={upgrade} hosts={c.hosts} />
          {upgrade !== undefined && <Schema of={upgrade} />}
        </Panel>
        {upgrades.filter((j) => !isActive(j)).map((j) => <JobPanel key={j.id} j={j} />)}
      </div>
      <MachineAccessNotice what={w.needsAccess} />
    </>
  );
}
