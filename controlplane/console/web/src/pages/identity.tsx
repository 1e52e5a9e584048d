/** The page of a user or a role: its policies, and its credentials or trust policy. */
import type { VNode } from "preact";
import { attachedPolicies, callIAM, inlineNames, named, trustDocument, type Principal } from "../data/iam.ts";
import { addInlinePolicy, attachPolicy, editInlinePolicy } from "../forms/policies.tsx";
import { deleteRole, editTrust } from "../forms/roles.ts";
import { deleteUser } from "../forms/users.tsx";
import { useAnswer } from "../parts/answer.ts";
import { openForm } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Part, ErrorMessage, useWork } from "../parts/parts.tsx";
import { common, policies as w, roles, users } from "../words/access.ts";
import { AccessKeys, Devices, Password } from "./credentials.tsx";

async function attachedRows(p: Principal): Promise<Row[]> {
  return (await attachedPolicies(p)).map((a) => {
    const arn = a.text("PolicyArn"), name = a.text("PolicyName");
    return {
      id: arn,
      cells: [<span class="reason" title={arn}>{name}</span>],
      actions: [{ name: w.detach, sure: w.detached(name, p.name), run: () => callIAM(`Detach${p.kind}Policy`, { ...named(p), PolicyArn: arn }) }],
    };
  });
}

async function inlineRows(p: Principal): Promise<Row[]> {
  return (await inlineNames(p)).map((name) => ({
    id: name,
    cells: [<span class="reason">{name}</span>],
    actions: [
      formAction(common.edit, () => editInlinePolicy(p, name)),
      { name: common.delete, sure: w.goes(name), run: () => callIAM(`Delete${p.kind}Policy`, { ...named(p), PolicyName: name }) },
    ],
  }));
}

function Trust({ role }: { role: string }): VNode {
  const [document, failure] = useAnswer(() => trustDocument(role));
  const [busy, error, run] = useWork();
  const edit = <button class="btn small" disabled={busy} onClick={() => run(async () => openForm(await editTrust(role)))}>{roles.editTrust}…</button>;
  return (
    <Part title={roles.trust} more={<span class="push row">{edit}</span>}>
      <ErrorMessage of={error ?? failure} />
      {document !== undefined && <pre class="out" tabIndex={0}>{document}</pre>}
    </Part>
  );
}

function Identity(p: Principal): VNode {
  const { name } = p, isUser = p.kind === "User", texts = isUser ? users : roles;
  const [busy, error, run] = useWork();
  const remove = (): void => run(async () => openForm(await (isUser ? deleteUser(name) : deleteRole(name))));
  return (
    <>
      <Head title={name}>
        <span class="quiet">{texts.kind}</span>
        <button class="btn push" disabled={busy} onClick={remove}>{texts.delete}…</button>
      </Head>
      <ErrorMessage of={error} />
      <List global title={w.managed} none={w.noManaged} columns={[[common.name, "tall"]]} create={[attachPolicy(p)]} load={() => attachedRows(p)} />
      <List global title={w.inline} none={w.noInline} columns={[[common.name, "tall"]]} create={[addInlinePolicy(p)]} load={() => inlineRows(p)} />
      {isUser ? <><Password user={name} /><Devices user={name} /><AccessKeys user={name} /></> : <Trust role={name} />}
    </>
  );
}

export const UserPage = ({ name }: { name: string }): VNode => <Identity kind="User" name={name} />;
export const RolePage = ({ name }: { name: string }): VNode => <Identity kind="Role" name={name} />;
