import { equal } from "node:assert/strict";
import { test } from "node:test";
import { resourcePage, templateText } from "./stack-values.ts";

test("templates from Windows editors are read", () => {
  equal(templateText(Uint8Array.of(0xef, 0xbb, 0xbf, 0xc3, 0xa9, 13, 10)), "é\n");
  equal(templateText(Uint8Array.of(0xff, 0xfe, 0xe9, 0, 13, 0, 10, 0)), "é\n");
  equal(templateText(Uint8Array.of(0xfe, 0xff, 0, 0xe9, 0, 13, 0, 10)), "é\n");
  equal(templateText(Uint8Array.of(0xe9, 13, 10)), null);
});

test("a physical ID leads to its resource's page", () => {
  const balancer = "arn:aws:elasticloadbalancing:r:111111111111:loadbalancer/app/web/50dc";
  equal(resourcePage("r", "AWS::ElasticLoadBalancingV2::LoadBalancer", balancer), "/scaling/load-balancers/r/web");
  equal(resourcePage("r", "AWS::EC2::SecurityGroup", "a&b"), "/network/rules?find=a%26b");
  equal(resourcePage("r", "AWS::EC2::Instance", ""), undefined);
});
