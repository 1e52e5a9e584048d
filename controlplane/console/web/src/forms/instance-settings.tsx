/** The forms that change an instance's size, user data and IAM role. */
import type { VNode } from "preact";
import type { Instance } from "../data/cloud.ts";
import { toBase64 } from "../data/encoding.ts";
import { describeInstance, listProfiles, modifyStopped, setProfile, userDataOf } from "../data/instance-settings.ts";
import { startResize } from "../data/jobs.ts";
import { hasCustomTypes, listSizes, memoryText, sizeFor, sizeLabel, suitable, type Size } from "../data/sizes.ts";
import { Findings } from "../pages/plan.tsx";
import type { Form, Values } from "../parts/form.ts";
import { pageWords } from "../words/pages.ts";
import { settingWords as w, sizeWords } from "../words/instance-settings.ts";
import { showProgress } from "./snapshots.tsx";

/** The title of a form whose change restarts a running instance. */
const titleOf = (i: Instance, action: string): Pick<Form, "action" | "danger"> =>
  (i.state === "running" ? { action: w.restart.action(action), danger: true } : { action });

/** Says what stopping and starting does to a running instance. `size` is its type, if that is still offered. `isJob` means that the server restarts it. */
function RestartWarning({ i, size, isJob = false }: { i: Instance; size: Size | undefined; isJob?: boolean }): VNode | null {
  if (i.state !== "running") return null;
  const group = i.tags["aws:autoscaling:groupName"];
  const sentences = [
    w.restart.warning(i.name || i.id),
    !isJob && w.restart.keepOpen,
    i.publicAddress !== "" && w.restart.address(i.publicAddress),
    size?.store !== false && w.restart.store,
    group !== undefined && w.restart.group(group),
  ];
  return <p>{sentences.filter((s) => s !== false).join(" ")}</p>;
}

export async function sizeForm(i: Instance): Promise<Form> {
  const [all, described, customTypes] = await Promise.all([listSizes(i.region), describeInstance(i), hasCustomTypes(i.region)]);
  const needs = { arch: described.text("architecture"), uefi: described.text("currentInstanceBootMode") === "uefi" };
  const sizes = suitable(all, needs), current = all.find((s) => s.name === i.type);
  const byNumbers = (v: Values): boolean => v.text("type") === "";
  const chosen = (v: Values): Size | Error =>
    sizes.find((s) => s.name === v.text("type")) ?? sizeFor({ type: i.type, vcpus: v.text("vcpus"), memory: v.text("memory") }, sizes, needs, customTypes);
  const choices = [{ value: "", label: w.size.byNumbers }, ...sizes.map((s) => ({ value: s.name, label: sizeLabel(s) }))];
  return {
    ...titleOf(i, w.size.action),
    text: (v: Values) => {
      const size = chosen(v);
      return <><RestartWarning i={i} size={current} isJob /><p>{w.size.becomes(i.type, size instanceof Error ? i.type : size.name)}</p></>;
    },
    fields: [
      { kind: "select", name: "type", label: pageWords.details.type, choices },
      { kind: "number", name: "vcpus", label: sizeWords.vcpus, min: 1, initial: current?.vcpus ?? 2, when: byNumbers },
      { kind: "text", name: "memory", label: sizeWords.memory, help: sizeWords.memoryHelp, initial: memoryText(current?.memory ?? 1024), when: byNumbers },
    ],
    run: async (v, work) => {
      const size = chosen(v);
      if (size instanceof Error) throw size;
      if (size.name === i.type) throw new Error(w.size.unchanged);
      if (i.state === "running" && await startResize(i.region, i.id, size.name)) return showProgress(i);
      await listSizes(i.region, { InstanceType: [size.name] }); // refuses an invalid size before the instance stops
      await modifyStopped(i, work, { "InstanceType.Value": size.name }, { "InstanceType.Value": i.type });
    },
  };
}

export async function userDataForm(i: Instance): Promise<Form> {
  const [was, sizes] = await Promise.all([userDataOf(i), listSizes(i.region, { InstanceType: [i.type] }).catch(() => [])]);
  return {
    ...titleOf(i, w.userData.action),
    text: (v: Values) => (
      <><RestartWarning i={i} size={sizes[0]} />{was.text === null && <p>{w.userData.replacesBinary}</p>}<Findings data={v.raw("data")} /></>
    ),
    fields: [{ kind: "lines", name: "data", label: w.userData.label, help: w.userData.once, optional: true, initial: was.text ?? "" }],
    run: async (v, work) => {
      const encoded = toBase64(v.raw("data"));
      if (encoded === was.encoded) throw new Error(w.userData.unchanged);
      if ((await userDataOf(i)).encoded !== was.encoded) throw new Error(w.userData.overtaken);
      await modifyStopped(i, work, { "UserData.Value": encoded }, { "UserData.Value": was.encoded });
    },
  };
}

/** `current` is the name of the instance's profile. The profiles are listed first, so a refused listing cannot remove the role. */
export async function roleForm(i: Instance, current: string): Promise<Form> {
  const profiles = (await listProfiles(i.region)).map((p) => ({ value: p.name, label: w.role.inProfile(p.role, p.name) }));
  const choices = [{ value: "", label: w.none }, ...profiles];
  return {
    action: w.role.action,
    text: w.role.text,
    fields: [{ kind: "select", name: "profile", label: w.role.label, help: w.role.help, initial: current, choices }],
    run: async (v) => v.changed("profile") && setProfile(i, v.text("profile")),
  };
}
