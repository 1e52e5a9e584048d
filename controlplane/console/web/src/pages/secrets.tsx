/** The list of secrets, and a secret's page. A value is only fetched when the user asks for it. */
import type { VNode } from "preact";
import { ignoring } from "../data/api.ts";
import { ask, change, listSecrets, pageOf, secrets, type Secret, type Version } from "../data/secrets.ts";
import { createSecret, deleteSecret, editPolicy, editSecret, putValue, showValue } from "../forms/secrets.tsx";
import { setTagForm } from "../forms/tags.ts";
import { useResource } from "../parts/answer.ts";
import { Called, Link, When } from "../parts/cells.tsx";
import { Head } from "../parts/head.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { PageActions } from "../parts/page-actions.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { pageWords } from "../words/pages.ts";
import { secretWords as w } from "../words/secrets.ts";
import { tagWords } from "../words/tags.ts";

const active = (s: Secret): boolean => s.DeletedDate === undefined;
const stateOf = (s: Secret): string => (active(s) ? w.active : w.scheduled);
const conditionOf = (s: Secret): VNode => <Condition is={active(s) ? "running" : "stopped"}>{stateOf(s)}</Condition>;

const secretRow = (s: Secret): Row => ({
  id: s.ARN,
  cells: [
    <Link to={pageOf(s)} name={s.Name} />,
    conditionOf(s), s.Description ?? "", <When at={new Date(s.LastChangedDate * 1000)} />,
  ],
  actions: [
    active(s) ? formAction(w.show, () => showValue(s)) : { name: w.restore, run: () => change(s, "RestoreSecret") },
    formAction(pageWords.lists.delete, () => deleteSecret(s)),
  ],
});

async function versionRows(s: Secret): Promise<Row[]> {
  const { Versions } = await ask<{ Versions: Version[] }>(s, "ListSecretVersionIds", { IncludeDeprecated: true }); // one page holds all
  const current = Versions.find((v) => v.VersionStages?.includes("AWSCURRENT"))?.VersionId;
  return Versions.reverse().map(({ VersionId: id, VersionStages = [], CreatedDate }) => {
    const run = (): Promise<void> => change(s, "UpdateSecretVersionStage", { VersionStage: "AWSCURRENT", MoveToVersionId: id, RemoveFromVersionId: current });
    const actions = [formAction(w.show, () => showValue(s, id)), ...(id === current ? [] : [{ name: w.makeCurrent, sure: w.becomesCurrent(id), singleRow: true, run }])];
    return { id, cells: [<Called name={id} id="" />, VersionStages.join(", "), <When at={new Date(CreatedDate * 1000)} />], actions: active(s) ? actions : [] };
  });
}

export function SecretPage({ region, name }: { region: string; name: string }): VNode {
  const [s, failure] = useResource(() => ignoring(secrets<Secret>(region, "DescribeSecret", { SecretId: name }), "ResourceNotFoundException"));
  if (s === undefined || s === null) return <><ErrorMessage of={failure} />{s === null && <p class="quiet">{w.missing}</p>}</>;
  return (
    <>
      <Head title={s.Name}>
        {active(s) && (
          <PageActions of={s.Name} actions={[
            { label: w.edit, form: () => editSecret(s) },
            { label: w.policy, form: () => editPolicy(s) },
            { label: tagWords.set, form: () => setTagForm([{ region, ResourceARN: s.ARN, Tags: s.Tags }]) },
          ]} />
        )}
      </Head>
      <dl class="facts">
        <dt>ARN</dt><dd>{s.ARN}</dd>
        <dt>{w.state}</dt><dd>{conditionOf(s)}</dd>
        <dt>{w.description}</dt><dd>{s.Description}</dd>
        <dt>{w.key}</dt><dd>{s.KmsKeyId ?? "alias/aws/secretsmanager"}</dd>
        <dt>{w.tags}</dt><dd>{s.Tags.map((t) => `${t.Key}=${t.Value}`).join(", ")}</dd>
      </dl>
      <List global key={stateOf(s)} title={w.versions} none={w.noVersions} create={active(s) ? [putValue(s)] : []} load={() => versionRows(s)}
        columns={[[w.version], [w.stages, "tall reason"], [w.created, "p2"]]} />
    </>
  );
}

export const Secrets = (): VNode => (
  <List main title={w.title} none={w.none} create={[createSecret]} load={async (r) => (await listSecrets(r)).map(secretRow)}
    columns={[[w.name], [w.state, "p2"], [w.description, "long p3"], [w.changed, "p2"]]} />
);
