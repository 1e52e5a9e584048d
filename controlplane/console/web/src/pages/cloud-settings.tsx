/** The settings of the whole cloud, and the test of the mail server. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import type { CloudSetting } from "../data/types.gen.ts";
import { useAnswer } from "../parts/answer.ts";
import { Finding } from "../parts/findings.tsx";
import { openForm, type Form } from "../parts/form.ts";
import { Head } from "../parts/head.tsx";
import { Loading, Panel } from "../parts/layout.tsx";
import { openMachineForm } from "../parts/machine-access.tsx";
import { ErrorMessage } from "../parts/parts.tsx";
import { settingWords as w } from "../words/machines.ts";

const machineAccess = "machine-access";

const settingForm = (s: CloudSetting): Form => ({
  action: w.changeSetting(w.titleOf(s.name)),
  submit: w.save,
  text: (v) => (
    <>
      <p>{s.description}.</p>
      {s.name === machineAccess && v.text("value") === "any" && <Finding is="warn">{w.anyWarning}</Finding>}
    </>
  ),
  fields: [{
    kind: "select", name: "value", label: w.columns.value, initial: s.value,
    choices: (s.allowed_values ?? []).map((value) => ({ value, label: w.valueOf(s.name, value) })),
  }],
  run: async (v) => {
    if (v.changed("value")) await json(`operator/cloud-settings/${s.name}`, "PUT", { value: v.text("value") });
  },
});

const mailForm: Form = {
  action: w.sendMail,
  fields: [{ kind: "text", name: "to", label: w.to, placeholder: "amy@example.org" }],
  run: async (v, work) => {
    const { server } = await json<{ server: string }>("operator/mail/test", "POST", { to: v.text("to") });
    work.show(<p>{w.accepted(server, v.text("to"))}</p>);
  },
};

function Line({ s }: { s: CloudSetting }): VNode {
  const open = s.name === machineAccess ? openMachineForm : openForm;
  return (
    <tr>
      <td class="tall"><b>{w.titleOf(s.name)}</b> <span class="tag">{s.name}</span><p class="why">{s.description}.</p></td>
      <td class="tall">{w.valueOf(s.name, s.value)}</td>
      <td class="num deeds"><button class="btn small" onClick={() => open(settingForm(s))}>{w.change}…</button></td>
    </tr>
  );
}

export function CloudSettings(): VNode {
  const [settings, failure] = useAnswer(() => json<CloudSetting[]>("operator/cloud-settings"));
  return (
    <>
      <Head />
      <Panel title={w.cloud}>
        <ErrorMessage of={failure} />
        {settings === undefined && failure === null && <Loading />}
        {settings !== undefined && (
          <table class="table">
            <thead><tr><th>{w.columns.setting}</th><th>{w.columns.value}</th><td /></tr></thead>
            <tbody>{settings.map((s) => <Line key={s.name} s={s} />)}</tbody>
          </table>
        )}
      </Panel>
      <Panel title={w.mail} more={<button class="push btn small" onClick={() => openForm(mailForm)}>{w.sendMail}…</button>}>
        <p class="quiet">{w.mailText}</p>
      </Panel>
    </>
  );
}
