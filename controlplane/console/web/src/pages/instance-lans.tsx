/** An instance's interfaces on LANs. */
import type { VNode } from "preact";
import { ec2, filtered } from "../data/api.ts";
import type { Instance } from "../data/cloud.ts";
import { grantedLANs } from "../data/lans.ts";
import { useAnswer } from "../parts/answer.ts";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { lanWords } from "../words/lans.ts";

const w = lanWords.instance;

async function linesOf(i: Instance): Promise<{ lan: string; text: string }[]> {
  const [described, lans] = await Promise.all([
    ec2(i.region, "DescribeNetworkInterfaces", filtered({ "attachment.instance-id": i.id })), grantedLANs(i.region),
  ]);
  return described.list("networkInterfaceSet").filter((n) => n.text("outpostArn") !== "").map((n) => {
    const lan = lans.find((l) => l.arn === n.text("outpostArn")), text = w.line(n.text("attachment", "deviceIndex"), n.text("macAddress"));
    return lan === undefined ? { lan: n.text("networkInterfaceId"), text: `${w.notGranted} (${text})` } : { lan: lan.name, text };
  });
}

export function InstanceLANs({ i }: { i: Instance }): VNode {
  const [lines, failure] = useAnswer(() => linesOf(i));
  return (
    <Part title={w.title}>
      <dl class="facts">{lines?.map((l) => <><dt>{l.lan}</dt><dd>{l.text}</dd></>)}</dl>
      <p class="why">{w.help}</p>
      <ErrorMessage of={failure} />
    </Part>
  );
}
