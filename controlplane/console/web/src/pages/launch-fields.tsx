/** The sections of the launch form. */
import type { ComponentChildren, VNode } from "preact";
import { newKey, pastedKey, type Draft } from "../data/launch-draft.ts";
import type { Offer } from "../data/launch-offer.ts";
import { offersFastLaunch, subnetOf } from "../data/launch.ts";
import { Field, Part, Tick } from "../parts/parts.tsx";
import { settingWords } from "../words/instance-settings.ts";
import { ipv6Words } from "../words/ipv6.ts";
import { launchWords as w } from "../words/launch.ts";
import { Findings } from "./plan.tsx";

export interface Props {
  readonly draft: Draft;
  readonly offer: Offer;
  readonly set: (change: Partial<Draft>) => void;
}

type TextKey = { [K in keyof Draft]: Draft[K] extends string ? K : never }[keyof Draft];
type Typed = { currentTarget: { value: string } };

/** The attributes that connect an input or a select to a value of the draft. */
export function bind({ draft, set }: Props, key: TextKey, id: string): { class: string; id: string; value: string; onInput: (e: Typed) => void } {
  return { class: "input", id, value: draft[key], onInput: (e) => set({ [key]: e.currentTarget.value }) };
}

export function General(p: Props): VNode {
  return (
    <Part title={w.what}>
      <div class="pair even">
        <Field label={w.name}>{(id) => <input {...bind(p, "name", id)} maxLength={245} />}</Field>
        <div class="pair even">
          <Field label={w.many}>{(id) => <input {...bind(p, "count", id)} type="number" min={1} max={100} />}</Field>
          <Field label={w.key}>{(id) => (
            <select {...bind(p, "key", id)}>
              <option value={newKey}>{w.newKey}</option><option value={pastedKey}>{w.pasteKey}</option><option value="">{w.noKey}</option>
              {p.offer.keys.map((k) => <option key={k} value={k}>{k}</option>)}
            </select>
          )}</Field>
        </div>
      </div>
      {p.draft.key === pastedKey && (
        <Field label={w.publicKey} help={w.publicKeyHelp}>
          {(id) => <textarea {...bind(p, "publicKey", id)} class="input editor" rows={3} required spellcheck={false} />}
        </Field>
      )}
    </Part>
  );
}

export function NetworkFields(p: Props & { children?: ComponentChildren }): VNode {
  const { draft, offer, set } = p;
  const subnet = subnetOf(draft, offer), vpc = subnet?.vpc, ipv6 = draft.ipv6 ?? subnet?.assignsIPv6 ?? false;
  return (
    <Part title={w.network}>
      <div class="pair">
        <Field label={w.subnet}>{(id) => (
          <select {...bind(p, "subnet", id)}>
            <option value="">{w.usual}</option>{offer.subnets.map((s) => <option key={s.id} value={s.id}>{s.name}, {s.zone}</option>)}
          </select>
        )}</Field>
        <Field label={w.groups}>{(id) => (
          <select class="input several" id={id} multiple onChange={(e) => set({ groups: [...e.currentTarget.selectedOptions].map((o) => o.value) })}>
            {offer.groups.filter((g) => g.vpc === vpc).map((g) => <option key={g.id} value={g.id} selected={draft.groups.includes(g.id)}>{g.name}</option>)}
          </select>
        )}</Field>
      </div>
      <Tick label={w.ownGroup} on={draft.ownGroup} set={(ownGroup) => set({ ownGroup })} />
      {draft.ownGroup && <>
        <Tick label={w.ssh} on={draft.ssh} set={(ssh) => set({ ssh })} />
        <Field label={w.ports}>{(id) => <input {...bind(p, "ports", id)} placeholder={w.portsExample} autocomplete="off" spellcheck={false} />}</Field>
      </>}
      <p class="why">{draft.ownGroup ? w.ownGroupHelp : w.defaultGroupHelp}</p>
      {subnet?.dualStack === true && draft.lan === "" && <>
        <Tick label={ipv6Words.launch.assign} on={ipv6} set={(on) => set({ ipv6: on })} />
        {ipv6 && draft.ownGroup && <p class="why">{ipv6Words.launch.help}</p>}
      </>}
      {p.children}
    </Part>
  );
}

/** A user who may not list instance profiles can still type a name. */
function ProfileField(p: Props): VNode {
  const { profiles } = p.offer;
  if (profiles instanceof Error) {
    return <Field label={w.profile} help={w.profilesHidden(profiles.message)}>{(id) => <input {...bind(p, "profile", id)} autocomplete="off" />}</Field>;
  }
  return (
    <Field label={w.profile} help={w.profileHelp}>{(id) => (
      <select {...bind(p, "profile", id)}>
        <option value="">{w.noProfile}</option>
        {profiles.map((x) => <option key={x.name} value={x.name}>{settingWords.role.inProfile(x.role, x.name)}</option>)}
      </select>
    )}</Field>
  );
}

export function FirstBoot(p: Props): VNode {
  const user = p.offer.images.find((i) => i.id === p.draft.image)?.user ?? "";
  return (
    <Part title={w.first}>
      <div class="pair">
        <Field label={w.password} help={w.passwordHelp(user)}>
          {(id) => <input {...bind(p, "password", id)} type="password" autocomplete="new-password" />}
        </Field>
        <ProfileField {...p} />
      </div>
      <Field label={w.data}>{(id) => <textarea {...bind(p, "data", id)} class="input editor" rows={8} spellcheck={false} />}</Field>
      <Findings data={p.draft.data} />
      {offersFastLaunch(p.draft, p.offer) && <Tick label={w.fast} on={p.draft.fast} set={(fast) => p.set({ fast })} />}
      {offersFastLaunch(p.draft, p.offer) && p.draft.fast && <p class="why">{w.fastHelp}</p>}
    </Part>
  );
}
