// Does what main.go does, by Amazon's SDK for JavaScript.
import { EC2, waitUntilInstanceRunning, waitUntilInstanceTerminated } from "@aws-sdk/client-ec2";
import { IAM } from "@aws-sdk/client-iam";

const config = { endpoint: process.env.MICA_ENDPOINT };
const ec2 = new EC2(config), iam = new IAM(config), waiting = { client: ec2, maxWaitTime: 300, minDelay: 1 };
const [ImageId, AssumeRolePolicyDocument] = process.argv.slice(2), RoleName = "web", InstanceProfileName = "web";

await iam.createRole({ RoleName, AssumeRolePolicyDocument });
await iam.createInstanceProfile({ InstanceProfileName });
await iam.addRoleToInstanceProfile({ InstanceProfileName, RoleName });
const made = await ec2.runInstances({ ImageId, MinCount: 1, MaxCount: 1, IamInstanceProfile: { Name: InstanceProfileName } });
const it = { InstanceIds: [made.Instances[0].InstanceId] };
await waitUntilInstanceRunning(waiting, it);
console.log((await ec2.describeInstances(it)).Reservations[0].Instances[0].IamInstanceProfile.Arn);
await ec2.terminateInstances(it);
await waitUntilInstanceTerminated(waiting, it);
await iam.removeRoleFromInstanceProfile({ InstanceProfileName, RoleName });
await iam.deleteInstanceProfile({ InstanceProfileName });
await iam.deleteRole({ RoleName });
