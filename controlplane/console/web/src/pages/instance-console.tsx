/** The Console tab of an instance: its serial console, its screen, or its last output. */
import type { VNode } from "preact";
import { ec2 } from "../data/api.ts";
import type { Instance } from "../data/cloud.ts";
import { fromBase64 } from "../data/encoding.ts";
import { useLoaded } from "../data/hooks.ts";
import { ErrorMessage } from "../parts/parts.tsx";
import { pageWords } from "../words/pages.ts";
import { instancePageWords as w } from "../words/instance-page.ts";
import { Screen } from "./screen.tsx";
import { Terminal } from "./terminal.tsx";

const escapeSequences = /\x1b\[[0-9;?]*[A-Za-z]|\x1b[c()][0-9A-Z]?|\r/g;

async function outputOf(i: Instance): Promise<string> {
  const answer = await ec2(i.region, "GetConsoleOutput", { InstanceId: i.id, Latest: true });
  return new TextDecoder().decode(fromBase64(answer.text("output"))).replace(escapeSequences, "");
}

function Output({ i, title }: { i: Instance; title: string }): VNode {
  const [text, failure] = useLoaded(() => outputOf(i), [i.id, i.state], { keep: true });
  return (
    <>
      <section class="term" aria-label={title}>
        <header><b>{title}</b></header>
        <div class="view" tabIndex={0}><pre>{text === "" ? w.noOutput : text}</pre></div>
      </section>
      <ErrorMessage of={failure} />
    </>
  );
}

export function GuestConsole({ i, screen }: { i: Instance; screen: boolean }): VNode {
  if (i.state !== "running") return <div class="stack guest"><Output i={i} title={w.lastOutput} /><p class="why">{w.notRunning}</p></div>;

  const readOnly = <Output i={i} title={pageWords.instance.serial} />;
  return <div class="stack guest">{screen ? <Screen id={i.id} otherwise={readOnly} /> : <Terminal id={i.id} otherwise={readOnly} />}</div>;
}
