/** The texts of AWS Config. */
import type { managedRules } from "../data/config-rules.gen.ts";

/** The type check fails if a managed rule is missing here. */
export const ruleTitles: Readonly<Record<string, string>> = {
  INCOMING_SSH_DISABLED: "Security groups do not open SSH to the world",
  RESTRICTED_INCOMING_TRAFFIC: "Security groups do not open blocked ports",
  VPC_SG_OPEN_ONLY_TO_AUTHORIZED_PORTS: "Security groups open only authorized ports",
  VPC_DEFAULT_SECURITY_GROUP_CLOSED: "Default security groups have no rules",
  VPC_FLOW_LOGS_ENABLED: "VPCs have flow logs",
  SUBNET_AUTO_ASSIGN_PUBLIC_IP_DISABLED: "Subnets assign no public addresses",
  EIP_ATTACHED: "Elastic IPs are associated",
  APPROVED_AMIS_BY_ID: "Instances use approved AMIs",
  DESIRED_INSTANCE_TYPE: "Instances have approved types",
  EC2_IMDSV2_CHECK: "Instances require IMDSv2",
  EC2_INSTANCE_NO_PUBLIC_IP: "Instances have no public IPv4 address",
  EC2_INSTANCE_PROFILE_ATTACHED: "Instances have an instance profile",
  EC2_VOLUME_INUSE_CHECK: "Volumes are attached",
  ENCRYPTED_VOLUMES: "Attached volumes are encrypted",
  EC2_EBS_ENCRYPTION_BY_DEFAULT: "New volumes are encrypted by default",
  EFS_ENCRYPTED_CHECK: "File systems are encrypted",
  S3_BUCKET_PUBLIC_READ_PROHIBITED: "Buckets are not publicly readable",
  S3_BUCKET_PUBLIC_WRITE_PROHIBITED: "Buckets are not publicly writable",
  S3_BUCKET_VERSIONING_ENABLED: "Buckets have versioning",
  ROOT_ACCOUNT_MFA_ENABLED: "The root user has MFA",
  IAM_ROOT_ACCESS_KEY_CHECK: "The root user has no access key",
  IAM_USER_MFA_ENABLED: "Users have MFA",
  ACCESS_KEYS_ROTATED: "Access keys are rotated",
  REQUIRED_TAGS: "Resources have required tags",
} satisfies Record<keyof typeof managedRules, string>;

export const configWords = {
  name: "Name", status: "Status", resource: "Resource", type: "Type", compliance: "Compliance", off: "Off",
  states: {
    COMPLIANT: "Compliant", NON_COMPLIANT: "Noncompliant", SUCCEEDED: "Succeeded", FAILED: "Failed", IN_PROGRESS: "In progress",
  } as Readonly<Record<string, string>>,
  unknown: "Unknown",
  recording: {
    title: "Recording", bucket: "Bucket", on: "On", starting: "Starting", failing: "Failing", start: "Turn on", stop: "Turn off",
    action: "Turn on recording",
    text: "AWS Config records how this account's resources change in this region, and checks them against your rules.",
    bucketHelp: "The history is stored in this bucket. A missing bucket is created. Changing the bucket starts a new history.",
    whileOff: "Changes are not recorded, and rules are not evaluated.",
    stops: "Changes are no longer recorded, and rules and remediation stop. The history is kept.",
  },
  rule: {
    title: "Rules", one: "Rule", add: "Add rule", managed: "Managed rule", resources: "Resources",
    none: "No rules. A rule finds resources with unwanted settings, such as SSH that is open to the world.",
    nameHelp: "The default is the managed rule's identifier.",
    listHelp: "Separate several values with commas.",
    needsRecorder: "A rule needs recording. Turn on recording in this region first.",
    exists: (name: string) => `The rule ${name} already exists. Enter another name.`,
    goes: (name: string) => `The rule ${name} is deleted, with its results and its remediation.`,
    violators: (n: number) => (n === 1 ? "1 resource violates the rule." : `${n} resources violate the rule.`),
    noResources: "The rule applies to no resource.", noResults: "No results.",
  },
  remediation: {
    title: "Remediation", automatic: "Automatic", manual: "Manual", start: "Remediate automatically", stop: "Remove remediation",
    started: "Started", none: "No resource has been remediated yet.",
    text: "In every security group that violates this rule, now or later, the rules that open port 22 or 3389 to all addresses are " +
      "revoked with your permissions. Anyone who connects through these rules loses access. You must change a range of ports yourself.",
    stops: "The rule still reports violations, but no longer corrects them.",
  },
  history: {
    title: "Recorded resources", none: "No recorded resources.", deleted: "Deleted", older: "Show older changes",
    events: { ResourceDiscovered: "First recorded", ResourceDeleted: "Deleted", OK: "Changed" } as Readonly<Record<string, string>>,
    setting: "Setting", before: "Removed", after: "Added", whole: "Full configuration",
    noRules: "No rule applies to this resource.",
    noItems: "No history. The resource has not been recorded, or its files are no longer in the bucket.",
    stale: "Recent changes may be missing, because recording is off or failing.",
  },
};
