// The application of TestCDK. The context value "stage" is first, changed or broken.
import * as autoscaling from "aws-cdk-lib/aws-autoscaling";
import * as ec2 from "aws-cdk-lib/aws-ec2";
import * as elbv2 from "aws-cdk-lib/aws-elasticloadbalancingv2";
import * as s3 from "aws-cdk-lib/aws-s3";
import { App, CfnOutput, Duration, RemovalPolicy, Stack } from "aws-cdk-lib/core";

const app = new App();
const stage: unknown = app.node.tryGetContext("stage") ?? "first";
const first = stage === "first";

// With an explicit environment, the CDK looks up the availability zones.
const stack = new Stack(app, "Shop", { env: { account: "123456789012", region: "eu-central-1" } });
const vpc = new ec2.Vpc(stack, "Vpc", { maxAzs: 2, natGateways: 1 });

const group = new autoscaling.AutoScalingGroup(stack, "Web", {
  vpc,
  instanceType: new ec2.InstanceType(first ? "t3.nano" : "t3.micro"),
  machineImage: ec2.MachineImage.latestAmazonLinux2023(),
  maxCapacity: stage === "broken" ? 5 : 2,
  updatePolicy: autoscaling.UpdatePolicy.rollingUpdate(),
});

const balancer = new elbv2.ApplicationLoadBalancer(stack, "Balancer", { vpc, internetFacing: true });
balancer.addListener("Http", { port: 80 }).addTargets("Web", {
  port: first ? 8000 : 8080,
  targets: [group],
  deregistrationDelay: Duration.seconds(0),
});

const bucket = new s3.Bucket(stack, "Files", {
  bucketName: "shop-files",
  versioned: true,
  removalPolicy: RemovalPolicy.DESTROY,
  autoDeleteObjects: true,
});
bucket.grantRead(group);

if (stage === "broken") {
  // The CDK's own validation cannot know that this VPC is missing.
  new ec2.CfnRouteTable(stack, "Orphan", { vpcId: "vpc-0123456789abcdef0" }).node.addDependency(group);
}

new CfnOutput(stack, "Address", { value: balancer.loadBalancerDnsName });
