/** The command that gives what a page shows, or that does what was last done on it. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { onDone, postBody, type Done } from "../data/api.ts";
import type { Page } from "../registry/page.ts";
import { words } from "../words.ts";
import { Copy, Dialog } from "../parts/parts.tsx";
import { useRoute } from "../parts/route.ts";

type Tools = Readonly<Record<string, string>>;

const cli = "AWS CLI";

/** Writes calls for each tool that can express all of them. */
async function toolsFor(calls: readonly Done[]): Promise<Tools> {
  const each = await Promise.all(calls.map((d): Tools | Promise<Tools> => ("command" in d ? { [cli]: d.command } : postBody<Tools>(`same/${d.region}/${d.service}`, d.body))));
  const names = Object.keys(each[0] ?? {}).filter((tool) => each.every((t) => tool in t));
  return Object.fromEntries(names.map((tool) => [tool, each.map((t) => t[tool]).join("\n")]));
}

/** The last action, until its page shows it. An action that opens another page ends before that page is drawn. */
let unshown: { page: string; calls: readonly Done[] } | null = null;
let showAction = (): void => {};
onDone((calls) => {
  unshown = { page: location.pathname, calls };
  showAction();
});

export function CommandBar(_: { page: Page }): VNode | null {
  const page = useRoute().pathname;
  const [did, setDid] = useState<Tools | null>(null);
  const [open, setOpen] = useState(false);
  useEffect(() => {
    let newest = 0;
    setDid(null);
    showAction = () => {
      if (unshown?.page !== page) return;
      const n = ++newest, { calls } = unshown;
      unshown = null;
      if (page !== "/launch") toolsFor(calls).then((tools) => n === newest && setDid(tools), () => {}); // the launch form shows its own
    };
    showAction();
    unshown = null;
    return () => {
      newest = -1;
      showAction = () => {};
    };
  }, [page]);
  const text = did?.[cli];
  if (text === undefined) return null;
  return (
    <>
      <span class="faint">{did === null ? words.same : words.did}</span><code class="cut">{text.replace(/\n(?=aws |mica )/g, "; ")}</code><Copy text={() => text} />
      {did !== null && Object.keys(did).length > 1 && <button class="copy" onClick={() => setOpen(true)}>{words.otherTools}</button>}
      {open && did !== null && (
        <Dialog label={words.did} onClose={() => setOpen(false)}>
          <div class="again">
            {Object.entries(did).map(([tool, code]) => <div key={tool} class="same"><div class="row"><h2>{tool}</h2><span class="push"><Copy text={() => code} /></span></div><pre class="out" tabIndex={0} data-tool={tool}>{code}</pre></div>)}
            <button class="btn" onClick={() => setOpen(false)}>{words.close}</button>
          </div>
        </Dialog>
      )}
    </>
  );
}
