/** The cost report. The address keeps its period, its grouping, and the operator's choice of a class or an account. */
import { Coins, TrendingUp } from "lucide";
import type { VNode } from "preact";
import { useCloud } from "../data/cloud.ts";
import {
  activeTags, exportReport, lastDay, loadReport, monthStart, scopesOf, totalOf, transferTypes, type Query, type Report, type Row,
} from "../data/costs.ts";
import { save } from "../data/key.ts";
import { money } from "../data/money.ts";
import { allocationTags } from "../forms/costs.ts";
import { useAnswer } from "../parts/answer.ts";
import { FormButton } from "../parts/form-button.tsx";
import { Head } from "../parts/head.tsx";
import { Tile } from "../parts/layout.tsx";
import { Field, Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { setQuery, useRoute } from "../parts/route.ts";
import { Share } from "../parts/share.tsx";
import { useSorted } from "../parts/sorted.tsx";
import { dateOnly } from "../words.ts";
import { costWords as w, transferWords } from "../words/costs.ts";
import { CostChart } from "./costs-chart.tsx";

/** The first month of each period and the month after it, counted from the current month. */
const months = new Map<string, readonly [number, number]>([["previous", [-1, 0]], ["quarter", [-2, 1]], ["year", [-11, 1]]]);

function queryOf(address: URLSearchParams, operator: boolean): Query {
  const [first, after] = months.get(address.get("period") ?? "") ?? [0, 1];
  return {
    start: monthStart(first), end: monthStart(after), step: after - first > 3 ? "month" : "day",
    by: address.get("by") ?? (operator ? "account" : "service"), account: address.get("account") ?? "", class: address.get("class") ?? "",
  };
}

const groupName = (by: string): string => new Map<string, string>(Object.entries(w.groups)).get(by) ?? w.tag(by.slice(4));

/** A menu whose value is kept in the address under `name`. */
const Menu = ({ label, name, value, options }: { label: string; name: string; value: string; options: readonly (readonly string[])[] }): VNode => (
  <Field label={label}>{(id) => (
    <select id={id} class="input" onChange={(e) => setQuery(name, e.currentTarget.value)}>
      {options.map(([v, text]) => <option key={v} value={v} selected={v === value}>{text}</option>)}
    </select>
  )}</Field>
);

function Scope({ query }: { query: Query }): VNode {
  const [scopes] = useAnswer(() => scopesOf(query));
  const menu = (key: "class" | "account"): VNode =>
    <Menu label={w.groups[key]} name={key} value={query[key]} options={[["", w.all], ...(scopes?.[key] ?? []).map((name) => [name, name])]} />;
  return <>{menu("class")}{menu("account")}</>;
}

/** Returns one row for each group, the most expensive first. */
function totalsOf(report: Report): Row[] {
  const totals = new Map<string, Row>();
  for (const r of report.rows) {
    const before = totals.get(r.group);
    totals.set(r.group, { ...r, cost: r.cost + (before?.cost ?? 0), quantity: r.quantity + (before?.quantity ?? 0) });
  }
  return [...totals.values()].sort((a, b) => b.cost - a.cost);
}

function Breakdown({ query, groups, currency }: { query: Query; groups: readonly Row[]; currency: string }): VNode {
  const total = totalOf(groups), quantities = query.by === "usage-type";
  const [[group, quantity, ...amounts], sorted] = useSorted("breakdown", groups, [
    [groupName(query.by), (g) => g.group], [w.quantity, (g) => g.quantity, "num p2"], [w.cost, (g) => g.cost, "num"], [w.share, (g) => g.cost, "p2"],
  ]);
  return (
    <table class="table breakdown">
      <thead><tr>{group}{quantities && quantity}{amounts}</tr></thead>
      <tbody>{sorted.map((g) => (
        <tr key={g.group}>
          <td class="tall reason">{g.group || w.unset}</td>{quantities && <td class="num p2">{money(g.quantity, g.unit)}</td>}
          <td class="num">{money(g.cost, currency)}</td><td class="p2"><Share of={total > 0 ? g.cost / total : 0} /></td>
        </tr>
      ))}</tbody>
    </table>
  );
}

function TransferTable({ report }: { report: Report }): VNode {
  const totals = totalsOf(report), t = transferWords;
  return (
    <table class="table">
      <thead><tr><th>{t.traffic}</th><th class="num">{w.quantity}</th><th class="num">{w.cost}</th><th class="num">{t.atAWS}</th></tr></thead>
      <tbody>{transferTypes.map(([type, price]) => {
        const { quantity = 0, cost = 0 } = totals.find((r) => r.group === type) ?? {};
        return (
          <tr key={type}>
            <td class="tall reason">{t.types[type]}</td><td class="num long">{money(quantity, "GB")}</td>
            <td class="num long">{money(cost, report.currency)}</td><td class="num long">{money(quantity * price, "USD")}</td>
          </tr>
        );
      })}</tbody>
    </table>
  );
}

function Transfer({ query }: { query: Query }): VNode {
  const [report, failure] = useAnswer(() => loadReport({ ...query, by: "usage-type" }));
  return (
    <Part title={transferWords.title}>
      {report === undefined ? <ErrorMessage of={failure} /> : <TransferTable report={report} />}
      <p class="quiet">{transferWords.about(transferTypes.map(([type, price]) => `${transferWords.types[type]}: ${price}`))}</p>
    </Part>
  );
}

function Results({ query }: { query: Query }): VNode {
  const [report, failure] = useAnswer(() => loadReport(query));
  const [busy, error, run] = useWork();
  if (report === undefined) return <ErrorMessage of={failure} />;
  if (report.rows.length === 0) return <p class="quiet">{w.none}</p>;
  const { currency, forecast } = report, groups = totalsOf(report), total = totalOf(groups);
  const lastNoon = new Date(`${lastDay(query)}T12:00`); // local, so that it names the same day in every time zone
  const download = (): void => run(async () => save(`usage-${query.start}-${lastDay(query)}.csv`, await exportReport(report)));
  return (
    <>
      <div class="tiles">
        <Tile title={w.total} icon={Coins} value={money(total, currency)} />
        {forecast !== undefined && <Tile title={w.forecastUntil(dateOnly(lastNoon))} icon={TrendingUp} value={money(forecast, currency)} />}
      </div>
      <CostChart report={report} groups={groups.map((g) => g.group)} />
      <Part title={w.breakdown} more={<button class="btn small push" disabled={busy} onClick={download}>{w.export}</button>}>
        <ErrorMessage of={error} />
        <Breakdown query={query} groups={groups} currency={currency} />
      </Part>
      <Transfer query={query} />
    </>
  );
}

export function Costs(): VNode {
  const operator = useCloud().session?.operator === true, address = useRoute().searchParams, query = queryOf(address, operator);
  const [tags = []] = useAnswer(activeTags);
  const groups = [...Object.keys(w.groups).filter((by) => operator || by !== "class"), ...tags.map((key) => `tag:${key}`)];
  return (
    <>
      <Head />
      <div class="row wrap cost-menus">
        <Menu label={w.period} name="period" value={address.get("period") ?? "month"} options={Object.entries(w.periods)} />
        <Menu label={w.groupBy} name="by" value={query.by} options={groups.map((by) => [by, groupName(by)])} />
        {operator && <><Scope key={query.start} query={query} /><span class="push"><FormButton label={w.setTags} form={allocationTags} /></span></>}
      </div>
      <Results key={JSON.stringify(query)} query={query} />
      <p class="quiet">{w.about}</p>
    </>
  );
}
