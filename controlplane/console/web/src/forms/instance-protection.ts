/** The form that changes an instance's protection and automatic recovery. */
import type { Instance } from "../data/cloud.ts";
import { protectionOf, setProtected, setRecovery } from "../data/protection.ts";
import type { Form } from "../parts/form.ts";
import { protectionWords as w } from "../words/instance-page.ts";

export async function protectionForm(i: Instance): Promise<Form> {
  const now = await protectionOf(i);
  return {
    action: w.open,
    fields: [
      { kind: "check", name: "terminate", label: w.terminate, help: w.terminateHelp, initial: now.terminate },
      { kind: "check", name: "stop", label: w.stop, help: w.stopHelp, initial: now.stop },
      { kind: "check", name: "recovery", label: w.recovery, help: w.recoveryHelp, initial: now.recovery },
    ],
    run: async (v) => {
      if (v.changed("terminate")) await setProtected(i, "terminate", v.checked("terminate"));
      if (v.changed("stop")) await setProtected(i, "stop", v.checked("stop"));
      if (v.changed("recovery")) await setRecovery(i, v.checked("recovery"));
    },
  };
}
