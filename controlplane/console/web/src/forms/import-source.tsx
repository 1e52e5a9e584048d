/** The form that connects to a source of machines. For a source that the server cannot reach, it gives the command. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { libvirtAddress, proxmoxAddress, vmwareAddress, vmxAddress } from "../data/import-address.ts";
import { sh } from "../data/shell.ts";
import type { ImportKeys, ImportSource } from "../data/types.gen.ts";
import { labelled, openForm, type Form, type FormField, type Values } from "../parts/form.ts";
import { Command } from "../parts/parts.tsx";
import { importWords as w } from "../words/import.ts";
import { listMachines, type Listing } from "./import.tsx";

type Kind = keyof typeof w.kinds;

const is = (...kinds: readonly Kind[]) => (v: Values): boolean => kinds.includes(v.text("kind") as Kind);
const usesServerKey = is("proxmox", "libvirt");
const usesSSH = is("proxmox", "libvirt", "vmx");
const usesPassword = is("vcenter", "esxi");
const needsCommand = is("vmx", "mine");

const isOVA = (v: Values): boolean => /\.ov[af]$/i.test(v.text("file") || v.text("ownFile"));

const fields: readonly FormField[] = [
  { kind: "select", name: "kind", label: w.kind, choices: labelled(w.kinds), initial: "proxmox" },
  { kind: "text", name: "host", label: w.host, placeholder: "host1.example.org", when: (v) => usesSSH(v) || usesPassword(v) },
  { kind: "text", name: "user", label: w.user, initial: "root", when: (v) => usesSSH(v) || is("esxi")(v) },
  { kind: "number", name: "port", label: w.port, initial: 22, min: 1, max: 65535, when: usesSSH },

  { kind: "text", name: "vcenterUser", label: w.user, placeholder: "administrator@vsphere.local", when: is("vcenter") },
  { kind: "password", name: "password", label: w.password, help: w.passwordHelp, when: usesPassword },
  { kind: "text", name: "inventory", label: w.inventory, help: w.inventoryHelp, placeholder: "Datacenter/Cluster/esxi1", when: is("vcenter") },
  { kind: "number", name: "httpsPort", label: w.httpsPort, initial: 443, min: 1, max: 65535, when: usesPassword },
  { kind: "check", name: "noVerify", label: w.noVerify, help: w.noVerifyHelp, when: usesPassword },

  { kind: "text", name: "vmx", label: w.vmx, placeholder: "/vmfs/volumes/datastore1/web/web.vmx", when: is("vmx") },
  { kind: "text", name: "file", label: w.file, help: w.fileHelp, placeholder: "/srv/export/server.ova", when: is("file") },
  { kind: "text", name: "ownFile", label: w.file, help: w.fileHelp, placeholder: "Downloads/server.ova", when: is("mine") },
  { kind: "check", name: "v2v", label: w.v2v, when: isOVA },
];

function addressOf(v: Values): string {
  const at = { host: v.text("host"), user: v.text("user") || v.text("vcenterUser"), port: v.number("port") || v.number("httpsPort") };
  const verify = !v.checked("noVerify");
  const addresses: Record<Kind, string> = {
    proxmox: proxmoxAddress(at),
    libvirt: libvirtAddress(at),
    local: "qemu:///system",
    vcenter: vmwareAddress(at, v.text("inventory"), verify),
    esxi: vmwareAddress(at, null, verify),
    vmx: vmxAddress(at, v.text("vmx")),
    file: v.text("file"),
    mine: v.text("ownFile").replace(/^-/, "./-"), // or the command would take it for a flag
  };
  return addresses[v.text("kind") as Kind];
}

/** Returns the command for the user's own machine. */
function commandOf(v: Values): string {
  const address = addressOf(v);
  const home = is("mine")(v) && address.startsWith("~/"); // a shell expands only a tilde that is not quoted
  return [
    home ? sh`mica import ~/${address.slice(2)}` : sh`mica import ${address}`,
    v.checked("v2v") && "--v2v",
    cloud.regions.length > 1 && sh`--region ${v.region}`,
  ].filter((part) => part !== false).join(" ");
}

function OwnCommand({ v }: { v: Values }): VNode {
  const converts = is("vmx")(v) || v.checked("v2v") || /\.vmx$/i.test(v.text("ownFile"));
  return (
    <div class="work">
      <p>{w.notes[v.text("kind")]}</p>
      <p>{w.install}</p>
      <Command text={converts ? sh`sudo apt install qemu-utils virt-v2v nbdkit libnbd-bin` : sh`sudo apt install qemu-utils`} />
      <p>{w.signIn}</p>
      <Command text={sh`mica login ${location.origin}`} />
      <p>{w.runThere}</p>
      <Command text={commandOf(v)} />
    </div>
  );
}

function Instructions({ keys, user }: { keys: ImportKeys; user: string }): VNode {
  const type = keys.host_key.startsWith("ssh-ed25519") ? "ed25519" : keys.host_key.startsWith("ecdsa") ? "ecdsa" : "rsa";
  return (
    <div class="work">
      <p>{w.authorize(user)}</p>
      <Command text={sh`mkdir -p ~/.ssh && echo ${keys.server_key} >> ~/.ssh/authorized_keys`} />
      <p>{w.compare}</p>
      <Command text={sh`ssh-keygen -lf ${`/etc/ssh/ssh_host_${type}_key.pub`}`} />
      <p><code class="fingerprint">{keys.fingerprint}</code></p>
    </div>
  );
}

/** `found` gets the source's machines. */
export function sourceForm(found: (listing: Listing) => void): Form {
  const trustForm = (source: ImportSource, keys: ImportKeys, entered: Values): Form => ({
    action: w.trust(entered.text("host")),
    submit: w.list,
    wide: true,
    back: () => form,
    text: <Instructions keys={keys} user={entered.text("user")} />,
    fields: [{ kind: "check", name: "matches", label: w.matches }],
    run: async (v, work) => {
      if (!v.checked("matches")) throw new Error(w.unconfirmed);
      work.progress(w.listing);
      found(await listMachines({ ...source, host_key: keys.host_key }));
    },
  });

  const form: Form = {
    action: w.choose,
    submit: w.next,
    regional: true,
    text: (v) => w.notes[v.text("kind")] ?? w.serverReads,
    fields,
    run: async (v, work) => {
      if (needsCommand(v)) return work.show(<OwnCommand v={v} />);

      const source = { address: addressOf(v), region: v.region, v2v: v.checked("v2v"), ...(usesPassword(v) && { password: v.raw("password") }) };
      work.progress(w.connecting);
      if (!usesServerKey(v)) return found(await listMachines(source));

      openForm(trustForm(source, await json("operator/imports/keys", "POST", source), v));
    },
  };
  return form;
}
