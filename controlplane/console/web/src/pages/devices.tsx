/** Host devices on the hosts page, in the launch form and in an instance's details. */
import { Gpu } from "lucide";
import type { VNode } from "preact";
import { cloud, useCloud, type Instance } from "../data/cloud.ts";
import { changeDevice, devicesInTags, grantedDevices, listInventory } from "../data/devices.ts";
import { accountName } from "../data/fleet-search.ts";
import { useLoaded } from "../data/hooks.ts";
import type { Device } from "../data/types.gen.ts";
import { addDeviceForm, instanceDevicesForm, removeDeviceForm, wipedForm } from "../forms/devices.ts";
import { FormButton } from "../parts/form-button.tsx";
import { openForm } from "../parts/form.ts";
import { Loading, Nothing } from "../parts/layout.tsx";
import { Condition, Mark } from "../parts/mark.tsx";
import { Part, ErrorMessage, Tick, useWork } from "../parts/parts.tsx";
import { useSorted } from "../parts/sorted.tsx";
import { deviceWords as w } from "../words/devices.ts";

/** The live stream has no events for devices, so the inventory is polled. */
const pollMillis = 3000;

function State({ d }: { d: Device }): VNode {
  const text = w.states[d.state] ?? d.state;
  if (d.state === "needs-wipe") return <span class="state"><Mark is="warn" />{text}</span>;
  const mark = d.state === "in-use" ? "running" : d.state === "releasing" ? "moving" : d.state === "out-of-service" ? "failed" : "stopped";
  return <Condition is={mark}>{text}</Condition>;
}

const userOf = (d: Device): string =>
  d.instance === undefined ? accountName(d.used_by ?? "") : cloud.fleet.Instances.find((i) => i.ID === d.instance)?.Name || d.instance;

function Line({ d }: { d: Device }): VNode {
  const [busy, error, run] = useWork();
  const unused = d.state !== "in-use" && d.state !== "releasing";
  const wipeable = unused && d.used_by !== undefined && d.account === undefined && d.no_wipe !== true;
  const toggle = (): void => run(() => changeDevice(d, d.disabled === true ? "enable" : "disable").then(() => cloud.refresh()));
  return (
    <tr>
      <td class="tall">{d.description}<p class="why">{d.id}</p></td>
      <td class="p2">{d.host_name}</td>
      <td class="tall">{d.class}{d.account !== undefined && <p class="why">{w.grantedTo(accountName(d.account))}</p>}</td>
      <td class="tall"><State d={d} />{d.reason !== undefined && <p class="why">{d.reason}</p>}<ErrorMessage of={error} /></td>
      <td class="p3">{userOf(d)}</td>
      <td class="num"><span class="row">
        {wipeable && <button class="btn small" onClick={() => openForm(wipedForm(d))}>{w.wiped.label}…</button>}
        <button class="btn small p2" disabled={busy} onClick={toggle}>{d.disabled === true ? w.enable : w.disable}</button>
        {unused && <button class="btn small p2" onClick={() => openForm(removeDeviceForm(d))}>{w.remove.label}…</button>}
      </span></td>
    </tr>
  );
}

/** The operator's inventory. Without a host, it has all hosts' devices and is its page's main content. */
export function Inventory({ host }: { host?: string }): VNode {
  const [all, failure] = useLoaded(listInventory, [useCloud().refreshed], { keep: true, pause: () => pollMillis, whileHidden: true });
  const devices = all?.filter((d) => host === undefined || d.host === host);
  const c = w.columns;
  const [headings, sorted] = useSorted("devices", devices ?? [], [
    [c.device, (d) => d.description], [c.host, (d) => d.host_name, "p2"], [c.class, (d) => d.class], [c.state, (d) => d.state], [c.user, userOf, "p3"],
  ]);
  return (
    <Part title={w.title} main={host === undefined} more={<span class="push"><FormButton main={host === undefined} label={w.add.action} form={addDeviceForm} /></span>}>
      <ErrorMessage of={failure} />
      {devices === undefined && failure === null && <Loading />}
      {devices?.length === 0 && (host === undefined ? <Nothing icon={Gpu} text={w.none} /> : <p class="quiet">{w.none}</p>)}
      {devices !== undefined && devices.length > 0 && (
        <table class="table devices">
          <thead><tr>{headings}<td /></tr></thead>
          <tbody>{sorted.map((d) => <Line key={`${d.host}/${d.id}`} d={d} />)}</tbody>
        </table>
      )}
    </Part>
  );
}

/** The devices that are granted to this account. The list is empty while it loads, and for a user who may not see it. */
const useGranted = (region: string): readonly string[] =>
  useLoaded(async () => (region === "" ? [] : grantedDevices(region)), [region], { clear: true })[0] ?? [];

/** The launch form's section, which is shown only to accounts with grants. */
export function DeviceFields({ region, chosen, set }: { region: string; chosen: readonly string[]; set: (names: string[]) => void }): VNode | null {
  const names = [...new Set([...useGranted(region), ...chosen])];
  if (names.length === 0) return null;
  return (
    <Part title={w.title}>
      {names.map((name) => (
        <Tick key={name} label={name} on={chosen.includes(name)} set={(on) => set(on ? [...chosen, name] : chosen.filter((other) => other !== name))} />
      ))}
      <p class="why">{w.launchHelp}</p>
    </Part>
  );
}

/** The row of an instance's details. */
export function DeviceSetting({ i }: { i: Instance }): VNode | null {
  const granted = useGranted(i.region), named = devicesInTags(i.tags);
  if (granted.length + named.length === 0) return null;
  const change = <button class="btn plain small" onClick={() => openForm(instanceDevicesForm(i, granted))}>{w.instance.action}…</button>;
  return <><dt>{w.title}</dt><dd class="setting">{named.join(", ") || w.instance.none}{i.state !== "terminated" && change}</dd></>;
}
