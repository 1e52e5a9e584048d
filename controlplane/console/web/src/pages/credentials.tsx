/** A user's password, MFA devices and access keys, on the user's page and on the signed-in user's Security tab. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { cloud } from "../data/cloud.ts";
import { accessKeysOf, callIAM, deviceName, devicesOf, loginProfile, passwordRules, removeDevice } from "../data/iam.ts";
import { SignInDetails, changePassword, createAccessKey, removePassword, setPassword } from "../forms/credentials.tsx";
import { addDevice } from "../forms/mfa.tsx";
import { useAnswer } from "../parts/answer.ts";
import { Id, When } from "../parts/cells.tsx";
import { openForm, type Form } from "../parts/form.ts";
import { List, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { accessKeys, common, mfa, passwords } from "../words/access.ts";

const opener = (form: Form): VNode => <button class="btn small" onClick={() => openForm(form)}>{form.action}…</button>;

/** The password of a user as an administrator sees it, or root's own password. */
export function Password({ user }: { user: string }): VNode {
  const [login, failure] = useAnswer(() => loginProfile(user));
  const [rules = ""] = useAnswer(passwordRules);
  const buttons = login !== undefined && (
    <span class="push row wrap">{opener(setPassword(user, login !== null, rules))}{login && opener(removePassword(user))}</span>
  );
  return (
    <Part title={passwords.title} more={buttons}>
      <ErrorMessage of={failure} />
      {login === null && <p class="quiet">{passwords.notSet} {user === "root" && passwords.forRoot}</p>}
      {login && <><p>{login.text("PasswordResetRequired") === "true" ? passwords.temporary : passwords.isSet}</p><SignInDetails user={user} /></>}
    </Part>
  );
}

/** An IAM user's own password. It needs no permission to read the login profile. */
function OwnPassword(): VNode {
  const [rules = ""] = useAnswer(passwordRules);
  return <Part title={passwords.title} more={<span class="push row">{opener(changePassword(rules))}</span>}><p class="quiet">{rules}</p></Part>;
}

async function deviceRows(user: string): Promise<Row[]> {
  return (await devicesOf(user)).map((d) => {
    const serial = d.text("SerialNumber"), name = deviceName(serial);
    return {
      id: serial,
      cells: [<span class="name" title={serial}>{name}</span>, <When age at={d.time("EnableDate")} />],
      actions: [{ name: common.remove, sure: mfa.goes(name, user), run: () => removeDevice(user, serial) }],
    };
  });
}

/** Only the user who is signed in can add a device here, because the secret belongs on that user's phone. */
export function Devices({ user }: { user: string }): VNode {
  const [busy, error, run] = useWork();
  const [leftOver, setLeftOver] = useState<unknown>(null);
  const add = (): void => run(async () => {
    setLeftOver(null);
    openForm(await addDevice(user, setLeftOver));
  });
  const button = user === cloud.session?.user && <span class="push row"><button class="btn small" disabled={busy} onClick={add}>{mfa.add}…</button></span>;
  return (
    <>
      <List global title={mfa.title} none={mfa.none} columns={[[common.name], [common.age]]} more={button} load={() => deviceRows(user)} />
      <ErrorMessage of={error ?? leftOver} />
    </>
  );
}

async function keyRows(user: string): Promise<Row[]> {
  return (await accessKeysOf(user)).map((k) => {
    const id = k.text("AccessKeyId"), active = k.text("Status") === "Active", key = { UserName: user, AccessKeyId: id };
    const toggle = (): Promise<unknown> => callIAM("UpdateAccessKey", { ...key, Status: active ? "Inactive" : "Active" });
    return {
      id,
      cells: [<Id of={id} />, <Condition is={active ? "running" : "stopped"}>{k.text("Status")}</Condition>, <When age at={k.time("CreateDate")} />],
      actions: [
        active ? { name: accessKeys.deactivate, sure: accessKeys.stops(id), run: toggle } : { name: accessKeys.activate, run: toggle },
        { name: common.delete, sure: accessKeys.goes(id), run: () => callIAM("DeleteAccessKey", key) },
      ],
    };
  });
}

export const AccessKeys = ({ user }: { user: string }): VNode => (
  <List
    global title={accessKeys.title} none={accessKeys.none} columns={[[accessKeys.id], [accessKeys.status], [common.age, "p2"]]}
    create={[createAccessKey(user)]} load={() => keyRows(user)}
  />
);

/** The password and MFA devices of the user who is signed in. */
export function Security({ user }: { user: string }): VNode {
  if (user.includes("/")) return <p class="quiet">{passwords.forRole}</p>;
  return <>{user === "root" ? <Password user={user} /> : <OwnPassword />}<Devices user={user} /></>;
}
