/** EC2 key pairs. */
import { launchWords } from "../words/launch.ts";
import { ec2, ignoring, tagged, type Params } from "./api.ts";
import { toBase64 } from "./encoding.ts";
import { canMakeKeys, isFromCommand, isPasted, makeKey, save } from "./key.ts";

/** Marks a key pair for which the user has no NAME.pem. */
const importedTag = "mica:imported";

const sendPublicKey = (region: string, name: string, text: string, more: Params = {}): Promise<unknown> =>
  ec2(region, "ImportKeyPair", { KeyName: name, PublicKeyMaterial: toBase64(text.trim()), ...more });

/** Imports the user's own public key. It refuses a private key without sending it. */
export async function importKeyPair(region: string, name: string, text: string): Promise<void> {
  if (/PRIVATE KEY|PuTTY-User-Key-File/.test(text)) throw new Error(launchWords.privateKey);
  const tag = tagged("key-pair", { [importedTag]: "true" });
  const imported = await ignoring(sendPublicKey(region, name, text, tag), "UnauthorizedOperation");
  if (imported === undefined) await sendPublicKey(region, name, text); // the user may be allowed to import but not to tag
}

/** Reports whether a key pair is known to have been imported, in the console or by `mica launch`. */
export async function isImported(region: string, name: string): Promise<boolean> {
  if (isPasted(name) || isFromCommand(name)) return true;
  return ec2(region, "DescribeKeyPairs", { KeyName: [name] }).then((n) => n.list("keySet")[0]?.tags()[importedTag] === "true", () => false);
}

/** Creates a key pair, in the browser if possible, and downloads the private key. Windows needs RSA to encrypt its password. */
export async function createKeyPair(region: string, name: string, KeyType: "ed25519" | "rsa" = "ed25519"): Promise<void> {
  if (KeyType === "rsa" || !canMakeKeys()) return save(`${name}.pem`, (await ec2(region, "CreateKeyPair", { KeyName: name, KeyType })).text("keyMaterial"));
  const pair = await makeKey(name);
  await sendPublicKey(region, name, pair.publicLine);
  save(`${name}.pem`, pair.privateFile);
}
