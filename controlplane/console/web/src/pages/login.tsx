/** The page that `mica login` opens. The user approves a second session, whose code goes back to the command. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { json } from "../data/api.ts";
import type { Session } from "../data/types.gen.ts";
import { Sheets } from "../parts/mark.tsx";
import { ErrorMessage, useSubmit } from "../parts/parts.tsx";
import { dateTime } from "../words.ts";
import { loginWords as w } from "../words/sign-on.ts";
import { SignIn } from "./signin.tsx";

function Approve({ session, signOut }: { session: Session; signOut: () => void }): VNode {
  const link = new URLSearchParams(location.search), port = link.get("port") ?? "";
  const [code, setCode] = useState("");
  const [busy, error, approve] = useSubmit(async () => {
    const approved = await json<{ code: string }>("approve-login", "POST", { Challenge: link.get("challenge") ?? "" });
    if (!/^\d{1,5}$/.test(port)) return setCode(approved.code);
    location.replace(`http://127.0.0.1:${port}/?${new URLSearchParams({ code: approved.code, state: link.get("state") ?? "" })}`);
  });

  if (code !== "") return <div class="stack" role="status"><p>{w.enter}</p><h2><code>{code}</code></h2><p>{w.keep}</p></div>;
  return (
    <form class="stack" onSubmit={approve}>
      <h2>{w.title}</h2>
      <p>{w.grants(dateTime(new Date(session.ends)))}</p>
      <dl class="facts">
        <dt>{w.account}</dt><dd><bdi>{session.account_name ?? session.account}</bdi></dd>
        <dt>{w.user}</dt><dd><bdi>{session.person ?? session.user}</bdi></dd>
      </dl>
      <p>{w.warning}</p>
      <ErrorMessage of={error} />
      <button class="btn main" disabled={busy}>{w.approve}</button>
      <button type="button" class="btn" onClick={signOut}>{w.other}</button>
    </form>
  );
}

export function Login(): VNode | null {
  const [session, setSession] = useState<Session | null>();
  useEffect(() => {
    document.title = `${w.title} · Mica`;
    json<Session>("session").then(setSession, () => setSession(null));
  }, []);
  const signOut = (): void => void json("session", "DELETE").finally(() => setSession(null));

  if (session === undefined) return null;
  if (session === null) return <SignIn then={setSession} error={null} />;
  return <div class="door"><main><h1 class="row"><Sheets />Mica</h1><Approve session={session} signOut={signOut} /></main></div>;
}
