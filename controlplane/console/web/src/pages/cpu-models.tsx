/** The CPU model of each zone, on the Hosts page. */
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import type { CPUModelGroup } from "../data/types.gen.ts";
import { useResource } from "../parts/answer.ts";
import { choicesOf, openForm, type Form } from "../parts/form.ts";
import { Mark } from "../parts/mark.tsx";
import { Part, ErrorMessage } from "../parts/parts.tsx";
import { cpuWords as w } from "../words/migration.ts";

const special = [{ value: "auto", label: w.auto }, { value: "current", label: w.current }, { value: "host", label: w.host }];

function modelForm(g: CPUModelGroup): Form {
  const names = new Set(cloud.hosts.filter((h) => g.Hosts?.includes(h.Name)).flatMap((h) => h.Processor?.Models.split(" ") ?? []));
  names.delete("");
  return {
    action: w.set,
    text: w.sets(g.Zone, g.Vendor),
    fields: [
      { kind: "select", name: "model", label: w.model, initial: g.Setting ? "current" : "auto", choices: [...special, ...choicesOf([...names])] },
      { kind: "text", name: "features", label: w.features, help: w.featuresHelp, optional: true, when: (v) => names.has(v.text("model")) },
    ],
    run: async (v) => {
      const model = v.text("model"), features = v.text("features").split(/[\s,]+/).filter((f) => f !== "");
      await json("operator/cpu-models", "PUT", { zone: g.Zone, vendor: g.Vendor, model, features });
    },
  };
}

export function CPUModels(): VNode | null {
  const [groups, failure] = useResource(() => json<readonly CPUModelGroup[]>("operator/cpu-models"), true);
  if (failure !== null) return <Part title={w.title}><ErrorMessage of={failure} /></Part>;
  if (groups === undefined || groups === null || groups.length === 0) return null;
  return (
    <Part title={w.title}>
      <table class="table cpu-models">
        <thead><tr><th>{w.columns.zone}</th><th class="p2">{w.columns.vendor}</th><th class="num p3">{w.columns.hosts}</th><th>{w.columns.model}</th><td /></tr></thead>
        <tbody>{groups.map((g) => (
          <tr key={`${g.Zone} ${g.Accel} ${g.Vendor}`}>
            <td>{g.Zone}</td>
            <td class="p2 quiet">{g.Vendor}, {g.Accel}</td>
            <td class="num p3">{g.Hosts?.length}</td>
            <td class="tall">
              <span class="state">{g.Notes?.some((n) => n.Warning) === true && <Mark is="warn" />}{g.Model.Name || w.own}</span>
              <p class="why">{g.Reason}</p>
              {g.Notes?.map((n) => <p key={n.Text} class="why">{n.Text}</p>)}
            </td>
            <td class="num"><button class="btn small" onClick={() => openForm(modelForm(g))}>{w.change}…</button></td>
          </tr>
        ))}</tbody>
      </table>
    </Part>
  );
}
