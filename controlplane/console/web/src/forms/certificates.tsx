/** Forms that request a certificate and validate its names. */
import { acm, createValidationRecords, describeCertificate } from "../data/certificates.ts";
import { labelled, type Form } from "../parts/form.ts";
import { Condition } from "../parts/mark.tsx";
import { certificates as w } from "../words/certificates.ts";

export const requestCertificateForm: Form = {
  action: w.request, text: w.requestText, regional: true,
  fields: [
    { kind: "lines", name: "names", label: w.names, help: w.namesHelp },
    { kind: "select", name: "key", label: w.algorithm, initial: "RSA_2048", choices: labelled(w.algorithms) },
  ],
  run: async (v) => {
    const [DomainName = "", ...others] = v.text("names").split(/[\s,]+/).filter((name) => name !== ""), KeyAlgorithm = v.text("key");
    await acm(v.region, "RequestCertificate", { DomainName, SubjectAlternativeNames: others.length > 0 ? others : undefined, KeyAlgorithm, ValidationMethod: "DNS" });
  },
};

export async function validationForm(region: string, arn: string): Promise<Form> {
  const detail = await describeCertificate(region, arn), all = (detail.RenewalSummary ?? detail).DomainValidationOptions;
  return {
    action: w.createRecords,
    text: (
      <>
        <p>{w.validationText}</p>
        {all.map((v) => (
          <div key={v.DomainName}>
            <p>
              <b>{v.DomainName}</b>{" "}
              {v.ValidationStatus === "SUCCESS" ? <Condition is="running">{w.validated}</Condition> : <Condition is="pending">{w.notValidated}</Condition>}
            </p>
            <p class="why reason">{w.record}: {v.ResourceRecord.Name}<br />{w.value}: {v.ResourceRecord.Value}</p>
          </div>
        ))}
      </>
    ),
    run: () => createValidationRecords(all),
  };
}
