/** The command that gives what a page shows, or that does what was last done on it. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { about, onDone } from "../data/api.ts";
import { words } from "../words.ts";
import { Copy, Dialog } from "./parts.tsx";
import { useRoute } from "./route.ts";

type Tools = Readonly<Record<string, string>>;

export function Same({ command }: { command: string | undefined }): VNode | null {
  const page = useRoute().pathname;
  const [did, setDid] = useState<Tools | null>(null);
  const [open, setOpen] = useState(false);
  useEffect(() => {
    let newest = 0;
    setDid(null);
    onDone((d) => {
      const n = ++newest;
      if (page !== "/launch") about<Tools>(`same/${d.region}/${d.service}`, d.body).then((tools) => n === newest && setDid(tools), () => {}); // the launch form shows its own
    });
    return () => void (newest = -1);
  }, [page]);
  const text = did?.["AWS CLI"] ?? command;
  if (text === undefined) return null;
  return (
    <>
      <span class="faint">{did === null ? words.same : words.did}</span><code class="cut">{text}</code><Copy text={() => text} />
      {did !== null && <button class="copy" onClick={() => setOpen(true)}>{words.otherTools}</button>}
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
