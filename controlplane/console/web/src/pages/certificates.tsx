/** The list of certificates. */
import type { VNode } from "preact";
import { acm, listCertificates, problemOf, type Summary } from "../data/certificates.ts";
import { requestCertificateForm, validationForm } from "../forms/certificates.tsx";
import { Called } from "../parts/cells.tsx";
import { List, formAction, type Row } from "../parts/list.tsx";
import { Condition } from "../parts/mark.tsx";
import { dateOnly } from "../words.ts";
import { pageWords } from "../words/pages.ts";
import { certificates as w } from "../words/certificates.ts";

async function certificateRow(region: string, c: Summary): Promise<Row> {
  const problem = await problemOf(region, c), requested = c.Type !== "IMPORTED";
  const shape = c.Status === "ISSUED" ? "running" : c.Status === "PENDING_VALIDATION" ? "pending" : "failed";
  const remove = { name: pageWords.lists.delete, sure: w.goes(c.DomainName), run: () => acm(region, "DeleteCertificate", { CertificateArn: c.CertificateArn }) };
  return {
    id: c.CertificateArn,
    cells: [
      <Called name={c.DomainName} id="" />,
      <><Condition is={shape}>{w.statuses[c.Status] ?? c.Status}</Condition>{problem !== "" && <p class="why reason">{problem}</p>}</>,
      requested ? w.requested : w.imported,
      c.NotAfter === undefined ? "" : <data value={c.NotAfter}>{dateOnly(new Date(c.NotAfter * 1000))}</data>,
    ],
    actions: [...(requested ? [formAction(w.validation, () => validationForm(region, c.CertificateArn))] : []), ...(c.InUse ? [] : [remove])],
  };
}

export const Certificates = (): VNode => (
  <List
    main polled title={w.title} none={w.none} create={[requestCertificateForm]}
    columns={[[w.columns.name], [w.columns.status, "tall"], [w.columns.type, "p3"], [w.columns.expires, "p2"]]}
    load={async (r) => Promise.all((await listCertificates(r)).map((c) => certificateRow(r, c)))}
  />
);
