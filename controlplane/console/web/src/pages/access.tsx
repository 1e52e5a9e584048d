/** Users, roles and key pairs. Each list loads by itself, so a refusal of one does not hide the others. */
import type { VNode } from "preact";
import { ec2 } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { listIAM, pageOf, passwordRules, type Principal } from "../data/iam.ts";
import { keyPairForms } from "../forms/keypairs.ts";
import { createRole, deleteRole } from "../forms/roles.ts";
import { createUser, deleteUser } from "../forms/users.tsx";
import { Frame } from "../frame.tsx";
import { useAnswer } from "../parts/answer.ts";
import { Id, Link, When } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { words } from "../words.ts";
import { common, keyPairs, roles, users } from "../words/access.ts";
import { May } from "./may.tsx";

async function principals(kind: Principal["kind"]): Promise<Row[]> {
  return (await listIAM(`List${kind}s`, `${kind}s`)).map((p) => {
    const name = p.text(`${kind}Name`);
    return {
      id: name,
      cells: [<Link to={pageOf({ kind, name })} name={name} />, <Id of={p.text(`${kind}Id`)} />, <When at={p.time("CreateDate")} />],
      actions: [formAction(common.delete, () => (kind === "User" ? deleteUser(name) : deleteRole(name)))],
    };
  });
}

async function keyPairsIn(region: string): Promise<Row[]> {
  return (await ec2(region, "DescribeKeyPairs")).list("keySet").map((k) => {
    const name = k.text("keyName");
    return {
      id: k.text("keyPairId"),
      cells: [<span class="name" title={name}>{name}</span>, k.text("keyType"), <Id of={k.text("keyFingerprint")} />, <When at={k.time("createTime")} />],
      actions: [{ name: common.delete, sure: keyPairs.goes(name), run: () => ec2(region, "DeleteKeyPair", { KeyName: name }) }],
    };
  });
}

const columns = [[common.name], ["ID", "p3"], [common.age, "p2"]] as const;
const keyColumns = [[common.name], ["Type", "p2"], ["Fingerprint", "p3"], [common.age, "p2"]] as const;

export function Access(): VNode {
  const [rules = ""] = useAnswer(passwordRules);
  return (
    <Frame heading title={words.places.access} command="aws iam list-users">
      <List global title={users.title} none={users.none} columns={columns} create={[createUser(rules)]} load={() => principals("User")} />
      <List global title={roles.title} none={roles.none} columns={columns} create={[createRole()]} load={() => principals("Role")} />
      <List title={words.keys.title} none={keyPairs.none} columns={keyColumns} create={keyPairForms} load={keyPairsIn} />
      {cloud.session?.operator === true && <May />}
    </Frame>
  );
}
