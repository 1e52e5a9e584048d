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
  CreateUser: ["created the user", ""],
  DeleteUser: ["deleted the user", ""],
  GetSessionToken: ["started a session"],
  CreateAccessKey: ["created an access key"],
  CreateLoadBalancer: ["created a load balancer"],
  CreateAutoScalingGroup: ["created an Auto Scaling group"],
  PutMetricAlarm: ["saved an alarm"],
  CreateJoinToken: ["created a token to add a host"],
  CordonHost: ["cordoned", "a host"],
  UncordonHost: ["uncordoned", "a host"],
  DrainHost: ["started to drain", "a host"],
  StartDrainedInstances: ["asked to start the instances drained from", "a host"],
  MigrateInstance: ["started to migrate", "an instance"],
  SetCPUModel: ["set the CPU model of a zone"],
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

/** Says what a user did. Failed calls and uncommon actions keep the API's name, which is what people search for. */
export function eventSentence(user: string, action: string, object: string, failed: boolean): string {
  const phrase = phrases[action];
  if (failed || phrase === undefined) return `${user} ${failed ? "failed to call" : "called"} ${action}`;
  const [verb, usual] = phrase;
  return usual === undefined ? `${user} ${verb}` : `${user} ${verb} ${object || usual}`;
}
