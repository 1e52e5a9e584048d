/** A bucket's settings. Each one loads by itself, because a user may have permission for only some. */
import type { VNode } from "preact";
import type { Node } from "../data/api.ts";
import { setting, settingText } from "../data/s3.ts";
import {
  addRule, changeTag, deleteRule, editBlock, editEncryption, editPolicy, editVersioning, rulesOf, setRuleStatus, setTag, tagsOf,
} from "../forms/bucket-settings.ts";
import { useAnswer } from "../parts/answer.ts";
import { Called } from "../parts/cells.tsx";
import { FormButton } from "../parts/form-button.tsx";
import type { Form } from "../parts/form.ts";
import { List, type Row } from "../parts/list.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { pageWords } from "../words/pages.ts";
import { bucketWords as w } from "../words/buckets.ts";
import { tagWords } from "../words/tags.ts";

/** A setting without `edit` and `form` is read-only. */
function Setting({ title, edit, form, load }: { title: string; edit?: string; form?: () => Form | Promise<Form>; load: () => Promise<VNode> }): VNode {
  const [shown, failure] = useAnswer(load);
  const button = edit && form && <span class="push row wrap"><FormButton label={edit} form={form} /></span>;
  return <Part title={title} more={button}><ErrorMessage of={failure} />{shown}</Part>;
}

function describeRule(part: Node): string[] {
  const value = part.name === "Tag" ? `${part.text("Key")}=${part.text("Value")}` : part.text(), say = w.ruleParts[part.name];
  return say === undefined || value === "" ? part.list().flatMap(describeRule) : [say(value)];
}

function ruleRow(bucket: string, rule: Node): Row {
  const id = rule.text("ID"), status = rule.text("Status");
  const toggle = status === "Enabled"
    ? { name: w.disable, run: () => setRuleStatus(bucket, id, "Disabled") }
    : { name: w.enable, sure: w.ruleStarts(id), run: () => setRuleStatus(bucket, id, "Enabled") };
  const remove = { name: pageWords.lists.delete, sure: w.ruleGoes(id), run: () => deleteRule(bucket, id) };
  return { id, cells: [<Called name={id} id="" />, status, describeRule(rule).join(", ")], actions: [toggle, remove] };
}

const tagRows = async (bucket: string): Promise<Row[]> => (await tagsOf(bucket)).map(({ Key, Value }) => (
  {
    id: Key, cells: [<Called name={Key} id="" />, Value],
    actions: [{ name: pageWords.lists.delete, sure: w.tagGoes(Key), run: () => changeTag(bucket, Key, null) }],
  }
));

const showBlock = (block: Node): VNode => (
  <dl class="facts">{Object.entries(w.blocks).map(([name, label]) => <><dt>{label}</dt><dd>{block.text(name) === "true" ? w.on : w.off}</dd></>)}</dl>
);

const showPolicy = (policy: string): VNode => (policy === "" ? <p class="quiet">{w.noPolicy}</p> : <code class="reason">{policy}</code>);

function showEncryption(configuration: Node): VNode {
  const rule = configuration.at("Rule", "ApplyServerSideEncryptionByDefault"), algorithm = rule.text("SSEAlgorithm");
  if (algorithm === "") return <p class="quiet">{w.noEncryption}</p>;
  return <p class="reason">{w.algorithms[algorithm] ?? algorithm}{algorithm === "aws:kms" && `: ${rule.text("KMSMasterKeyID") || w.defaultKey}`}</p>;
}

function showLock(lock: Node): VNode {
  if (lock.text("ObjectLockEnabled") !== "Enabled") return <p class="quiet">{w.noLock}</p>;
  const rule = lock.at("Rule", "DefaultRetention"), mode = rule.text("Mode");
  return <p>{mode === "" ? w.noRetention : w.retention(mode, rule.text("Days"), rule.text("Years"))}</p>;
}

function showCORS(configuration: Node): VNode {
  const texts = (rule: Node, name: string): string => rule.all(name).map((member) => member.text()).join(", ");
  const rules = configuration.all("CORSRule").map((r) => <p class="reason">{w.corsRule(texts(r, "AllowedMethod"), texts(r, "AllowedOrigin"))}</p>);
  return rules.length === 0 ? <p class="quiet">{w.noCORS}</p> : <>{rules}</>;
}

export const BucketSettings = ({ bucket }: { bucket: string }): VNode => (
  <>
    <div class="panels boxed even">
      <Setting title={w.versioning} edit={w.editVersioning} form={() => editVersioning(bucket)}
        load={async () => <p>{(await setting(bucket, "versioning")).text("Status") || w.neverEnabled}</p>} />
      <Setting title={w.encryption} edit={w.editEncryption} form={() => editEncryption(bucket)} load={() => setting(bucket, "encryption").then(showEncryption)} />
      <Setting title={w.lock} load={() => setting(bucket, "object-lock").then(showLock)} />
      <Setting title={w.block} edit={w.editBlock} form={() => editBlock(bucket)} load={() => setting(bucket, "publicAccessBlock").then(showBlock)} />
      <Setting title={w.policy} edit={w.editPolicy} form={() => editPolicy(bucket)} load={() => settingText(bucket, "policy").then(showPolicy)} />
      <Setting title={w.cors} load={() => setting(bucket, "cors").then(showCORS)} />
    </div>
    <List global title={w.rules} none={w.noRules} create={[addRule(bucket)]} load={async () => (await rulesOf(bucket)).map((r) => ruleRow(bucket, r))}
      columns={[[w.name], [w.state, "p2"], [w.effect, "tall reason"]]} />
    <List global title={tagWords.tags} none={w.noTags} create={[setTag(bucket)]} load={() => tagRows(bucket)}
      columns={[[tagWords.key], [tagWords.value, "tall reason"]]} />
  </>
);
