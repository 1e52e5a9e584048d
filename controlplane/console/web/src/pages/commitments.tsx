/** An account's Reserved Instances and Savings Plans, how well they are used, and the offerings that it can buy. */
import type { VNode } from "preact";
import { monthlyUse, offerings, purchases } from "../data/commitments.ts";
import { buyForm } from "../forms/prices.ts";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { dateOnly } from "../words.ts";
import { priceWords } from "../words/prices.ts";

const { prices: w, offerings: o, purchases: p, use: u } = priceWords;

const percent = (text: string): string => `${Math.round(Number(text))}%`;

const summaryRows = async (region: string): Promise<Row[]> => (await monthlyUse(region)).map((x) => ({
  id: x.name, cells: [x.name, percent(x.coverage), percent(x.utilization), (Math.round(Number(x.savings) * 100) / 100).toFixed(2)], actions: [],
}));

const purchaseRows = async (region: string): Promise<Row[]> => (await purchases(region)).map((x) => ({
  id: x.id, cells: [<span class="reason">{x.description}</span>, String(x.count), x.price, x.state, <time dateTime={x.end}>{dateOnly(new Date(x.end))}</time>], actions: [],
}));

const offeringRows = async (region: string): Promise<Row[]> => (await offerings(region)).map((x) => ({
  id: x.id, cells: [<span class="reason">{x.description}</span>, x.price], actions: [formAction(o.buy, () => buyForm(x))],
}));

export const Commitments = (): VNode => (
  <>
    <Head />
    <List global title={u.title} none={p.none} columns={[[o.kind], [u.coverage, "num"], [u.utilization, "num"], [u.savings, "num p2"]]} load={summaryRows} />
    <List polled title={p.title} none={p.none} columns={[[o.offering], [p.count, "num"], [w.price, "p2"], [p.state], [p.ends, "p2"]]} load={purchaseRows} />
    <List title={o.title} none={o.none} columns={[[o.offering], [w.price, "p2"]]} load={offeringRows} />
  </>
);
