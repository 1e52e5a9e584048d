/** The launch form's fields for a LAN. They appear only if the account has one. */
import type { VNode } from "preact";
import { createLANSubnet } from "../data/lans.ts";
import { lanOrderOf, subnetOf } from "../data/launch.ts";
import { Field, ErrorMessage, Tick, useWork } from "../parts/parts.tsx";
import { lanWords } from "../words/lans.ts";
import type { Props } from "./launch-fields.tsx";

const w = lanWords.launch;

/** `reload` loads the offer again, after a subnet was created. */
export function LANFields({ draft, offer, set, reload }: Props & { reload: () => Promise<void> }): VNode | null {
  const [busy, error, run] = useWork();
  if (offer.lans.length === 0) return null;
  const primary = subnetOf(draft, offer), lan = lanOrderOf(draft, offer, primary);
  const create = (): void => run(async () => {
    if (lan !== null && primary !== undefined) await createLANSubnet(offer.region, lan, primary.vpc, draft.subnet === "" ? "" : primary.zone);
    await reload();
  });
  return (
    <>
      <Field label={w.lan}>{(id) => (
        <select class="input" id={id} value={lan?.arn ?? ""} onInput={(e) => set({ lan: e.currentTarget.value })}>
          <option value="">{w.noLAN}</option>{offer.lans.map((l) => <option key={l.arn} value={l.arn}>{l.name}</option>)}
        </select>
      )}</Field>
      {lan !== null && <>
        <Tick label={w.only} on={draft.lanOnly} set={(lanOnly) => set({ lanOnly })} />
        <p class="why">{lan.only ? w.onlyHelp : w.second}</p>
        {lan.subnet === "" && <div><button type="button" class="btn" disabled={busy || primary === undefined} onClick={create}>{w.createSubnet}</button></div>}
        <ErrorMessage of={error} />
      </>}
    </>
  );
}
