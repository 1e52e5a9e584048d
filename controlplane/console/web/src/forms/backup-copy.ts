/** The form that copies a recovery point, and the fields for the copies of a plan's rule. */
import { backup, idOf, nameOf, regionOf, type CopyAction, type Point } from "../data/aws-backup.ts";
import { cloud } from "../data/cloud.ts";
import { roleARN } from "../data/service-role.ts";
import { choicesOf, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { awsBackupWords as w } from "../words/aws-backup.ts";
import { defaultRole, ensureVault, roleField } from "./backup-destination.ts";

/** Lists the form's own region last, so that the first choice is one that can protect. */
const regionChoices = async (v: Values) => choicesOf([...cloud.regions.filter((region) => region !== v.region), v.region]);

function destinationFields(old?: CopyAction): FormField[] {
  const days = old?.Lifecycle?.DeleteAfterDays ?? 0;
  return [
    {
      kind: "select", name: "copyRegion", label: w.copy.region, help: w.copy.regionHelp, choices: regionChoices,
      ...(old && { initial: regionOf(old.DestinationBackupVaultArn) }),
    },
    { kind: "text", name: "copyVault", label: w.copy.vault, help: w.vault.help, initial: old ? idOf(old.DestinationBackupVaultArn) : "Copies" },
    { kind: "number", name: "copyDays", label: w.copy.keep, help: w.copy.keepHelp, min: 1, optional: true, ...(days > 0 && { initial: days }) },
  ];
}

/** Creates the destination vault if it is missing. */
async function prepareCopy(v: Values, work: Work, old?: CopyAction): Promise<CopyAction> {
  const region = v.text("copyRegion"), vault = v.text("copyVault"), days = v.number("copyDays");
  await ensureVault(region, vault, work);

  // The field cannot show -1, which keeps a copy forever.
  const Lifecycle = old && !v.changed("copyDays") ? old.Lifecycle : days > 0 ? { DeleteAfterDays: days } : undefined;
  return {
    DestinationBackupVaultArn: `arn:aws:backup:${region}:${cloud.session?.account ?? ""}:backup-vault:${vault}`,
    ...(Lifecycle && { Lifecycle }),
  };
}

/** The fields edit a rule's first copy. */
export const copyFields = ([first]: readonly CopyAction[] = []): FormField[] => [
  { kind: "check", name: "copy", label: w.copy.each, initial: first !== undefined },
  ...destinationFields(first).map((field) => ({ ...field, when: (v: Values) => v.checked("copy") })),
];

export const copyChanged = (v: Values): boolean => v.changed("copy", "copyRegion", "copyVault", "copyDays");

/** Returns a rule's copies as `copyFields` describe them. */
export async function copyActionsOf(v: Values, work: Work, [first, ...others]: readonly CopyAction[] = []): Promise<CopyAction[]> {
  return v.checked("copy") ? [await prepareCopy(v, work, first), ...others] : others;
}

export const copyForm = (region: string, p: Point): Form => ({
  action: w.copy.of(nameOf(p)), submit: w.copy.action, text: w.copy.text, region,
  fields: [...destinationFields(), roleField],
  run: async (v, work) => {
    const IamRoleArn = await roleARN(v.text("role"), defaultRole, work);
    const destination = await prepareCopy(v, work);
    await backup(region, "PUT", "copy-jobs", {
      RecoveryPointArn: p.RecoveryPointArn, SourceBackupVaultName: p.BackupVaultName, IamRoleArn, ...destination,
    });
    go("/backup-jobs");
  },
});
