/** The buttons that start, stop, reboot and terminate instances. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ec2, type Params } from "../data/api.ts";
import { cloud, type Instance } from "../data/cloud.ts";
import { confirm } from "../parts/form.ts";
import { Named } from "../parts/mark.tsx";
import { Dialog, ErrorMessage, useWork } from "../parts/parts.tsx";
import { go } from "../parts/route.ts";
import { words } from "../words.ts";

/** The actions on instances. An action sends one request to each region. */
export function Actions({ on, gone }: { on: readonly Instance[]; gone?: () => void }): VNode {
  const [busy, error, run] = useWork();
  const [ending, end] = useState(false);
  const send = async (action: string, more: Params = {}): Promise<void> => {
    const by = new Map<string, string[]>();
    for (const i of on) by.set(i.region, [...(by.get(i.region) ?? []), i.id]);
    for (const [region, ids] of by) await ec2(region, action, { InstanceId: ids, ...more });
    await cloud.some(on.map((i) => i.id));
    end(false);
    if (action === "TerminateInstances") gone?.();
  };
  const each = (action: string): void => run(() => send(action));
  const names = on.map((i) => i.name || i.id);
  const stop = (): void => confirm({
    action: words.stop.go(on.length), text: words.stop.what(names),
    fields: [{ kind: "check", name: "force", label: words.stop.force, help: words.stop.forceHelp }],
    run: (v) => send("StopInstances", { Force: v.checked("force") || undefined }),
  });
  const reboot = (): void => confirm({ action: words.reboot.go(on.length), text: words.reboot.what(names), run: () => send("RebootInstances") });
  const can = (...states: readonly string[]): boolean => on.some((i) => states.includes(i.state));
  const volumes = on.reduce((n, i) => n + i.volumes.filter((v) => v.goes).length, 0);
  return (
    <>
      {can("stopped", "failed") && <button class="btn small" disabled={busy} onClick={() => each("StartInstances")}>{words.actions.start}</button>}
      {can("running", "pending", "stopping") && <button class="btn small" disabled={busy} onClick={stop}>{words.actions.stop}…</button>}
      {can("running") && <button class="btn small" disabled={busy} onClick={reboot}>{words.actions.reboot}…</button>}
      {can("running", "pending", "stopping", "stopped", "failed") && <button class="btn small danger" disabled={busy} onClick={() => end(true)}>{words.actions.terminate}…</button>}
      {!ending && <ErrorMessage of={error} />}
      {ending && (
        <Dialog label={words.terminate.title(on.length)} onClose={() => end(false)}>
          <div class="again">
            <h2>{words.terminate.title(on.length)}</h2>
            <p class="names">{on.slice(0, 20).map((i) => <Named i={i} />)}{on.length > 20 && ` and ${on.length - 20} more`}</p>
            <p>{words.terminate.what(volumes)}</p>
            <ErrorMessage of={error} />
            <div class="row"><button class="btn main danger" disabled={busy} onClick={() => each("TerminateInstances")}>{words.terminate.go(on.length)}</button><button class="btn" onClick={() => end(false)}>{words.terminate.cancel}</button></div>
          </div>
        </Dialog>
      )}
    </>
  );
}

export const toInstances = (): void => go("/instances");
