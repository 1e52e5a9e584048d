/** The page behind a sign-in link. Only submitting a password uses up the link, so a mail scanner can open it. */
import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { json, messageOf } from "../data/api.ts";
import { useLoaded } from "../data/hooks.ts";
import { Sheets } from "../parts/mark.tsx";
import { Field, ErrorMessage, useSubmit } from "../parts/parts.tsx";
import { classWords } from "../words/classes.ts";

const w = classWords.join;

interface Invitation {
  /** The class and the name of a student. They are empty for any other account. */
  readonly class: string;
  readonly name: string;
  readonly teaches?: string;
  readonly account: string;
  readonly account_name: string;
}

function firstPage(of: Invitation): string {
  if (of.class !== "") return "/learn";
  return of.teaches === undefined ? "/" : "/classes";
}

/** Ignores the punctuation that mail programs add to a link, and removes the error code from a refusal. */
const invitation = (password = ""): Promise<Invitation> =>
  json<Invitation>("invitation", "POST", { Code: location.hash.match(/\w+/)?.[0] ?? "", Password: password })
    .catch((e: unknown) => Promise.reject(new Error(messageOf(e).replace(/^\w+: /, ""))));

function ChoosePassword({ of }: { of: Invitation }): VNode {
  const first = useRef<HTMLInputElement>(null), second = useRef<HTMLInputElement>(null);
  const [busy, error, submit] = useSubmit(async () => {
    const password = first.current?.value ?? "";
    if (password !== second.current?.value) throw new Error(w.differ);
    await invitation(password);
    const signIn = `/?${new URLSearchParams({ account: of.account_name, user: "root" })}`;
    const login = { Account: of.account, User: "root", Password: password };
    location.replace(await json("session", "POST", login).then(() => firstPage(of), () => signIn));
  });
  const input = (ref: typeof first) => (id: string): VNode =>
    <input class="input" id={id} ref={ref} type="password" autocomplete="new-password" required />;
  return (
    <form class="stack" onSubmit={submit}>
      <h2>{w.welcome(of.class || (of.teaches ?? "Mica"))}{of.name !== "" && <>, <bdi>{of.name}</bdi></>}</h2>
      <p>{w.later}</p>
      <dl class="facts"><dt>{classWords.columns.account}</dt><dd><code>{of.account_name}</code></dd><dt>{w.user}</dt><dd><code>root</code></dd></dl>
      <Field label={w.password} help={w.passwordHelp}>{input(first)}</Field>
      <Field label={w.again}>{input(second)}</Field>
      <ErrorMessage of={error} />
      <button class="btn main" disabled={busy}>{w.go}</button>
    </form>
  );
}

export function Join(): VNode {
  const [invited, error] = useLoaded(() => invitation(), []);
  useEffect(() => addEventListener("hashchange", () => location.reload()), []); // a new link was pasted into this tab
  return (
    <div class="door">
      <main>
        <h1 class="row"><Sheets />Mica</h1>
        {error !== null && <><ErrorMessage of={error} /><button class="btn" onClick={() => location.assign("/")}>{w.signIn}</button></>}
        {invited !== undefined && <ChoosePassword of={invited} />}
      </main>
    </div>
  );
}
