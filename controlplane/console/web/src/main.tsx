import { render, type VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import "@xterm/xterm/css/xterm.css";
import "uplot/dist/uPlot.min.css";
import "./tokens.css";
import "./components.css";
import "./frame.css";
import "./layout.css";
import "./pages.css";
import "./styles/sections.css";
import "./styles/classes.css";
import "./styles/help.css";
import "./styles/hosts.css";
import "./styles/home.css";
import "./styles/machines.css";
import "./styles/instances.css";
import { json, onSessionEnd } from "./data/api.ts";
import { cloud, useCloud } from "./data/cloud.ts";
import { comeBack } from "./data/issuer.ts";
import { afterOverview } from "./data/overview.ts";
import "./data/theme.ts";
import type { Session } from "./data/types.gen.ts";
import { endVisit } from "./data/visit.ts";
import { Router, preloadPage, publicPage } from "./frame/router.tsx";
import { OpenForm } from "./parts/form-dialog.tsx";
import { Dialog } from "./parts/parts.tsx";
import { go } from "./parts/route.ts";
import { SignIn, Ways } from "./pages/signin.tsx";
import { words } from "./words.ts";

function Console(): VNode | null {
  const c = useCloud();
  const [asked, setAsked] = useState(false);
  const [ended, setEnded] = useState(false);
  const [error, setError] = useState<unknown>(null); // from a sign-in link or an issuer's response
  const begin = (s: Session): void => {
    setEnded(false);
    const ready = s.operator && location.pathname === "/" ? afterOverview() : undefined;
    // The most used pages are prefetched after the first view, so that they open immediately.
    void cloud.begin(s, ready).then(() => Promise.all([import("./pages/instances.tsx"), import("./pages/instance.tsx"), import("./pages/launch.tsx"), import("./pages/volume-list.tsx")])).catch(() => {});
  };
  // An ordinary effect would ask for the session only after the first frame.
  useLayoutEffect(() => {
    onSessionEnd(() => (cloud.session?.visit === undefined ? setEnded(cloud.session !== null) : endVisit(cloud.session.visit)));
    const code = location.hash.match(/^#code=([\w-]+)$/)?.[1]; // of a link that `mica console-login` printed
    const vouched = comeBack(location.hash);
    if (code !== undefined || vouched !== null) go("/", true);
    (vouched ?? (code !== undefined ? json<Session>("session", "POST", { Link: code }) : json<Session>("session"))).then(begin, (e: unknown) => setError(vouched === null && code === undefined ? null : e)).finally(() => setAsked(true));
  }, []);
  if (c.session === null) return asked ? <SignIn then={begin} error={error} /> : null;
  return (
    <>
      <Router session={c.session} />
      <OpenForm />
      {ended && <Dialog label={words.ended.title}><div class="again"><h2>{words.ended.title}</h2><p>{words.ended.text}</p><Ways label={words.ended.go} then={begin} /></div></Dialog>}
    </>
  );
}

preloadPage();
const root = document.getElementById("console");
if (root !== null) render(publicPage() ?? <Console />, root);
