/** The form that adds an MFA device for the user who is signed in. */
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { hasCode, ignoring, messageOf, type Node } from "../data/api.ts";
import { callIAM, createDevice, deviceName } from "../data/iam.ts";
import type { Form } from "../parts/form.ts";
import { Copy } from "../parts/parts.tsx";
import { mfa as w } from "../words/access.ts";

/** Shows a device's secret. `closed` runs when the form is no longer shown. */
function Secret({ device, closed }: { device: Node; closed: () => void }): VNode {
  useEffect(() => closed, []);
  const secret = atob(device.text("Base32StringSeed"));
  return (
    <div class="stack">
      <p>{w.scan}</p>
      <img class="qr" src={`data:image/png;base64,${device.text("QRCodePNG")}`} alt={w.picture} />
      <div><code class="mfa-secret">{secret.replace(/.{4}(?!$)/g, "$& ")}</code> <Copy text={() => secret}>{w.copy}</Copy></div>
    </div>
  );
}

function codeOf(typed: string): string {
  const code = typed.replace(/\s/g, "");
  if (!/^\d{6}$/.test(code)) throw new Error(w.digits);
  return code;
}

/**
 * Creates a device and returns the form that enables it. After wrong codes the user can try again. If the form closes
 * without success, the device is deleted, and `failed` is called if that is not possible.
 */
export async function addDevice(user: string, failed: (e: Error) => void): Promise<Form> {
  const device = await createDevice(user), serial = device.text("SerialNumber");
  let enabled = false;
  const discard = (): void => {
    if (enabled) return;
    // These codes mean that a setup in another tab has taken the device over.
    ignoring(callIAM("DeleteVirtualMFADevice", { SerialNumber: serial }), "NoSuchEntity", "DeleteConflict")
      .catch((e: unknown) => failed(new Error(w.leftOver(deviceName(serial), messageOf(e)))));
  };
  return {
    action: w.add,
    text: <Secret device={device} closed={discard} />,
    fields: [{ kind: "text", name: "first", label: w.first }, { kind: "text", name: "second", label: w.second, help: w.secondHelp }],
    run: async (v, work) => {
      const codes = { AuthenticationCode1: codeOf(v.raw("first")), AuthenticationCode2: codeOf(v.raw("second")) };
      await callIAM("EnableMFADevice", { UserName: user, SerialNumber: serial, ...codes }).catch((e: unknown) => {
        throw hasCode(e, "InvalidAuthenticationCode") ? new Error(w.wrong) : e;
      });
      enabled = true;
      work.show(<p>{w.enabled}</p>);
    },
  };
}
