/** The lists of users and roles. */
import type { VNode } from "preact";
import { cloud } from "../data/cloud.ts";
import { listIAM, pageOf, passwordRules, type Principal } from "../data/iam.ts";
import { createRole, deleteRole } from "../forms/roles.ts";
import { createUser, deleteUser } from "../forms/users.tsx";
import { useAnswer } from "../parts/answer.ts";
import { Id, Link, When } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { common, roles, users } from "../words/access.ts";
import { May } from "./may.tsx";

async function principals(kind: Principal["kind"]): Promise<Row[]> {
  return (await listIAM(`List${kind}s`, `${kind}s`)).map((p) => {
    const name = p.text(`${kind}Name`);
    return {
      id: name,
      cells: [<Link to={pageOf({ kind, name })} name={name} />, <Id of={p.text(`${kind}Id`)} />, <When age at={p.time("CreateDate")} />],
      actions: [formAction(common.delete, () => (kind === "User" ? deleteUser(name) : deleteRole(name)))],
    };
  });
}

const columns = [[common.name], ["ID", "p3"], [common.age, "p2"]] as const;

export function Users(): VNode {
  const [rules = ""] = useAnswer(passwordRules);
  return (
    <>
      <List main global title={users.title} none={users.none} columns={columns} create={[createUser(rules)]} load={() => principals("User")} />
      {cloud.session?.operator === true && <May />}
    </>
  );
}

export const Roles = (): VNode => <List main global title={roles.title} none={roles.none} columns={columns} create={[createRole()]} load={() => principals("Role")} />;
