/** What CloudFormation's statuses, IDs and template files mean to the console. */

export const stackType = "AWS::CloudFormation::Stack", inReview = "REVIEW_IN_PROGRESS";

export const isBusy = (status: string): boolean => status !== inReview && status.endsWith("_IN_PROGRESS");
/** A rollback that has succeeded still means that the operation has failed. */
export const hasFailed = (status: string): boolean => /FAILED|ROLLBACK/.test(status);
export const canUpdate = (status: string): boolean => /^((CREATE|UPDATE)_(COMPLETE|FAILED)|UPDATE_ROLLBACK_COMPLETE)$/.test(status);

export const stackName = (arn: string): string => arn.split("/")[1] ?? arn;

/** The address has the ARN, because only that finds a deleted stack. */
export const stackPage = (arn: string, tab = ""): string => `/stacks/${arn.split(":")[3]}${tab && `/${tab}`}?id=${encodeURIComponent(arn)}`;
export const changeSetPage = (stack: string, name: string): string => `${stackPage(stack)}&change-set=${encodeURIComponent(name)}`;

/** Returns the page of a resource from its physical ID, if the console has one. */
export function resourcePage(region: string, type: string, physical: string): string | undefined {
  const id = encodeURIComponent(physical), nameInARN = encodeURIComponent(physical.split("/").at(-2) ?? "");
  const all: Readonly<Record<string, string>> = {
    [stackType]: stackPage(physical),
    "AWS::AutoScaling::AutoScalingGroup": `/scaling/${region}/${id}`,
    "AWS::CertificateManager::Certificate": `/certificates?find=${id}`,
    "AWS::CloudWatch::Alarm": `/monitoring?find=${id}`,
    "AWS::CloudWatch::Dashboard": `/monitoring/${id}`,
    "AWS::EC2::EgressOnlyInternetGateway": `/network/gateways?find=${id}`,
    "AWS::EC2::EIP": `/network/addresses?find=${id}`,
    "AWS::EC2::Instance": `/instances/${id}`,
    "AWS::EC2::InternetGateway": `/network/gateways?find=${id}`,
    "AWS::EC2::KeyPair": `/key-pairs?find=${id}`,
    "AWS::EC2::LaunchTemplate": `/launch-templates?find=${id}`,
    "AWS::EC2::NatGateway": `/network/gateways?find=${id}`,
    "AWS::EC2::NetworkAcl": `/network/${id}`,
    "AWS::EC2::RouteTable": `/network/${id}`,
    "AWS::EC2::SecurityGroup": id.startsWith("sg-") ? `/network/${id}` : `/network/rules?find=${id}`,
    "AWS::EC2::Subnet": `/network/subnets?find=${id}`,
    "AWS::EC2::Volume": `/storage?find=${id}`,
    "AWS::EC2::VPC": `/network/vpcs?find=${id}`,
    "AWS::EFS::FileSystem": `/storage/${region}/${id}`,
    "AWS::ElasticLoadBalancingV2::LoadBalancer": `/scaling/load-balancers/${region}/${nameInARN}`,
    "AWS::ElasticLoadBalancingV2::TargetGroup": `/scaling/target-groups?find=${nameInARN}`,
    "AWS::IAM::Role": `/access/roles/${id}`,
    "AWS::IAM::User": `/access/users/${id}`,
    "AWS::Route53::HostedZone": `/network/${id}`,
    "AWS::S3::Bucket": `/buckets/${id}`,
    "AWS::SecretsManager::Secret": `/secrets/${region}?name=${id}`,
    "AWS::SNS::Topic": `/topics?find=${id}`,
  };
  return physical === "" ? undefined : all[type];
}

/** Reads UTF-8, or the UTF-16 that Windows PowerShell writes. Returns null for other encodings, because a guess could change names. */
export function templateText(file: Uint8Array): string | null {
  const encoding = file[0] === 0xff && file[1] === 0xfe ? "utf-16le" : file[0] === 0xfe && file[1] === 0xff ? "utf-16be" : "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(file).replaceAll("\r\n", "\n");
  } catch {
    return null;
  }
}
