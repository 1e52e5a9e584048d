/** Resources that cost money but are hardly used. The operator sees those of all accounts. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { allAdvice, ownAdvice, type Hint } from "../data/advice.ts";
import { cloud, useCloud } from "../data/cloud.ts";
import { Link } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, type Row } from "../parts/list.tsx";
import { adviceWords as w } from "../words/advice.ts";

/** The page on which the advice can be followed. */
function pageOf(id: string): string {
  if (id.startsWith("i-")) return `/instances/${id}`;
  if (id.startsWith("eipalloc-")) return "/network/addresses";
  return `${id.startsWith("vol-") ? "/storage" : "/storage/snapshots"}?find=${id}`;
}

function Resource({ of }: { of: Hint }): VNode {
  const name = of.tags?.["Name"] || of.resource;
  return of.account === cloud.session?.account ? <Link to={pageOf(of.resource)} name={name} /> : <span class="name" title={of.resource}>{name}</span>;
}

export function AdvicePage(): VNode {
  const c = useCloud(), operator = c.session?.operator === true, severalRegions = c.regions.length > 1, t = w.columns;
  const [total, setTotal] = useState("");
  const columns = [
    [t.resource], ...(operator ? [[t.account, "p2"] as const] : []), ...(severalRegions ? [[t.region, "p3"] as const] : []),
    [t.advice], [t.saving, "num p2"],
  ] as const;
  const load = async (region: string): Promise<Row[]> => {
    const advice = await (operator ? allAdvice() : ownAdvice(region)), items: readonly Hint[] = advice.items ?? [];
    const amount = (n: number): string => `${n.toFixed(2)} ${advice.currency}`;
    setTotal(items.length === 0 ? "" : w.total(amount(items.reduce((sum, x) => sum + x.monthly_saving, 0))));
    return items.map((x) => ({
      id: x.resource, actions: [],
      cells: [
        <><Resource of={x} /><span class="sub">{amount(x.monthly_saving)}</span></>,
        ...(operator ? [x.account_name || x.account] : []), ...(severalRegions ? [x.region] : []),
        <span class="long">{x.action}. <span class="quiet">{x.evidence}.</span></span>, amount(x.monthly_saving),
      ],
    }));
  };
  return (
    <>
      <Head />
      <p class="quiet">{w.about}</p>
      <List global title={operator ? w.all : w.own} none={w.none} columns={columns} load={load} more={<span class="quiet">{total}</span>} />
      <p class="quiet">{w.estimate}</p>
    </>
  );
}
