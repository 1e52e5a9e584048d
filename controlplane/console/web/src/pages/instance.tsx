/** An instance's page: its head, its notices and its tabs. */
import { Play, Server, SquareTerminal } from "lucide";
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { ec2, filtered, type Node } from "../data/api.ts";
import { condition, useCloud, type Instance } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { isoSnapshotOf } from "../data/images.ts";
import { consoleLink, fits, isSettled } from "../data/instance-actions.ts";
import { protectionForm } from "../forms/instance-protection.ts";
import { sizeForm } from "../forms/instance-settings.tsx";
import { imageForm } from "../forms/snapshots.tsx";
import { Head, useTitle } from "../parts/head.tsx";
import { Icon } from "../parts/icon.tsx";
import { Loading, Nothing, Tabs, type Tab } from "../parts/layout.tsx";
import { Condition } from "../parts/mark.tsx";
import { Menu } from "../parts/menu.tsx";
import { MigrationNotice } from "../parts/migration.tsx";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { ProblemsOf } from "../parts/problems.tsx";
import { go } from "../parts/route.ts";
import { words } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { instancePageWords as w, protectionWords } from "../words/instance-page.ts";
import { settingWords } from "../words/instance-settings.ts";
import { snapshotWords } from "../words/storage.ts";
import { Graphs } from "./graphs.tsx";
import { Hood } from "./hood.tsx";
import { act, formItem, usualItems, verbItem } from "./instance-actions.tsx";
import { Activity } from "./instance-activity.tsx";
import { GuestConsole } from "./instance-console.tsx";
import { InstanceIPv6 } from "./instance-ipv6.tsx";
import { InstanceLANs } from "./instance-lans.tsx";
import { OutsideIPv6 } from "./instance-outside.tsx";
import { Overview } from "./instance-overview.tsx";
import { Reach } from "./reach.tsx";
import { Jobs, Snapshots } from "./snapshots.tsx";
import { Volumes } from "./volumes.tsx";

function InstanceHead({ i, toConsole }: { i: Instance; toConsole: string }): VNode {
  const [busy, error, run] = useWork();
  const name = i.name || i.id;
  const { shape, label, why } = condition(i);
  const settled = isSettled(i);

  const items = [
    ...usualItems(i, run),
    settled && formItem(settingWords.size.action, run, () => sizeForm(i)),
    settled && formItem(snapshotWords.createImage, run, () => imageForm(i)),
    settled && formItem(protectionWords.open, run, () => protectionForm(i)),
    { name: settingWords.launchLike, to: `/launch?like=${i.id}` },
    verbItem("terminate", i, run, () => go("/instances")),
  ];
  const primary = fits("start", i)
    ? <button class="btn main" disabled={busy} onClick={() => run(() => act("start", [i]))}><Icon of={Play} />{words.actions.start}</button>
    : i.state !== "terminated" && <a class="btn main" href={toConsole}><Icon of={SquareTerminal} />{words.actions.console}</a>;

  return (
    <>
      <div class="head instance-head">
        <h1 class="row"><span class="cut" title={name}>{name}</span></h1>
        <span role="status"><Condition is={shape}>{label}</Condition></span>
        <span class="quiet">{i.type}</span>
        <span class="push row"><Menu label={words.actionsOf(name)} text={w.actions} items={items} />{primary}</span>
      </div>
      {why !== "" && <p class="why">{why}</p>}
      <ErrorMessage of={error} />
    </>
  );
}

function Network({ i }: { i: Instance }): VNode {
  const operator = useCloud().session?.operator === true;
  return (
    <div class="panels boxed">
      {i.outpost !== "" && <InstanceLANs i={i} />}
      {!i.lanOnly && <Reach i={i} />}
      <InstanceIPv6 i={i} />
      {operator && i.state === "running" && <OutsideIPv6 i={i} />}
    </div>
  );
}

function Content({ i, tab, image }: { i: Instance; tab: string; image: Node | null | undefined }): VNode {
  switch (tab) {
    case "console":
    case "screen":
      return <GuestConsole i={i} screen={tab === "screen"} />;
    case "metrics":
      return <Graphs i={i} />;
    case "storage":
      return <div class="boxed"><Volumes i={i} /></div>;
    case "network":
      return <Network i={i} />;
    case "snapshots":
      return <div class="boxed"><Snapshots i={i} /></div>;
    case "activity":
      return <Activity i={i} />;
    case "hood":
      return <Hood i={i} />;
    default:
      return <><ProblemsOf subject={i.id} /><Overview i={i} image={image} /></>;
  }
}

/** Returns null if the image does not exist any more. */
const imageOf = async (i: Instance): Promise<Node | null> =>
  (await ec2(i.region, "DescribeImages", filtered({ "image-id": i.image }))).list("imagesSet")[0] ?? null;

function Loaded({ i, tab }: { i: Instance; tab: string }): VNode {
  const operator = useCloud().session?.operator === true;
  const [image] = useLoaded(() => imageOf(i), [i.image]); // without it, the page shows the image's ID
  const base = `/instances/${i.id}`;
  const current = tab === "" ? base : `${base}/${tab}`;
  const toConsole = consoleLink(i, image !== undefined && image !== null && isoSnapshotOf(image) !== "");

  const tabOf = (name: keyof typeof w.tabs): Tab => [w.tabs[name], `${base}/${name}`];
  const tabs: (Tab | false)[] = [
    [w.tabs.overview, base],
    [w.tabs.console, tab === "console" || tab === "screen" ? current : toConsole],
    ...(["metrics", "storage", "network", "snapshots", "activity"] as const).map(tabOf),
    operator && tabOf("hood"),
  ];
  return (
    <>
      <InstanceHead i={i} toConsole={toConsole} />
      <MigrationNotice i={i} />
      <Jobs i={i} />
      <Tabs label={i.name || i.id} tabs={tabs} current={current} />
      <Content i={i} tab={tab} image={image} />
    </>
  );
}

export function InstancePage({ id, tab }: { id: string; tab: string }): VNode {
  const c = useCloud();
  const i = c.instances.get(id);
  useTitle(i?.name || id);
  useEffect(() => void c.some([id]).catch(() => {}), [id]); // the page need not wait for a long list, which reports failures

  if (i !== undefined) return <Loaded key={id} i={i} tab={tab} />;
  return <><Head title={id} />{c.loaded ? <Nothing icon={Server} text={pageWords.instance.missing(id)} /> : c.failure === null && <Loading />}</>;
}
