/** Sentences for the common actions in the audit trail. */

/** The verb, and what to call the object if the event does not name one. A phrase without an object is complete. */
const phrases: Readonly<Record<string, readonly [verb: string, object?: string]>> = {
  RunInstances: ["launched", "an instance"],
  StartInstances: ["started", "an instance"],
  StopInstances: ["stopped", "an instance"],
  RebootInstances: ["rebooted", "an instance"],
  TerminateInstances: ["terminated", "an instance"],
  ModifyInstanceAttribute: ["changed the settings of", "an instance"],
  CreateReplaceRootVolumeTask: ["replaced the root volume of", "an instance"],
  StartRollback: ["started to roll back", "an instance"],
  StartClone: ["started to clone", "an instance"],
  StartResize: ["started to resize", "an instance"],
  CreateTags: ["tagged", "a resource"],
  DeleteTags: ["removed a tag from", "a resource"],
  CreateVolume: ["created a volume"],
  AttachVolume: ["attached a volume to", "an instance"],
  DetachVolume: ["detached a volume"],
  ModifyVolume: ["modified", "a volume"],
  DeleteVolume: ["deleted", "a volume"],
  CreateSnapshot: ["created a snapshot of", "a volume"],
  CreateSnapshots: ["created snapshots of", "an instance"],
  DeleteSnapshot: ["deleted", "a snapshot"],
  CreateImage: ["created an image of", "an instance"],
  ImportImage: ["started an image import"],
  DeregisterImage: ["deregistered", "an image"],
  CreateSecurityGroup: ["created a security group"],
  DeleteSecurityGroup: ["deleted a security group"],
  AuthorizeSecurityGroupIngress: ["added an inbound rule to", "a security group"],
  RevokeSecurityGroupIngress: ["removed an inbound rule from", "a security group"],
  CreateVpc: ["created a VPC"],
  DeleteVpc: ["deleted a VPC"],
  CreateSubnet: ["created a subnet"],
  AllocateAddress: ["allocated an Elastic IP"],
  CreateKeyPair: ["created a key pair"],
  ImportKeyPair: ["imported a key pair"],
  CreateStack: ["created a stack"],
  UpdateStack: ["updated a stack"],
  DeleteStack: ["deleted a stack"],
  CreateChangeSet: ["created a change set"],
  ExecuteChangeSet: ["executed a change set"],
  CreateUser: ["created the user", ""],
  DeleteUser: ["deleted the user", ""],
  GetSessionToken: ["started a session"],
  CreateAccessKey: ["created an access key"],
  CreateLoadBalancer: ["created a load balancer"],
  CreateAutoScalingGroup: ["created an Auto Scaling group"],
  PutMetricAlarm: ["saved an alarm"],
  CreateClass: ["created the class", ""],
  ModifyClass: ["changed the settings of", "a class"],
  ImportRoster: ["imported the roster of", "a class"],
  CreateSignInLinks: ["created sign-in links for", "a class"],
  StopClass: ["stopped the instances of", "a class"],
  DeleteClass: ["deleted the class", ""],
  UseSignInLink: ["set a password with a sign-in link"],
  OpenStudentConsole: ["opened the console of", "a student"],
  CloseStudentConsole: ["left the console of", "a student"],
  CheckStep: ["checked a step of an exercise"],
  SetBudget: ["set the budget of", "an account"],
  RemoveBudget: ["removed the budget of", "an account"],
  StopAccountInstances: ["stopped the instances of", "an account"],
  CreateJoinToken: ["created a token to add a host"],
  CordonHost: ["cordoned", "a host"],
  UncordonHost: ["uncordoned", "a host"],
  DrainHost: ["started to drain", "a host"],
  MaintainHosts: ["started to maintain", "hosts"],
  UpgradeCluster: ["started to upgrade", "Mica"],
  CancelOperatorJob: ["canceled", "a maintenance or an upgrade"],
  StartDrainedInstances: ["asked to start the instances drained from", "a host"],
  MigrateInstance: ["started to migrate", "an instance"],
  SetCPUModel: ["set the CPU model of a zone"],
  SetAPIAddress: ["set the cluster's API address"],
  RemoveAPIAddress: ["removed the cluster's API address"],
  SetTunnelEncryption: ["changed the encryption between hosts"],
  SetRebalancing: ["changed the settings of rebalancing"],
  CreateAccount: ["created the account", ""],
  SetQuotas: ["changed the quotas of", "an account"],
  ScheduleBackups: ["scheduled backups"],
  TurnOffBackups: ["turned off backups"],
  CreateBackup: ["ran a backup"],
  VerifyBackup: ["verified a backup"],
  RestoreFromBackup: ["restored", "an instance or a volume"],
};

const irregular: Readonly<Record<string, string>> = {
  begin: "began", get: "read", put: "saved", reset: "reset", run: "ran", send: "sent", set: "set", take: "took",
  cancel: "canceled", stop: "stopped", tag: "tagged", untag: "untagged", scrub: "scrubbed", plan: "planned",
};

const acronyms = /^(acl|api|cidr|cpu|dhcp|dns|ebs|iam|ip|lan|mfa|nat|ssh|vpc|vpn)(s?)$/;

/** Turns the name of any action into words: PutBucketPolicy becomes "saved bucket policy". */
function wordsOf(action: string): string {
  const [verb = "", ...rest] = action.split(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})/).map((word) => word.toLowerCase());
  const past = irregular[verb] ?? `${verb.replace(/([^aeiou])y$/, "$1i").replace(/e$/, "")}ed`;
  return [past, ...rest.map((word) => word.replace(acronyms, (_, short: string, plural: string) => short.toUpperCase() + plural))].join(" ");
}

/** Says what a user did. A failed call keeps the API's name, which is what people search for. */
export function eventSentence(user: string, action: string, object: string, failed: boolean): string {
  if (failed) return `${user} failed to call ${action}`;
  const phrase = phrases[action];
  if (phrase === undefined) return `${user} ${wordsOf(action)}${object === "" ? "" : ` (${object})`}`;

  const [verb, usual] = phrase;
  return usual === undefined ? `${user} ${verb}` : `${user} ${verb} ${object || usual}`;
}
