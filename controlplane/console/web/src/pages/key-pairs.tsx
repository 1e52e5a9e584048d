/** The list of key pairs. */
import type { VNode } from "preact";
import { ec2 } from "../data/api.ts";
import { keyPairForms } from "../forms/keypairs.ts";
import { Id, When } from "../parts/cells.tsx";
import { List, type Row } from "../parts/list.tsx";
import { pageWords } from "../words/pages.ts";
import { common, keyPairs } from "../words/access.ts";

async function keyPairsIn(region: string): Promise<Row[]> {
  return (await ec2(region, "DescribeKeyPairs")).list("keySet").map((k) => {
    const name = k.text("keyName");
    return {
      id: k.text("keyPairId"),
      cells: [<span class="name" title={name}>{name}</span>, k.text("keyType"), <Id of={k.text("keyFingerprint")} />, <When age at={k.time("createTime")} />],
      actions: [{ name: common.delete, sure: keyPairs.goes(name), run: () => ec2(region, "DeleteKeyPair", { KeyName: name }) }],
    };
  });
}

const keyColumns = [[common.name], ["Type", "p2"], ["Fingerprint", "p3"], [common.age, "p2"]] as const;

export const KeyPairs = (): VNode => <List main title={pageWords.keys.title} none={keyPairs.none} columns={keyColumns} create={keyPairForms} load={keyPairsIn} />;
