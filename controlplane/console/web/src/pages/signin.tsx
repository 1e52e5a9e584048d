import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Failure, json } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import { leaveFor } from "../data/issuer.ts";
import type { Session, SignOn } from "../data/types.gen.ts";
import { Later } from "../parts/later.tsx";
import { Sheets } from "../parts/mark.tsx";
import { Command, Field, ErrorMessage, useSubmit } from "../parts/parts.tsx";
import { words } from "../words.ts";

const w = words.signIn;

interface Props {
  readonly label: string;
  readonly then: (s: Session) => void;
}

function KeyForm({ label, then }: Props): VNode {
  const key = useRef<HTMLInputElement>(null), secret = useRef<HTMLInputElement>(null);
  const [busy, error, send] = useSubmit(async () => {
    const given = { AccessKey: key.current?.value.trim() ?? "", Secret: secret.current?.value.trim() ?? "" };
    if (given.AccessKey === "" || given.Secret === "") throw new Error(words.signIn.empty);
    then(await json<Session>("session", "POST", given).catch((e: unknown) => {
      throw e instanceof Failure && (e.status === 401 || e.status === 403) ? new Failure(words.signIn.wrong, e.code, e.status, e.request) : e;
    }));
  });
  return (
    <form class="stack" onSubmit={send}>
      <Field label={words.signIn.key}>{(id) => <input class="input" id={id} ref={key} autocomplete="username" spellcheck={false} autofocus />}</Field>
      <Field label={words.signIn.secret}>{(id) => <input class="input" id={id} ref={secret} type="password" autocomplete="current-password" />}</Field>
      <ErrorMessage of={error} />
      <button class="btn main" disabled={busy}>{label}</button>
    </form>
  );
}

const help: Readonly<Record<string, string>> = { Account: w.accountHelp, User: w.userHelp, NewPassword: w.freshHelp };

/** Sign-in with a password. The form asks for an MFA code or a new password when the server requires it. */
function PasswordForm({ label, then }: Props): VNode {
  const link = new URLSearchParams(location.search); // a sign-in link that an administrator copied
  const [given, setGiven] = useState({ Account: link.get("account") ?? "", User: link.get("user") ?? "", Password: "", Code: "", NewPassword: "" });
  const [more, ask] = useState<readonly string[]>([]);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (more.length > 0) form.current?.querySelector<HTMLInputElement>("input:invalid")?.focus(); // the field that was just added
  }, [more]);
  const field = (name: keyof typeof given, text: string, complete: "organization" | "username" | "one-time-code" | "current-password" | "new-password"): VNode => (
    <Field label={text} {...(help[name] === undefined ? {} : { help: help[name] })}>{(id) => {
      const all = { class: "input", id, autocomplete: complete, spellcheck: false, required: true, value: given[name], onInput: (e: { currentTarget: HTMLInputElement }) => setGiven({ ...given, [name]: e.currentTarget.value }) } as const;
      return complete.endsWith("password") ? <input type="password" {...all} /> : <input {...all} />;
    }}</Field>
  );
  const [busy, error, send] = useSubmit(async () => {
    try {
      then(await json<Session>("session", "POST", { ...given, Account: given.Account.trim(), User: given.User.trim(), Code: given.Code.replace(/\s/g, "") }));
    } catch (e) {
      const wanted = e instanceof Failure ? { MFARequired: "Code", PasswordChangeRequired: "NewPassword" }[e.code] : undefined;
      if (wanted === undefined || more.includes(wanted)) throw e;
      ask([...more, wanted]);
    }
  });
  return (
    <form class="stack" ref={form} onSubmit={send}>
      {field("Account", w.account, "organization")}
      {field("User", w.user, "username")}
      {field("Password", w.password, "current-password")}
      {more.includes("Code") && field("Code", w.code, "one-time-code")}
      {more.includes("NewPassword") && field("NewPassword", w.fresh, "new-password")}
      <ErrorMessage of={error} />
      <button class="btn main" disabled={busy}>{label}</button>
    </form>
  );
}

/** Sign-in through an issuer that the account trusts. The issuer checks the password, and Mica never sees it. */
function IssuerForm(): VNode {
  const account = useRef<HTMLInputElement>(null), role = useRef<HTMLInputElement>(null);
  const [busy, error, send] = useSubmit(() => leaveFor(account.current?.value.trim() ?? "", role.current?.value.trim() ?? ""));
  return (
    <form class="stack" onSubmit={send}>
      <Field label={w.account}>{(id) => <input class="input" id={id} ref={account} required autocomplete="organization" spellcheck={false} />}</Field>
      <Field label={w.role}>{(id) => <input class="input" id={id} ref={role} required spellcheck={false} />}</Field>
      <ErrorMessage of={error} />
      <button class="btn main" disabled={busy}>{w.leave}</button>
    </form>
  );
}

/** Offers all sign-in methods, and shows one at a time. */
export function Ways(p: Props): VNode {
  const [way, go] = useState<"user" | "key" | "issuer">("user");
  const [signOn] = useLoaded(() => json<SignOn>("sso"), []);
  const organization = async () => (await import("./sign-on.tsx")).Organization;
  const tab = (is: typeof way, name: string): VNode => <button role="tab" aria-selected={way === is} onClick={() => go(is)}>{name}</button>;
  return (
    <>
      {signOn?.name !== undefined && <Later load={organization} with={{ of: signOn, then: p.then }} />}
      <div class="tabs" role="tablist">{tab("user", w.user)}{tab("key", w.key)}{tab("issuer", w.issuer)}</div>
      {way === "key" ? <KeyForm {...p} /> : way === "issuer" ? <IssuerForm /> : <PasswordForm {...p} />}
    </>
  );
}

export function SignIn({ then, error }: { then: (s: Session) => void; error: unknown }): VNode {
  return (
    <div class="door">
      <main>
        <h1 class="row"><Sheets />Mica</h1>
        <ErrorMessage of={error} />
        <Ways label={words.signIn.go} then={then} />
        <p class="quiet">{words.signIn.where}</p>
        <Command text="mica console-login" />
      </main>
    </div>
  );
}
