/** An instance's details. Its name and tags are changed in place. */
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { ec2, type Node } from "../data/api.ts";
import { cloud, useCloud, type Instance } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { hostLink } from "../data/hosts.ts";
import { networkNamesOf } from "../data/network-names.ts";
import { noteKeys } from "../data/notes.ts";
import { stackName, stackPage } from "../data/stack-values.ts";
import { Link } from "../parts/cells.tsx";
import { confirm } from "../parts/form.ts";
import { Panel } from "../parts/layout.tsx";
import { Copy, ErrorMessage, useSubmit, useWork } from "../parts/parts.tsx";
import { dateTime, moment } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { instancePageWords } from "../words/instance-page.ts";
import { AutoStopSetting } from "./auto-stop.tsx";
import { HardwareSetting, RoleSetting, SizeSetting, UserDataSetting } from "./details-settings.tsx";
import { DeviceSetting } from "./devices.tsx";

const w = pageWords.details;
const f = instancePageWords.facts;

interface Props {
  readonly i: Instance;
  readonly label: string;
  readonly read: (i: Instance) => string;
  /** Null if it cannot be changed now. */
  readonly write: ((value: string) => Promise<unknown>) | null;
  readonly children?: ComponentChildren;
}

function Setting({ i, label, read, write, children }: Props): VNode {
  const [edit, setEdit] = useState<{ was: string; typed: string } | null>(null);
  const [busy, error, run] = useWork();
  if (edit === null) {
    const begin = (): void => setEdit({ was: read(i), typed: read(i) });
    return <><dt>{label}</dt><dd class="setting">{read(i)}{write !== null && <button class="btn plain small" aria-label={`${w.change}: ${label}`} onClick={begin}>{w.change}</button>}{children}</dd></>;
  }
  const save = (e: SubmitEvent): void => {
    e.preventDefault();
    run(async () => {
      await cloud.some([i.id]);
      const now = read(cloud.instances.get(i.id) ?? i);
      if (now !== edit.was) {
        setEdit({ ...edit, was: now });
        throw new Error(w.overtaken(now));
      }
      if (edit.typed !== now) await write?.(edit.typed);
      setEdit(null);
    });
  };
  const field = { class: "input", "aria-label": label, value: edit.typed, ref: focus, onInput: (e: { currentTarget: { value: string } }) => setEdit({ ...edit, typed: e.currentTarget.value }) };
  return (
    <>
      <dt>{label}</dt>
      <dd>
        <form class="setting" onSubmit={save}>
          <input {...field} />
          <button class="btn small" disabled={busy || write === null}>{w.save}</button>
          <button type="button" class="btn plain small" onClick={() => setEdit(null)}>{w.cancel}</button>
        </form>
        <ErrorMessage of={error} />
      </dd>
    </>
  );
}

const focus = (field: HTMLElement | null): void => field?.focus();

const setTag = (i: Instance, key: string) => (value: string) =>
  ec2(i.region, "CreateTags", { ResourceId: [i.id], "Tag.1.Key": key, "Tag.1.Value": value });

const Row = ({ name, children }: { name: string; children: ComponentChildren }): VNode => <><dt>{name}</dt><dd class="setting">{children}</dd></>;

/** A link to a resource by its name, followed by its ID. */
function NamedLink({ to, id, name = "" }: { to: string; id: string; name: string | undefined }): VNode {
  return name === "" ? <a class="id" href={to}>{id}</a> : <><a class="name" href={to}>{name}</a><span class="id">{id}</span></>;
}

function ImageName({ id, image }: { id: string; image: Node | null | undefined }): VNode {
  if (image === undefined) return <a class="id" href={`/images?find=${id}`}>{id}</a>;
  if (image === null) return <><span class="id">{id}</span><span class="quiet">{f.imageGone}</span></>;

  const page = "mica:snapshot-of" in image.tags() ? `/instances/${image.tags()["mica:snapshot-of"]}/snapshots` : `/images?find=${id}`;
  return <><a href={page}>{image.text("name") || id}</a><span class="id">{id}</span></>;
}

/** `image` is undefined while it is unknown, and null if it does not exist. */
export function Details({ i, image }: { i: Instance; image: Node | null | undefined }): VNode {
  const c = useCloud();
  const host = c.hostsByID.get(c.hostOf.get(i.id) ?? "");
  const stack = i.tags["aws:cloudformation:stack-id"];
  const group = i.tags["aws:autoscaling:groupName"];
  const [names] = useLoaded(() => networkNamesOf(i), [i.subnet, i.groups.join(), c.rest], { keep: true });
  const link = (to: string, id: string): VNode => <NamedLink to={to} id={id} name={names?.get(id)} />;
  return (
    <Panel title={pageWords.instance.facts}>
      <dl class="facts details">
        <Setting i={i} label={w.name} read={(x) => x.name} write={setTag(i, "Name")} />
        <SizeSetting i={i} />
        {host !== undefined && <Row name={w.host}><Link to={hostLink(host.ID)} name={host.Name} /></Row>}
        <Row name={f.image}><ImageName id={i.image} image={image} /></Row>
        <Row name={f.id}><span class="id">{i.id}</span><Copy text={() => i.id} /></Row>
        <Row name={f.zone}>{i.zone}</Row>
        {i.vpc !== "" && <Row name={f.vpc}>{link(`/network/vpcs?find=${i.vpc}`, i.vpc)}</Row>}
        {i.subnet !== "" && <Row name={f.subnet}>{link(`/network/subnets?find=${i.subnet}`, i.subnet)}</Row>}
        {i.groups.length > 0 && <Row name={f.groups}>{i.groups.map((id) => <span key={id} class="setting">{link(`/network/${id}`, id)}</span>)}</Row>}
        {stack !== undefined && <Row name={f.stack}><Link to={stackPage(stack)} name={stackName(stack)} /></Row>}
        {group !== undefined && <Row name={f.group}><Link to={`/scaling/${i.region}/${encodeURIComponent(group)}`} name={group} /></Row>}
        <Row name={f.launched}><time title={moment(i.since)}>{dateTime(i.since)}</time></Row>
      </dl>
    </Panel>
  );
}

export const Settings = ({ i }: { i: Instance }): VNode => (
  <Panel title={instancePageWords.settings}>
    <dl class="facts details">
      <HardwareSetting i={i} />
      <AutoStopSetting i={i} />
      <DeviceSetting i={i} />
      <RoleSetting i={i} />
      <UserDataSetting i={i} />
    </dl>
  </Panel>
);

export function Tags({ i }: { i: Instance }): VNode {
  const [typed, setTyped] = useState("");
  const [busy, error, add] = useSubmit(() => {
    const [key = "", ...value] = typed.split("=");
    return setTag(i, key)(value.join("=")).then(() => setTyped(""));
  });
  const remove = (key: string): void => confirm({
    action: w.removeTag,
    text: w.tagGoes(key),
    run: () => ec2(i.region, "DeleteTags", { ResourceId: [i.id], "Tag.1.Key": key }),
  });

  const shownElsewhere = ["Name", ...noteKeys(i.tags)];
  const keys = Object.keys(i.tags).filter((key) => !shownElsewhere.includes(key));
  return (
    <Panel title={instancePageWords.tags}>
      <dl class="facts details" hidden={keys.length === 0}>
        {keys.map((key) => (
          <Setting key={key} i={i} label={key} read={(x) => x.tags[key] ?? ""} write={key.startsWith("aws:") ? null : setTag(i, key)}>
            {!key.startsWith("aws:") && <button class="btn plain small" aria-label={`${w.remove}: ${key}`} onClick={() => remove(key)}>{w.remove}</button>}
          </Setting>
        ))}
      </dl>
      <form class="setting" onSubmit={add}>
        <input class="input" required aria-label={w.tag} placeholder={w.tagForm} value={typed} onInput={(e) => setTyped(e.currentTarget.value)} />
        <button class="btn" disabled={busy}>{w.add}</button>
      </form>
      <ErrorMessage of={error} />
    </Panel>
  );
}
