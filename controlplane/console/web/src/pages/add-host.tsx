/** Adding a host: opens the cluster port if necessary, creates a token, and waits for the host. */
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { answerFile, type NewMachine } from "../data/answer-file.ts";
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { createToken, joining, openClusterPort } from "../data/joining.ts";
import { save } from "../data/key.ts";
import { sh } from "../data/shell.ts";
import type { Host, Joining, JoinToken } from "../data/types.gen.ts";
import { openForm, type Form, type FormField, type Values } from "../parts/form.ts";
import { Condition } from "../parts/mark.tsx";
import { Command, ErrorMessage, useWork } from "../parts/parts.tsx";
import { moment } from "../words.ts";
import { addHost as w } from "../words/add-host.ts";

/** The button that starts the dialog. */
export function AddHost(): VNode {
  const [, error, run] = useWork();
  const start = (): void => run(async () => openForm(addHostForm(await joining())));
  return <><button class="btn main push" onClick={start}>{w.action}</button><ErrorMessage of={error} /></>;
}

const usesInstaller = (v: Values): boolean => v.checked("installer");
const isStatic = (v: Values): boolean => usesInstaller(v) && !["", "dhcp"].includes(v.text("machineAddress").toLowerCase());

const machineFields: FormField[] = [
  { kind: "check", name: "installer", label: w.installer, help: w.installerHelp },
  { kind: "text", name: "hostname", label: w.hostname, optional: true, when: usesInstaller },
  { kind: "text", name: "disks", label: w.disks, help: w.disksHelp, optional: true, when: usesInstaller },
  { kind: "text", name: "machineAddress", label: w.machineAddress, help: w.machineAddressHelp, optional: true, when: usesInstaller },
  { kind: "text", name: "gateway", label: w.gateway, optional: true, when: isStatic },
  { kind: "lines", name: "sshKeys", label: w.sshKeys, optional: true, when: usesInstaller },
  { kind: "number", name: "hours", label: w.hours, initial: 24, min: 1, max: 720, when: usesInstaller },
];

function machineOf(v: Values): NewMachine {
  const split = (name: string, at: RegExp): string[] => v.text(name).split(at).map((part) => part.trim()).filter((part) => part !== "");
  return {
    hostname: v.text("hostname"), disks: split("disks", /[,\s]/), address: v.text("machineAddress"), gateway: v.text("gateway"),
    sshKeys: split("sshKeys", /\n/),
  };
}

function addHostForm(before: Joining): Form {
  const closed = before.Address === "";
  const choices = (before.Choices ?? []).map((c) => ({ value: c.Address, label: w.choice(c.Address, c.Interface) }));
  const portFields: FormField[] = [
    { kind: "select", name: "address", label: w.address, help: w.addressHelp, choices, initial: choices[0]?.value ?? "" },
    { kind: "number", name: "port", label: w.port, help: w.portHelp, initial: 7443, min: 1, max: 65535 },
  ];
  return {
    action: w.action,
    text: closed ? <><p>{w.opensPort}</p><p>{w.restarts}</p></> : w.token,
    fields: [...(closed ? portFields : []), ...machineFields],
    run: async (v, work) => {
      const address = `${v.text("address")}:${v.number("port")}`;
      if (closed) work.progress(w.restarting);
      const server = closed ? await openClusterPort(address) : before;
      const token = await createToken(usesInstaller(v) ? v.number("hours") : 1);
      work.show(usesInstaller(v) ? <Answers server={server} token={token} machine={machineOf(v)} /> : <Commands server={server} token={token} />);
    },
  };
}

function Commands({ server, token }: { server: Joining; token: JoinToken }): VNode {
  const url = `https://${server.Address}`;
  return (
    <>
      <div class="field"><p>{w.install(server.Version)}</p><Command text="apt install ./mica_*.deb" /></div>
      <div class="field"><p>{w.join}</p><Command text={sh`mica init --start --join ${url} --token ${token.Token}`} /></div>
      <div class="field"><p>{w.foreground}</p><Command text={sh`mica agent --join ${url} --token ${token.Token}`} /></div>
      <p class="quiet">{w.expires(moment(new Date(token.Expires)))}</p>
      <Arrival token={token.ID} />
    </>
  );
}

function Answers({ server, token, machine }: { server: Joining; token: JoinToken; machine: NewMachine }): VNode {
  const download = (): void => save("mica-install.yaml", answerFile(machine, `https://${server.Address}`, token.Token, server.Version), "application/yaml");
  return (
    <>
      <p>{w.saveAnswers(server.Version)}</p>
      <p><button type="button" class="btn" onClick={download}>{w.download}</button></p>
      <p class="quiet">{w.expires(moment(new Date(token.Expires)))}</p>
      <Arrival token={token.ID} />
    </>
  );
}

/** Shows whether the host that used a token is up. */
function Arrival({ token }: { token: string }): VNode {
  const [seen, error] = useLoaded(async () => {
    const id = (await joining(token)).UsedBy;
    const hosts = id === "" ? [] : await json<Host[]>("operator/hosts");
    return { joined: id !== "", host: hosts.find((h) => h.ID === id) };
  }, [token], { keep: true, whileHidden: true, pause: (now) => (now?.host?.Up === true ? null : 1000) });
  const up = seen?.host?.Up === true;
  useEffect(() => void (up && cloud.refresh()), [up]);
  const text = up ? w.up(seen.host?.Name ?? "") : seen?.joined ? w.connecting : w.waiting;
  return <><p role="status"><Condition is={up ? "running" : "pending"}>{text}</Condition></p><ErrorMessage of={error} /></>;
}
