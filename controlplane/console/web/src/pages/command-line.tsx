/** The downloads and commands with which a user reaches this cloud from a terminal. */
import { Download } from "lucide";
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { useCloud } from "../data/cloud.ts";
import { useLoaded } from "../data/hooks.ts";
import { sh } from "../data/shell.ts";
import type { Downloads } from "../data/types.gen.ts";
import { Head } from "../parts/head.tsx";
import { Icon } from "../parts/icon.tsx";
import { Loading, Panel } from "../parts/layout.tsx";
import { Command, ErrorMessage } from "../parts/parts.tsx";
import { helpWords as w } from "../words/help.ts";
import { bytes } from "../words/sizes.ts";

const caFile = "mica-ca.pem";

export function CommandLine(): VNode {
  const region = useCloud().firstRegion;
  const [offer, error] = useLoaded(() => json<Downloads>("downloads"), []);
  if (offer === undefined) return <><Head />{error === null ? <Loading /> : <ErrorMessage of={error} />}</>;

  const endpoint = location.origin;
  return (
    <>
      <Head />
      <div class="command-line">
        <Panel title={w.install}>
          <p>{w.program(offer.architecture, bytes(offer.bytes))}</p>
          <div class="row wrap">
            <a class="btn main" href="/console/downloads/mica" download="mica"><Icon of={Download} />{w.download}</a>
            {offer.has_licenses && <a href="/console/downloads/licenses.txt" download>{w.licenses}</a>}
            <a href="/manual/how-to/client#install-the-client">{w.otherSystems}</a>
          </div>
          {!offer.has_licenses && <p>{w.noLicenses}</p>}
          <Command text={sh`sudo install mica /usr/local/bin/`} />
        </Panel>
        <Panel title={w.signIn}>
          <p>{w.signInText}</p>
          <Command text={sh`mica login ${endpoint}`} />
          <Command text={sh`mica ls`} />
        </Panel>
        <Panel title={w.aws}>
          <p>{w.awsText}</p>
          <Command text={sh`aws --profile mica --endpoint-url ${endpoint} ec2 describe-instances`} />
        </Panel>
        <Panel title={w.ownKey}>
          <p>{w.ownKeyText}</p>
          <Command text={sh`export AWS_ENDPOINT_URL=${endpoint} AWS_DEFAULT_REGION=${region}`} />
          {offer.has_ca && (
            <>
              <p>{w.caText}</p>
              <div><a class="btn" href="/console/downloads/ca.pem" download={caFile}><Icon of={Download} />{w.downloadCA}</a></div>
              <Command text={sh`export AWS_CA_BUNDLE="$PWD"/${caFile}`} />
            </>
          )}
        </Panel>
      </div>
    </>
  );
}
