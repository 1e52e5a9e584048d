/** The rows of an instance's details that are changed in a dialog: size, IAM role and user data. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { cloud, type Instance } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { describeInstance, hardwareOf, profileIn, userDataOf } from "../data/instance-settings.ts";
import { listSizes, sizeText } from "../data/sizes.ts";
import { hardwareForm } from "../forms/cds.ts";
import { roleForm, sizeForm, userDataForm } from "../forms/instance-settings.tsx";
import { openForm, type Form } from "../parts/form.ts";
import { ErrorMessage, useWork } from "../parts/parts.tsx";
import { pageWords } from "../words/pages.ts";
import { hardwareWords } from "../words/cds.ts";
import { settingWords as w } from "../words/instance-settings.ts";

/** A button that prepares a form and opens it. It is disabled while the instance starts or stops. */
function Change({ i, label, form }: { i: Instance; label: string; form: () => Promise<Form> }): VNode | null {
  const [, error, run] = useWork();
  if (i.state === "terminated") return null;
  const settled = i.state === "running" || i.state === "stopped" || i.state === "failed";
  return <><button class="btn plain small" disabled={!settled} onClick={() => run(() => form().then(openForm))}>{label}</button><ErrorMessage of={error} /></>;
}

export function SizeSetting({ i }: { i: Instance }): VNode {
  const [sizes] = useLoaded(() => listSizes(i.region, { InstanceType: [i.type] }), [i.type]); // without it the row shows only the name
  const size = sizes?.find((s) => s.name === i.type);
  return (
    <>
      <dt>{pageWords.details.type}</dt>
      <dd class="setting">
        {i.type}{size !== undefined && <span class="quiet">{sizeText(size)}</span>}
        <Change i={i} label={w.size.open} form={() => sizeForm(i)} />
      </dd>
    </>
  );
}

export function HardwareSetting({ i }: { i: Instance }): VNode {
  const [described, failure] = useLoaded(() => hardwareOf(i), [i]);
  const now = described?.set ?? "virtio", next = i.tags["mica:hardware"] ?? now;
  const notes = [
    next !== now && hardwareWords.next(next),
    i.tags["mica:boot"] === "cdrom" && hardwareWords.bootsCD,
    i.tags["mica:watchdog"] === "reset" && hardwareWords.hasWatchdog,
  ].filter((n) => n !== false);
  return (
    <>
      <dt>{hardwareWords.label}</dt>
      <dd class="setting">
        {described !== undefined && (
          <>
            {hardwareWords[now]}{notes.length > 0 && <span class="quiet">{notes.join(", ")}</span>}
            <Change i={i} label={hardwareWords.open} form={async () => hardwareForm(i, next, described.arm64)} />
          </>
        )}
        <ErrorMessage of={failure} />
      </dd>
    </>
  );
}

export function RoleSetting({ i }: { i: Instance }): VNode {
  const [profile, failure] = useLoaded(() => describeInstance(i).then(profileIn), [i, cloud.rest]);
  return (
    <>
      <dt>{w.role.profile}</dt>
      <dd class="setting">
        {profile !== undefined && <>{profile || w.none}<Change i={i} label={w.role.open} form={() => roleForm(i, profile)} /></>}
        <ErrorMessage of={failure} />
      </dd>
    </>
  );
}

/** User data can contain secrets, so its text is hidden until the user asks for it. */
export function UserDataSetting({ i }: { i: Instance }): VNode {
  const [data, failure] = useLoaded(() => userDataOf(i), [i]);
  const [shown, show] = useState(false);
  const toggle = <button class="btn plain small" aria-expanded={shown} onClick={() => show(!shown)}>{shown ? w.userData.hide : w.userData.show}</button>;
  return (
    <>
      <dt>{w.userData.label}</dt>
      <dd class="setting">
        {data !== undefined && (data.bytes === 0 ? w.none : <>{w.userData.bytes(data.bytes)}{toggle}</>)}
        {data !== undefined && <Change i={i} label={w.userData.open} form={() => userDataForm(i)} />}
        <ErrorMessage of={failure} />
      </dd>
      {shown && data !== undefined && data.bytes > 0 && <dd class="whole"><pre class="out" tabIndex={0}>{data.text ?? w.userData.binary}</pre></dd>}
    </>
  );
}
