/** Forms that change Ceph. Each ends in a review of the server's preview, and only that preview can be accepted. */
import type { VNode } from "preact";
import { json, messageOf } from "../data/api.ts";
import type { CephChange, CephPreview } from "../data/types.gen.ts";
import { Advice, Finding, sentence } from "../parts/findings.tsx";
import { openForm, type Form, type FormField, type Values } from "../parts/form.ts";
import { cephWords as w } from "../words/ceph.ts";
import { withLabels } from "../words/machines.ts";
import { hostChoices } from "./pools.tsx";

function Review({ p }: { p: CephPreview }): VNode {
  return (
    <div class="preview">
      {p.erases !== undefined && (
        <Finding is="warn">
          <p><b>{w.erases(p.erases)}</b> {p.contents === undefined ? w.noData : w.hasData}</p>
          {p.contents !== undefined && <ul>{p.contents.map((data) => <li key={data}>{data}</li>)}</ul>}
        </Finding>
      )}
      <p>{p.steps === undefined ? w.noSteps : w.steps}</p>
      {p.steps !== undefined && <ul>{p.steps.map((step) => <li key={step}>{step}</li>)}</ul>}
      {p.notes?.map((note) => <p key={note} class="why"><Advice text={sentence(note)} /></p>)}
    </div>
  );
}

/** Returns what the user must type before a change that can destroy data, or else undefined. */
function safeguard(change: CephChange, p: CephPreview): string | undefined {
  if (p.erases !== undefined) return change.new_disk;
  if (change.all === true) return "ceph";
  return change.lost === true ? change.old_disk ?? change.host : undefined;
}

function reviewForm(first: Form, change: CephChange, p: CephPreview): Form {
  const typed = safeguard(change, p);
  return {
    action: first.action,
    submit: p.erases === undefined ? first.action : w.erase,
    danger: typed !== undefined || change.remove === true,
    back: () => first,
    text: <Review p={p} />,
    fields: typed === undefined ? [] : [{ kind: "text", name: "typed", label: w.typeToConfirm(typed) }],
    run: async (v) => {
      if (typed !== undefined && v.text("typed") !== typed) throw new Error(w.mistyped(typed));
      await json("operator/ceph", "POST", { ...change, accept: p.digest });
    },
  };
}

/** The preview is a separate step, because it makes a host read the disk. */
function cephForm(action: string, text: string, fields: readonly FormField[], changeOf: (v: Values) => CephChange): Form {
  const form: Form = {
    action,
    text,
    fields,
    submit: w.review,
    run: async (v) => {
      const change = changeOf(v);
      const preview = await json<CephPreview>("operator/ceph", "POST", change).catch((e: unknown) => {
        throw new Error(withLabels(messageOf(e), { "--lost": w.lost }));
      });
      openForm(reviewForm(form, change, preview));
    },
  };
  return form;
}

const hostField = (name?: string): FormField => ({
  kind: "select", name: "host", label: w.host,
  choices: async () => (await hostChoices((h) => name === undefined || h.Name === name)).map(({ label }) => ({ value: label, label })),
});

// A device of only spaces would mean "no disk" to the server.
function deviceOf(v: Values): string {
  if (v.text("device") === "") throw new Error(w.noDevice);
  return v.text("device");
}

const deviceField = (label: string): FormField => ({ kind: "text", name: "device", label, placeholder: "/dev/sdb" });
const lostField: FormField = { kind: "check", name: "lost", label: w.lost };

export const addDiskForm = (action: string, host?: string): Form =>
  cephForm(action, w.addsDisk, [hostField(host), deviceField(w.device)], (v) => ({ host: v.text("host"), add: true, new_disk: deviceOf(v) }));

export const addClientForm = (): Form => cephForm(w.addClient, w.addsClient, [hostField()], (v) => ({ host: v.text("host"), add: true }));

export const replaceDiskForm = (host: string, disk: string): Form =>
  cephForm(w.replaceDisk(disk), w.replaces, [deviceField(w.newDevice)], (v) => ({ host, remove: true, old_disk: disk, add: true, new_disk: deviceOf(v) }));

export const removeDiskForm = (host: string, disk: string): Form =>
  cephForm(w.removeNamed(disk), w.removes, [lostField], (v) => ({ host, remove: true, old_disk: disk, lost: v.checked("lost") }));

export const removeMemberForm = (host: string): Form =>
  cephForm(w.removeNamed(host), w.removes, [lostField], (v) => ({ host, remove: true, lost: v.checked("lost") }));

export const removeCephForm = (): Form => cephForm(w.removeAll, w.removesAll, [], () => ({ remove: true, all: true }));

export const rotateKeysForm = (): Form => cephForm(w.rotate, w.rotates, [], () => ({ rotate_keys: true }));
