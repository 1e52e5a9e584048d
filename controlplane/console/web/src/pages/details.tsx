/** An instance's details. Its name and tags are changed in place. */
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { ec2 } from "../data/api.ts";
import { cloud, useCloud, type Instance } from "../data/cloud.ts";
import { hostLink } from "../data/hosts.ts";
import { stackName, stackPage } from "../data/stack-values.ts";
import { migrateForm } from "../forms/migrate.tsx";
import { Link } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import { confirm } from "../parts/form.ts";
import { MigrationNotice } from "../parts/migration.tsx";
import { Part, ErrorMessage, useSubmit, useWork } from "../parts/parts.tsx";
import { moment, words } from "../words.ts";
import { migrateWords } from "../words/fleet-actions.ts";
import { settingWords } from "../words/instance-settings.ts";
import { AutoStopSetting } from "./auto-stop.tsx";
import { HardwareSetting, RoleSetting, SizeSetting, UserDataSetting } from "./details-settings.tsx";
import { DeviceSetting } from "./devices.tsx";

const w = words.details;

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
      await write?.(edit.typed);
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

export function Details({ i }: { i: Instance }): VNode {
  const c = useCloud();
  const [typed, setTyped] = useState("");
  const tag = (key: string) => (value: string) => ec2(i.region, "CreateTags", { ResourceId: [i.id], "Tag.1.Key": key, "Tag.1.Value": value });
  const untag = (key: string): void => confirm({ action: w.removeTag, text: w.tagGoes(key), run: () => ec2(i.region, "DeleteTags", { ResourceId: [i.id], "Tag.1.Key": key }) });
  const host = c.hostsByID.get(c.hostOf.get(i.id) ?? "");
  const movable = c.hosts.length > 1 && (i.state === "running" || i.state === "stopped");
  const stack = i.tags["aws:cloudformation:stack-id"];
  const [busy, error, add] = useSubmit(() => {
    const [key = "", ...value] = typed.split("=");
    return tag(key)(value.join("=")).then(() => setTyped(""));
  });
  return (
    <Part title={words.instance.facts} more={<a class="push" href={`/launch?like=${i.id}`}>{settingWords.launchLike}</a>}>
      <MigrationNotice i={i} />
      <dl class="facts details">
        <Setting i={i} label={w.name} read={(x) => x.name} write={tag("Name")} />
        <SizeSetting i={i} />
        <HardwareSetting i={i} />
        <AutoStopSetting i={i} />
        <DeviceSetting i={i} />
        <RoleSetting i={i} />
        <UserDataSetting i={i} />
        {host !== undefined && (
          <>
            <dt>{w.host}</dt>
            <dd class="setting">
              <Link to={hostLink(host.ID)} name={host.Name} />
              {movable && <FormButton label={migrateWords.action} form={() => migrateForm(i)} />}
            </dd>
          </>
        )}
        <dt>ID</dt><dd class="id">{i.id}</dd><dt>Image</dt><dd class="id">{i.image}</dd><dt>Zone</dt><dd>{i.zone}</dd><dt>VPC</dt><dd class="id">{i.vpc}</dd><dt>Subnet</dt><dd class="id">{i.subnet}</dd>
        {stack !== undefined && <><dt>Stack</dt><dd><Link to={stackPage(stack)} name={stackName(stack)} /></dd></>}
        <dt>Launch time</dt><dd><time title={moment(i.since)}>{moment(i.since)}</time></dd>
        {Object.keys(i.tags).filter((k) => k !== "Name").map((k) => (
          <Setting key={k} i={i} label={k} read={(x) => x.tags[k] ?? ""} write={k.startsWith("aws:") ? null : tag(k)}>
            {!k.startsWith("aws:") && <button class="btn plain small" aria-label={`${w.remove}: ${k}`} onClick={() => untag(k)}>{w.remove}</button>}
          </Setting>
        ))}
      </dl>
      <form class="setting" onSubmit={add}>
        <input class="input" required aria-label={w.tag} placeholder={w.tagForm} value={typed} onInput={(e) => setTyped(e.currentTarget.value)} />
        <button class="btn" disabled={busy}>{w.add}</button>
      </form>
      <ErrorMessage of={error} />
    </Part>
  );
}
