/** Alarms and dashboards. */
import type { VNode } from "preact";
import { alarmsIn, hasBand } from "../data/alarms.ts";
import { cloudwatch, pages, type Node } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { createAlarm, editAlarm } from "../forms/alarms.tsx";
import { createDashboard } from "../forms/dashboards.ts";
import { Called, Link, When } from "../parts/cells.tsx";
import { Graph, usePeriod, usePoints, type Query } from "../parts/graph.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { pageWords } from "../words/pages.ts";
import { alarms as w, dashboards } from "../words/monitoring.ts";

function alarmRow(region: string, a: Node): Row {
  const name = a.text("AlarmName"), state = a.text("StateValue"), acts = a.text("ActionsEnabled") === "true", alarm = { "AlarmNames.member": [name] };
  const [shape, label] = state === "OK" ? (["running", w.ok] as const) : state === "ALARM" ? (["failed", w.fires] as const) : (["stopped", w.noData] as const);
  return {
    id: a.text("AlarmArn"),
    cells: [<Called name={name} id="" />, <Condition is={shape}>{label}</Condition>, <When at={a.time("StateUpdatedTimestamp")} />, a.text("StateReason")],
    actions: [
      // Composite alarms and other metric math need the API.
      ...(a.text("MetricName") === "" && !hasBand(a) ? [] : [formAction(w.edit, () => editAlarm(region, a))]),
      { name: acts ? w.mute : w.unmute, run: () => cloudwatch(region, acts ? "DisableAlarmActions" : "EnableAlarmActions", alarm) },
      { name: pageWords.lists.delete, sure: w.goes(name), run: () => cloudwatch(region, "DeleteAlarms", alarm) },
    ],
  };
}

async function dashboardRows(region: string): Promise<Row[]> {
  return (await pages((more) => cloudwatch(region, "ListDashboards", more), "DashboardEntries")).map((d) => {
    const name = d.text("DashboardName");
    const remove = (): Promise<unknown> => cloudwatch(region, "DeleteDashboards", { "DashboardNames.member": [name] });
    return {
      id: name,
      cells: [<Link to={`/monitoring/${encodeURIComponent(name)}`} name={name} />, <When age at={d.time("LastModified")} />],
      actions: [{ name: pageWords.lists.delete, sure: dashboards.goes(name), run: remove }],
    };
  });
}

export const Alarms = (): VNode => (
  <List
    main title={pageWords.monitoring.alarms} none={w.none} columns={[["Name"], ["State"], ["State age", "p2"], ["Reason", "p3 tall"]]}
    create={[createAlarm()]} load={async (region) => (await alarmsIn(region)).map((a) => alarmRow(region, a))}
  />
);

export const Dashboards = (): VNode => (
  <List main global title={dashboards.title} none={dashboards.none} columns={[["Name"], ["Age", "p2"]]} create={[createDashboard]} load={dashboardRows} />
);

/** A user wrote the dashboard's body, so any member may be missing or have another type. */
type Written = Readonly<Record<string, unknown>>;
const object = (value: unknown): Written => (typeof value === "object" && value !== null ? (value as Written) : {});
const array = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const text = (value: unknown): string | undefined => (typeof value === "string" ? value : undefined);

/** Reads a widget's metrics. "." repeats the value at the same position in the previous row, and "..." repeats all omitted values. */
function linesOf(widget: Written): (Query & { label: string; visible: boolean })[] {
  let above: readonly string[] = [];
  return array(widget["metrics"]).map((row, n) => {
    const options = object(array(row).at(-1)), expression = text(options["expression"]), given = array(row).filter((x) => typeof x === "string");
    const gap = given.indexOf("...");
    const whole = gap < 0 ? given : given.toSpliced(gap, 1, ...above.slice(gap, above.length - (given.length - gap - 1)));
    const metric = expression !== undefined ? [] : (above = whole.map((x, k) => (x === "." ? (above[k] ?? "") : x)));
    return {
      id: text(options["id"]) ?? `line${n}`, metric, stat: text(options["stat"]) ?? text(widget["stat"]) ?? "Average", ...(expression === undefined ? {} : { expression }),
      label: text(options["label"]) ?? expression ?? metric.filter((_, k) => k % 2 === 1).join(" "), visible: options["visible"] !== false,
    };
  });
}

const figure = new Intl.NumberFormat("en-GB", { notation: "compact", maximumSignificantDigits: 3 });

function Metrics({ widget, region, period }: { widget: Written; region: string; period: number }): VNode {
  const lines = linesOf(widget);
  const [data, error] = usePoints(text(widget["region"]) ?? region, lines, period);
  const drawn = lines.filter((l) => l.visible).flatMap((l) => {
    const results = data.filter((r) => r.id === l.id);
    return results.length > 1 ? results : results.map((r) => ({ ...r, label: l.label }));
  });
  return <div><Graph title={text(widget["title"]) ?? ""} period={period} lines={drawn} shown={figure.format} /><ErrorMessage of={error} /></div>;
}

export function Dashboard({ name }: { name: string }): VNode {
  const c = useCloud(), region = c.firstRegion;
  const load = async (): Promise<unknown> => JSON.parse((await cloudwatch(region, "GetDashboard", { DashboardName: name })).text("DashboardBody"));
  const [body, error] = useLoaded(load, [c.rest], { keep: true }), widgets = array(object(body)["widgets"]).map(object);
  const [period, choice] = usePeriod();
  return (
    <>
      <Head title={name}>{choice}</Head>
      <ErrorMessage of={error} />
      <div class="graphs dashboard"><div class="figures">{widgets.map((x) => {
        const widget = object(x["properties"]);
        if (x["type"] === "text") return <p class="note">{text(widget["markdown"])}</p>;
        return array(widget["metrics"]).length > 0 ? <Metrics widget={widget} region={region} period={period} /> : <p class="faint">{dashboards.notShown(text(x["type"]) ?? "")}</p>;
      })}</div></div>
    </>
  );
}
