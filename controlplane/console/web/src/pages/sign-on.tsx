/** Single sign-on with the organization's provider. The server does all checks. This page only redirects and lists the accounts. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { json } from "../data/api.ts";
import type { Session, SignOn, SignOnChoice } from "../data/types.gen.ts";
import { ErrorMessage, useSubmit } from "../parts/parts.tsx";
import { signOnWords as w } from "../words/sign-on.ts";

interface Props {
  readonly of: SignOn;
  readonly then: (s: Session) => void;
}

function describe(c: SignOnChoice): string {
  if (c.operator === true) return w.operator;
  if (c.class !== undefined) return w.student(c.class, c.account_name);
  return c.role === undefined ? c.account_name : w.role(c.role, c.account_name);
}

/** Says why a browser that has returned from the provider has no account to enter. */
function problem(of: SignOn): string | undefined {
  if (of.failure !== undefined) return of.failure;
  if (of.person === undefined) return w.expired;
  if (of.choices === undefined) return `${w.noAccount(of.person)}${of.verified === true ? "" : ` ${w.unverified}`}`;
  return undefined;
}

export function Organization({ of, then }: Props): VNode {
  const [returned] = useState(location.hash === "#sso");
  const [failure, setFailure] = useState<unknown>(null);
  const choices = returned ? of.choices ?? [] : [];
  const here = location.pathname + location.search;

  const enter = ({ account, role, class: className }: SignOnChoice): void => {
    json<Session>("sso/enter", "POST", { account, role, class: className }).then(then, setFailure);
  };
  const [busy, error, leave] = useSubmit(async () => {
    location.assign((await json<{ at: string }>(`sso/begin?${new URLSearchParams({ return: here })}`, "POST")).at);
  });
  useEffect(() => {
    if (!returned) return;
    history.replaceState(null, "", here);
    const why = problem(of);
    if (why !== undefined) setFailure(new Error(why));
    if (choices.length === 1 && choices[0] !== undefined) enter(choices[0]);
  }, []);

  return (
    <form class="stack" onSubmit={leave}>
      <ErrorMessage of={error ?? failure} />
      {choices.length > 1
        ? <>
          <h2>{w.choose(of.person ?? "")}</h2>
          {choices.map((c) => <button type="button" class="btn" onClick={() => enter(c)}>{describe(c)}</button>)}
        </>
        : <button class="btn main" disabled={busy}>{w.leave(of.name ?? "")}</button>}
    </form>
  );
}
