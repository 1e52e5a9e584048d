/** The addresses under which an instance's IPv6 addresses appear on its host's LAN. Only the operator can read them. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import type { Instance } from "../data/cloud.ts";
import type { OutsideAddress } from "../data/types.gen.ts";
import { useAnswer } from "../parts/answer.ts";
import { Part } from "../parts/parts.tsx";
import { edgeWords as w } from "../words/hosts.ts";

export function OutsideIPv6({ i }: { i: Instance }): VNode | null {
  const [addresses] = useAnswer(() => json<OutsideAddress[]>(`operator/instances/${i.id}/outside-ipv6`));
  if (!addresses?.length) return null;
  return (
    <Part title={w.outside}>
      {addresses.map((a) => <p key={a.Inside}>{a.Outside} <span class="faint">{w.standsFor(a.Inside)}</span></p>)}
      <p class="why">{w.outsideHelp}</p>
    </Part>
  );
}
