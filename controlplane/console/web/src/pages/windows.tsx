/** How to log in to a Windows instance. */
import type { VNode } from "preact";
import { ec2 } from "../data/api.ts";
import type { Instance } from "../data/cloud.ts";
import { decryptPassword } from "../data/windows-password.ts";
import { FormButton } from "../parts/form-button.tsx";
import type { Form } from "../parts/form.ts";
import { Copy } from "../parts/parts.tsx";
import { windowsWords as w } from "../words/windows.ts";

/** A key file has a few KiB. The limit keeps a wrongly chosen disk image out of memory. */
const maxKeyFile = 64 << 10;

const passwordForm = (i: Instance): Form => ({
  action: w.getPassword,
  text: w.getPasswordText(i.key),
  fields: [{ kind: "file", name: "key", label: w.keyFile, help: w.keyFileHelp }],
  run: async (v, work) => {
    const data = (await ec2(i.region, "GetPasswordData", { InstanceId: i.id })).text("passwordData");
    if (data === "") throw new Error(w.notYet);
    const password = decryptPassword(data, (await v.file("key")?.slice(0, maxKeyFile).text()) ?? "");
    work.show(<><p>{w.password}</p><p class="row"><code>{password}</code><Copy text={() => password} /></p></>);
  },
});

export const WindowsLogin = ({ i }: { i: Instance }): VNode => (
  <>
    {i.publicAddress !== "" && <p class="why">{w.remoteDesktop(i.publicAddress)}</p>}
    {i.key !== "" && <div class="row"><FormButton label={w.getPassword} form={() => passwordForm(i)} /></div>}
  </>
);
