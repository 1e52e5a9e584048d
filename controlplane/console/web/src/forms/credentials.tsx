/** Forms for passwords and access keys. */
import type { VNode } from "preact";
import { cloud } from "../data/cloud.ts";
import { callIAM } from "../data/iam.ts";
import { sh } from "../data/shell.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { Command, Copy } from "../parts/parts.tsx";
import { accessKeys, passwords as w } from "../words/access.ts";

/** Says how a user signs in with a password. */
export function SignInDetails({ user }: { user: string }): VNode {
  const account = cloud.session?.account ?? "";
  return (
    <div class="stack">
      <p>{w.signIn}</p>
      <dl class="facts"><dt>{w.address}</dt><dd>{location.origin}</dd><dt>{w.account}</dt><dd>{account}</dd><dt>{w.user}</dt><dd>{user}</dd></dl>
      <div><Copy text={() => `${location.origin}/?${new URLSearchParams({ account, user })}`}>{w.copyLink}</Copy></div>
      {/^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname) && <p class="quiet">{w.localAddress}</p>}
    </div>
  );
}

const newPasswordFields = (rules: string): FormField[] => [
  { kind: "new-password", name: "password", label: w.fresh, help: rules },
  { kind: "new-password", name: "again", label: w.again },
];

function newPassword(v: Values): string {
  if (v.raw("password") !== v.raw("again")) throw new Error(w.differ);
  return v.raw("password");
}

/** Sets a password without the current one: that of another user, or root's own. `rules` describes the password policy. */
export function setPassword(user: string, exists: boolean, rules: string): Form {
  const reset: FormField = { kind: "check", name: "reset", label: w.mustChange, initial: true, when: () => user !== cloud.session?.user };
  return {
    action: w.set, text: exists ? w.replaces : "", fields: [...newPasswordFields(rules), reset],
    run: async (v, work) => {
      const params = { UserName: user, Password: newPassword(v), PasswordResetRequired: v.checked("reset") };
      await callIAM(exists ? "UpdateLoginProfile" : "CreateLoginProfile", params);
      work.show(<><p>{w.saved}</p><SignInDetails user={user} /></>);
    },
  };
}

export const removePassword = (user: string): Form => ({
  action: w.remove, danger: true, text: w.goes(user), run: () => callIAM("DeleteLoginProfile", { UserName: user }),
});

/** Changes the password of the IAM user who is signed in. */
export const changePassword = (rules: string): Form => ({
  action: w.change,
  fields: [{ kind: "password", name: "current", label: w.current }, ...newPasswordFields(rules)],
  run: async (v, work) => {
    await callIAM("ChangePassword", { OldPassword: v.raw("current"), NewPassword: newPassword(v) });
    work.show(<p>{w.changed}</p>);
  },
});

export const createAccessKey = (user: string): Form => ({
  action: accessKeys.create,
  text: accessKeys.about(user),
  run: async (_, work) => {
    const key = (await callIAM("CreateAccessKey", { UserName: user })).at("AccessKey");
    const command = sh`export AWS_ACCESS_KEY_ID=${key.text("AccessKeyId")} AWS_SECRET_ACCESS_KEY=${key.text("SecretAccessKey")}`;
    work.show(<><p>{accessKeys.once}</p><Command text={command} /></>);
  },
});
