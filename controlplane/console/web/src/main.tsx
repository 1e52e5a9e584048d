import { render, type VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import "@xterm/xterm/css/xterm.css";
import "./tokens.css";
import "./components.css";
import "./pages.css";
import { json, onSessionEnd } from "./data/api.ts";
import { cloud, useCloud } from "./data/cloud.ts";
import { comeBack } from "./data/issuer.ts";
import type { Session } from "./data/types.gen.ts";
import { endVisit } from "./data/visit.ts";
import { OpenForm } from "./parts/form-dialog.tsx";
import { Dialog } from "./parts/parts.tsx";
import { go, useRoute } from "./parts/route.ts";
import { Home } from "./pages/home.tsx";
import { Instances } from "./pages/instances.tsx";
import { Later } from "./parts/later.tsx";
import { SignIn, Ways } from "./pages/signin.tsx";
import { words } from "./words.ts";

/** Home and the list of instances come with the first view, the other pages when they are opened. */
function Page(): VNode {
  const [, place, id = "", tab = ""] = useRoute().pathname.split("/");
  const allAccounts = place === "instances" && id === "" && new URLSearchParams(location.search).get("accounts") === "all";
  if (allAccounts) return <Later key="fleet" load={async () => (await import("./pages/fleet.tsx")).AllInstances} with={{}} />;
  if (place === "instances") return id === "" ? <Instances /> : <Later key={id} load={async () => (await import("./pages/instance.tsx")).InstancePage} with={{ id, tab }} />;
  if (place === "network") return <Later key={place} load={async () => (await import("./pages/network.tsx")).Network} with={{ tab: id }} />;
  if (place === "storage" && tab !== "") return <Later key="files" load={async () => (await import("./pages/file-systems.tsx")).FileSystemPage} with={{ region: id, id: tab }} />;
  if (place === "storage") return <Later key={place} load={async () => (await import("./pages/storage.tsx")).Storage} with={{}} />;
  if (place === "buckets") return <Later key={place} load={async () => (await import("./pages/buckets.tsx")).Buckets} with={{ bucket: id, tab }} />;
  if (place === "costs" && id === "advice") return <Later key={id} load={async () => (await import("./pages/advice.tsx")).AdvicePage} with={{}} />;
  if (place === "images") return <Later key={place} load={async () => (await import("./pages/images.tsx")).Images} with={{}} />;
  if (place === "access" && (id === "users" || id === "roles") && tab !== "") return <Later key={`${id} ${tab}`} load={async () => (await import("./pages/identity.tsx")).Identity} with={{ kind: id, name: decodeURIComponent(tab) }} />;
  if (place === "access") return <Later key={place} load={async () => (await import("./pages/access.tsx")).Access} with={{}} />;
  if (place === "experiments") return <Later key={place} load={async () => (await import("./pages/experiments.tsx")).Experiments} with={{ region: id }} />;
  if (place === "secrets") return <Later key={place} load={async () => (await import("./pages/secrets.tsx")).Secrets} with={{ region: id }} />;
  if (place === "tags") return <Later key={place} load={async () => (await import("./pages/tags.tsx")).Tags} with={{}} />;
  if (place === "launch") return <Later key={place} load={async () => (await import("./pages/launch.tsx")).Launch} with={{}} />;
  if (place === "hosts") return <Later key={place} load={async () => (await import("./pages/hosts.tsx")).Hosts} with={{}} />;
  if (place === "backups") return <Later key={place} load={async () => (await import("./pages/backups.tsx")).Backups} with={{ id }} />;
  if (place === "accounts" && id !== "") return <Later key={id} load={async () => (await import("./pages/account-state.tsx")).AccountState} with={{ id }} />;
  if (place === "accounts") return <Later key={place} load={async () => (await import("./pages/accounts.tsx")).Accounts} with={{}} />;
  if (place === "costs" && id === "prices") return <Later key={id} load={async () => (await import("./pages/prices.tsx")).Prices} with={{}} />;
  if (place === "costs" && id === "commitments") return <Later key={id} load={async () => (await import("./pages/commitments.tsx")).Commitments} with={{}} />;
  if (place === "costs" && id === "budgets") return <Later key={id} load={async () => (await import("./pages/budgets.tsx")).Budgets} with={{}} />;
  if (place === "costs") return <Later key={place} load={async () => (await import("./pages/costs.tsx")).Costs} with={{}} />;
  if (place === "classes") return <Later key={`${place} ${id}`} load={async () => (await import("./pages/classes.tsx")).Classes} with={{ name: decodeURIComponent(id) }} />;
  if (place === "find") return <Later key={place} load={async () => (await import("./pages/find.tsx")).Find} with={{}} />;
  if (place === "scaling") return <Later key={`${place} ${id} ${tab}`} load={async () => (await import("./pages/scaling.tsx")).Scaling} with={{ region: id, name: decodeURIComponent(tab) }} />;
  if (place === "commands") return <Later key={`${place} ${tab}`} load={async () => (await import("./pages/commands.tsx")).Commands} with={{ region: id, id: tab }} />;
  if (place === "monitoring") return <Later key={`${place} ${id}`} load={async () => (await import("./pages/monitoring.tsx")).Monitoring} with={{ name: decodeURIComponent(id) }} />;
  if (place === "account") return <Later key={place} load={async () => (await import("./pages/account.tsx")).Account} with={{ tab: id }} />;
  if (place === "learn") return <Later key={place} load={async () => (await import("./pages/learn.tsx")).Learn} with={{ lesson: id }} />;
  return <Home />;
}

function Console(): VNode | null {
  const c = useCloud();
  const [asked, setAsked] = useState(false);
  const [ended, setEnded] = useState(false);
  const [error, setError] = useState<unknown>(null); // of a sign-in link, or of what an issuer sent
  const begin = (s: Session): void => {
    setEnded(false);
    // The most used pages are fetched behind the first view, so that they open at once.
    void cloud.begin(s).then(() => Promise.all([import("./pages/instance.tsx"), import("./pages/launch.tsx"), import("./pages/network.tsx"), import("./pages/storage.tsx")])).catch(() => {});
  };
  useEffect(() => {
    onSessionEnd(() => (cloud.session?.visit === undefined ? setEnded(cloud.session !== null) : endVisit(cloud.session.visit)));
    const code = location.hash.match(/^#code=([\w-]+)$/)?.[1]; // of a link that `mica console-login` printed
    const vouched = comeBack(location.hash);
    if (code !== undefined || vouched !== null) go("/", true);
    (vouched ?? (code !== undefined ? json<Session>("session", "POST", { Link: code }) : json<Session>("session"))).then(begin, (e: unknown) => setError(vouched === null && code === undefined ? null : e)).finally(() => setAsked(true));
  }, []);
  if (c.session === null) return asked ? <SignIn then={begin} error={error} /> : null;
  return (
    <>
      <Page />
      <OpenForm />
      {ended && <Dialog label={words.ended.title}><div class="again"><h2>{words.ended.title}</h2><p>{words.ended.text}</p><Ways label={words.ended.go} then={begin} /></div></Dialog>}
    </>
  );
}

const root = document.getElementById("console");
const join = <Later load={async () => (await import("./pages/join.tsx")).Join} with={{}} />;
if (root !== null) render(location.pathname === "/join" ? join : <Console />, root);
