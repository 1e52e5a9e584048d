/** Forms that upload Mica's packages, start an upgrade, and finish it. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { sendFile } from "../data/transfers.ts";
import type { UpgradePackage, UpgradePlan } from "../data/types.gen.ts";
import { openForm, type Form, type Values, type Work } from "../parts/form.ts";
import { upgradeWords as w } from "../words/upgrade.ts";

async function upload(file: File, work: Work, stop: AbortSignal): Promise<UpgradePackage> {
  const request = new XMLHttpRequest();
  request.upload.onprogress = (e) => work.progress(w.sending(file.name), e.loaded / Math.max(1, file.size));
  stop.addEventListener("abort", () => request.abort());

  await sendFile(request, "operator/upgrade/package", file, file.name, w.broke);
  return JSON.parse(request.responseText) as UpgradePackage;
}

/** It fails for a plan that the server would refuse. */
function describePlan(plan: UpgradePlan): VNode {
  const machines = plan.machines ?? [];
  const obstacles = machines.flatMap((m) => (m.obstacles ?? []).map((why) => w.blocked(m.name, why)));
  if (obstacles.length > 0) throw new Error(obstacles.join(" "));
  if (machines.every((m) => m.digest === undefined)) throw new Error(w.nothing);

  return (
    <>
      <p>{plan.backup === undefined ? w.stateFirst : w.backupFirst(plan.backup)}</p>
      <ul>
        {machines.map((m) => (
          <li key={m.name}>
            <b>{m.name}</b> {m.digest !== undefined && w.installs(m.from ?? "", plan.version)}
            {m.notes?.map((note) => <p key={note} class="why">{note}</p>)}
          </li>
        ))}
      </ul>
    </>
  );
}

function planForm(packages: readonly UpgradePackage[]): Form {
  const request = (v: Values): object => ({ packages, state_only: v.checked("stateOnly") });
  return {
    action: w.upgradeTo(packages[0]?.version ?? ""),
    submit: w.start,
    back: () => uploadForm,
    fields: [{ kind: "check", name: "stateOnly", label: w.stateOnly, help: w.stateOnlyHelp }],
    preview: async (v) => describePlan(await json("operator/upgrade/plan", "POST", request(v))),
    run: (v) => json("operator/upgrade/job", "POST", request(v)),
  };
}

export const uploadForm: Form = {
  action: w.upgrade,
  submit: w.upload,
  text: w.uploads,
  fields: [{ kind: "file", name: "files", label: w.packages, help: w.packagesHelp, accept: ".deb", multiple: true }],
  run: async (v, work) => {
    const stop = work.stoppable();
    const packages: UpgradePackage[] = [];
    for (const file of v.files("files")) packages.push(await upload(file, work, stop));
    openForm(planForm(packages));
  },
};

export const finishForm: Form = {
  action: w.finish,
  text: w.finishes,
  danger: true,
  run: () => json("operator/upgrade", "POST"),
};
