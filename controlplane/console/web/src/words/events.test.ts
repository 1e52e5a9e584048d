import { equal } from "node:assert/strict";
import { test } from "node:test";
import { eventSentence } from "./events.ts";

test("every action reads as a sentence", () => {
  const sentences = {
    CheckStep: "checked a step of an exercise", SetBudget: "set the budget of an account", PutBucketPolicy: "saved bucket policy",
    CreateLaunchTemplate: "created launch template", ModifyVpcAttribute: "modified VPC attribute", CreateLAN: "created LAN",
    EnableMFADevice: "enabled MFA device", AssociateRouteTable: "associated route table", TagResources: "tagged resources",
  };
  for (const [action, sentence] of Object.entries(sentences)) equal(eventSentence("amy", action, "", false), `amy ${sentence}`);
  equal(eventSentence("amy", "DeleteSecret", "db", false), "amy deleted secret (db)");
  equal(eventSentence("amy", "DeleteSecret", "db", true), "amy failed to call DeleteSecret");
});
