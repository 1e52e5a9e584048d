/** The texts of the list of certificates and its forms. */

export const certificates = {
  title: "Certificates",
  none: "No certificates.",
  columns: { name: "Domain name", status: "Status", type: "Type", expires: "Expires" },
  statuses: {
    ISSUED: "Issued", PENDING_VALIDATION: "Pending validation", FAILED: "Failed", VALIDATION_TIMED_OUT: "Validation timed out", EXPIRED: "Expired",
  } as Readonly<Record<string, string>>,
  requested: "Requested",
  imported: "Imported",
  renewalWaits: "The renewal waits for a validation record.",
  renewalFailed: (reason: string) => `The renewal failed (${reason}). It is tried again within an hour.`,
  goes: (name: string) => `The certificate for ${name} and its private key are deleted.`,
  request: "Request certificate",
  requestText: "The cloud's CA issues the certificate once each name has its validation record in a public hosted zone. It is renewed automatically.",
  names: "Domain names",
  namesHelp: "One name on each line, such as example.org or *.example.org.",
  algorithm: "Key",
  algorithms: { RSA_2048: "RSA 2048", EC_prime256v1: "ECDSA P-256", EC_secp384r1: "ECDSA P-384" },
  validation: "Validation",
  createRecords: "Create validation records",
  validationText: "Each name needs a CNAME record in a public hosted zone. Keep the records, because renewals need them too.",
  validated: "Validated",
  notValidated: "Not validated",
  record: "Record name",
  value: "CNAME value",
  noZone: (name: string) => `You have no public hosted zone for ${name}. Create a public hosted zone under Network > DNS, or ask the zone's owner to add the record.`,
};
