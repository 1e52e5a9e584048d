/** Forms that turn on AWS Config, add a managed rule, and close SSH automatically. */
import { hasCode, ignoring } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { managedRules } from "../data/config-rules.gen.ts";
import { config, getChannel, getRecorder, listRules, type Channel } from "../data/config.ts";
import { policyDocument } from "../data/iam.ts";
import { s3 } from "../data/s3.ts";
import { Values, labelled, type Form, type FormField, type Work } from "../parts/form.ts";
import { configWords as w, ruleTitles } from "../words/config.ts";
import { createBucket } from "./buckets.tsx";

const service = "config.amazonaws.com";
const account = (): string => cloud.session?.account ?? "";

/** Without the policy, delivery would end when the current user is deleted. */
async function createHistoryBucket(region: string, name: string, work: Work): Promise<void> {
  await createBucket.run(new Values(region, { name }), work);
  work.undo(`bucket ${name}`, () => s3("DELETE", name));

  await s3("PUT", name, { policy: "" }, policyDocument({
    Effect: "Allow", Principal: { Service: service }, Action: "s3:PutObject",
    Resource: `arn:aws:s3:::${name}/AWSLogs/${account()}/Config/*`, Condition: { StringEquals: { "aws:SourceAccount": account() } },
  }), "application/json");
}

/** Creates only the missing parts, so the settings from other clients are kept. */
async function startRecording(v: Values, work: Work): Promise<void> {
  const { region } = v, recorder = await getRecorder(region), name = recorder?.name ?? "default";
  if (recorder === undefined) {
    const roleARN = `arn:aws:iam::${account()}:role/aws-service-role/${service}/AWSServiceRoleForConfig`;
    const recordingGroup = { allSupported: true, includeGlobalResourceTypes: true };
    await config(region, "PutConfigurationRecorder", { ConfigurationRecorder: { name, roleARN, recordingGroup } });
    work.undo(`recorder ${name}`, () => config(region, "DeleteConfigurationRecorder", { ConfigurationRecorderName: name }));
  }

  // Putting an existing channel again checks its bucket, which may have been deleted.
  const old = await getChannel(region), DeliveryChannel = { name: "default", ...old, s3BucketName: v.text("bucket") };
  const put = () => config(region, "PutDeliveryChannel", { DeliveryChannel });
  if (!await ignoring(put(), "NoSuchBucketException")) {
    await createHistoryBucket(region, DeliveryChannel.s3BucketName, work);
    await put();
  }
  work.undo(`delivery channel ${DeliveryChannel.name}`, () => (old
    ? config(region, "PutDeliveryChannel", { DeliveryChannel: old })
    : config(region, "DeleteDeliveryChannel", { DeliveryChannelName: DeliveryChannel.name })));

  await config(region, "StartConfigurationRecorder", { ConfigurationRecorderName: name });
}

export function recordingForm(region: string, channel: Channel | undefined): Form {
  const initial = channel?.s3BucketName ?? `config-${account()}-${region}`;
  return {
    action: w.recording.action, text: w.recording.text, region, run: startRecording,
    fields: [{ kind: "text", name: "bucket", label: w.recording.bucket, help: w.recording.bucketHelp, initial }],
  };
}

export const sshRule: keyof typeof managedRules = "INCOMING_SSH_DISABLED";

const parameterFields = Object.entries(managedRules).flatMap(([id, rule]) => Object.entries(rule.parameters).map(([label, preset]): FormField => {
  const optional = preset !== "(required)";
  return {
    kind: "text", name: `${id}.${label}`, label, optional, placeholder: optional ? String(preset) : "", when: (v) => v.text("rule") === id,
    ...(/(Ports|Ids|Type|Value)$/.test(label) ? { help: w.rule.listHelp } : {}),
  };
}));

export const addRule: Form = {
  action: w.rule.add, regional: true,
  fields: [
    { kind: "select", name: "rule", label: w.rule.managed, choices: labelled(ruleTitles), initial: sshRule },
    { kind: "text", name: "name", label: w.name, help: w.rule.nameHelp, optional: true },
    ...parameterFields,
  ],
  run: async (v) => {
    const SourceIdentifier = v.text("rule"), name = v.text("name") || SourceIdentifier.toLowerCase().replaceAll("_", "-");

    // PutConfigRule would replace the rule.
    if ((await listRules(v.region)).some((r) => r.ConfigRuleName === name)) throw new Error(w.rule.exists(name));

    const given = parameterFields.map((f) => [f.label, v.text(f.name)]).filter(([, text]) => text !== "");
    const InputParameters = given.length === 0 ? undefined : JSON.stringify(Object.fromEntries(given));
    await config(v.region, "PutConfigRule", { ConfigRule: { ConfigRuleName: name, Source: { Owner: "AWS", SourceIdentifier }, InputParameters } })
      .catch((e: unknown) => Promise.reject(hasCode(e, "NoAvailableConfigurationRecorderException") ? new Error(w.rule.needsRecorder) : e));
  },
};

export const remediateSSH = (region: string, ConfigRuleName: string): Form => ({
  action: w.remediation.start, text: w.remediation.text, danger: true,
  run: () => config(region, "PutRemediationConfigurations", {
    RemediationConfigurations: [{
      ConfigRuleName, TargetType: "SSM_DOCUMENT", TargetId: "AWS-DisablePublicAccessForSecurityGroup",
      Parameters: { GroupId: { ResourceValue: { Value: "RESOURCE_ID" } } },
      Automatic: true, MaximumAutomaticAttempts: 5, RetryAttemptSeconds: 60,
    }],
  }),
});

export const removeRemediation = (region: string, ConfigRuleName: string): Form => ({
  action: w.remediation.stop, text: w.remediation.stops, danger: true,
  run: () => config(region, "DeleteRemediationConfiguration", { ConfigRuleName }),
});
