/** A guest's screen, with its keyboard and mouse. This module is loaded on demand. */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type RFB from "@novnc/novnc";
import { sleep } from "../data/api.ts";
import { keys, strokesOf, type Key } from "../data/strokes.ts";
import { ErrorMessage } from "../parts/parts.tsx";
import { pageWords } from "../words/pages.ts";
import { GuestHead, ReadOnly, refused, socketTo } from "./terminal.tsx";

const w = pageWords.screen;

/** The key combinations that browsers and desktops intercept. */
const special: Record<string, readonly Key[]> = {
  "Ctrl Alt Del": [keys.control, keys.alt, keys.delete], "Ctrl Alt F1": [keys.control, keys.alt, keys.f1], "Ctrl Alt F2": [keys.control, keys.alt, keys.f2],
  "Alt Tab": [keys.alt, keys.tab], "Alt F4": [keys.alt, keys.f4], Super: [keys.super], Esc: [keys.escape], Print: [keys.print],
};

/** The pause between two keystrokes. A keyboard's buffer is small, and keystrokes that overflow it are lost. */
const pause = 25;

/** The server's reason, without the part that the page already shows. */
const sentence = (reason: string): string => reason.replace(/^[a-z ]*the screen of \S+: /, "").replace(/^./, (c) => c.toUpperCase());

function press(screen: RFB, chord: readonly Key[]): void {
  for (const k of chord) screen.sendKey(k.symbol, k.code, true);
  for (const k of [...chord].reverse()) screen.sendKey(k.symbol, k.code, false);
}

/** `otherwise` is shown if the user may not use the screen. */
export function Screen({ id, otherwise }: { id: string; otherwise: VNode }): VNode {
  const at = useRef<HTMLDivElement>(null), section = useRef<HTMLElement>(null);
  const screen = useRef<RFB | null>(null);
  const [state, setState] = useState<string>(pageWords.instance.joining);
  const [why, setWhy] = useState("");
  const [denial, setDenial] = useState("");
  const [tries, again] = useState(0);
  const [fits, fit] = useState(true);
  const [pasting, paste] = useState(false);
  useEffect(() => {
    let left = false;
    setWhy("");
    setState(pageWords.instance.joining);
    void import("@novnc/novnc").then(({ default: Rfb }) => {
      if (left || at.current === null) return;
      const socket = socketTo("screen", id);
      // These listeners precede noVNC's, which expects only binary messages and logs a refusal as its own error.
      socket.addEventListener("message", (e: MessageEvent<unknown>) => {
        if (typeof e.data !== "string") return;
        e.stopImmediatePropagation();
        setDenial(e.data);
      });
      socket.addEventListener("close", (e) => {
        if (left) return;
        screen.current?.disconnect();
        screen.current = null;
        setState(pageWords.instance.over);
        setWhy(e.code === refused ? sentence(e.reason) : w.ended);
      });
      const s = new Rfb(at.current, socket);
      s.scaleViewport = true;
      s.background = "none";
      s.addEventListener("connect", () => {
        setState(pageWords.instance.connected);
        const canvas = at.current?.querySelector("canvas");
        canvas?.setAttribute("aria-label", w.title);
        canvas?.setAttribute("tabindex", "0");
        s.focus();
      });
      screen.current = s;
    });
    return () => {
      left = true;
      screen.current?.disconnect();
      screen.current = null;
    };
  }, [id, tries]);
  useEffect(() => {
    if (screen.current !== null) screen.current.scaleViewport = fits;
  }, [fits]);
  const send = (name: string): void => {
    if (screen.current !== null) press(screen.current, special[name] ?? []);
    screen.current?.focus();
  };
  if (denial !== "") return <ReadOnly why={denial} output={otherwise} />;
  const on = state === pageWords.instance.connected;
  return (
    <section class={why === "" ? "term screen" : "term screen none"} aria-label={w.title} ref={section}>
      <GuestHead id={id} tab="screen" state={state}>
        {on && <>
          <select aria-label={w.keys} title={w.keys} value="" onChange={(e) => { send(e.currentTarget.value); e.currentTarget.value = ""; }}><option value="" disabled>{w.keys}</option>{Object.keys(special).map((n) => <option key={n}>{n}</option>)}</select>
          <button aria-expanded={pasting} onClick={() => paste(!pasting)}>{w.paste}</button>
          <button class="p2" aria-pressed={!fits} onClick={() => fit(!fits)}>{fits ? w.whole : w.fit}</button>
        </>}
        <button onClick={() => void section.current?.requestFullscreen()}>{pageWords.instance.full}</button>
      </GuestHead>
      {pasting && <Paste screen={screen} done={() => paste(false)} />}
      {why !== "" && <div class="unseen"><p>{why}</p><button class="btn" onClick={() => again(tries + 1)}>{w.again}</button></div>}
      <div class="view" ref={at} hidden={why !== ""} />
    </section>
  );
}

/** Types a text on behalf of the user. */
function Paste({ screen, done }: { screen: { readonly current: RFB | null }; done: () => void }): VNode {
  const [text, setText] = useState("");
  const [left, setLeft] = useState(0);
  const [error, setError] = useState("");
  const stop = useRef(false);
  useEffect(() => () => { stop.current = true; }, []);
  const type = async (e: SubmitEvent): Promise<void> => {
    e.preventDefault();
    const { strokes, missing } = strokesOf(text);
    setError(missing.length > 0 ? w.missing(missing.slice(0, 10).join(" ")) : "");
    if (missing.length > 0) return;
    for (const [n, stroke] of strokes.entries()) {
      if (stop.current || screen.current === null) return;
      if (n % 10 === 0) setLeft(strokes.length - n);
      press(screen.current, stroke.shift ? [keys.shift, stroke] : [stroke]);
      await sleep(pause);
    }
    screen.current?.focus();
    done();
  };
  return (
    <form class="paste" onSubmit={(e) => void type(e)}>
      <textarea class="input editor" rows={3} aria-label={w.text} placeholder={w.text} spellcheck={false} value={text} onInput={(e) => setText(e.currentTarget.value)} autofocus />
      <div class="row wrap"><button class="btn main" disabled={text === "" || left > 0}>{left > 0 ? w.left(left) : w.type}</button><button type="button" class="btn" onClick={done}>{w.cancel}</button><span class="why">{w.layout}</span></div>
      {error !== "" && <ErrorMessage of={error} />}
    </form>
  );
}
