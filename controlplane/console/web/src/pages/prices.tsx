/** The operator's prices and offerings, and what accounts have bought. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import type { Commitment, Offering, Prices as PriceList } from "../data/types.gen.ts";
import { currencyForm, offeringForm, priceForm, setPrice } from "../forms/prices.ts";
import { List, formAction, type Row } from "../parts/list.tsx";
import { dateOnly } from "../words.ts";
import { priceWords } from "../words/prices.ts";

const { prices: w, offerings: o, purchases: p } = priceWords;

async function priceRows(): Promise<Row[]> {
  const { currency, prices } = await json<PriceList>("operator/prices");
  return (prices ?? []).map((x) => ({
    id: x.name, cells: [<span class="reason">{x.name}</span>, `${x.price} ${currency}`, x.unit],
    actions: [formAction(w.edit, () => priceForm(x)), ...(x.default ? [] : [{ name: w.reset, run: () => setPrice(x.name, null) }])],
  }));
}

const offeringRows = async (): Promise<Row[]> => (await json<Offering[]>("operator/offerings")).map(({ id, description }) => ({
  id, cells: [<span class="reason">{description}</span>], actions: [{ name: o.withdraw, sure: o.withdraws, run: () => json(`operator/offerings/${id}/remove`, "POST") }],
}));

const purchaseRows = async (): Promise<Row[]> => (await json<Commitment[]>("operator/commitments")).map((x) => ({
  id: x.id, cells: [x.account_name, <span class="reason">{x.offering.description}</span>, String(x.count), x.state, <time dateTime={x.end}>{dateOnly(new Date(x.end))}</time>],
  actions: x.state === "active" ? [{ name: p.end, sure: p.endsNow, run: () => json(`operator/commitments/${x.id}/end`, "POST") }] : [],
}));

export function Prices(): VNode {
  return (
    <>
      <List main global polled title={w.title} none={w.none} create={[priceForm(), currencyForm]} columns={[[w.name], [w.price, "num"], [w.per, "p2"]]} load={priceRows} />
      <p class="why">{w.about}</p>
      <List global polled title={o.title} none={o.none} create={[offeringForm]} columns={[[o.offering]]} load={offeringRows} />
      <List global polled title={p.all} none={p.none} columns={[[p.account], [o.offering], [p.count, "num p2"], [p.state], [p.ends, "p2"]]} load={purchaseRows} />
    </>
  );
}
