/** Sign-in through an OpenID Connect issuer. The issuer redirects back with a token in the URL fragment, which stays in the browser. */
import { json } from "./api.ts";
import { words } from "../words.ts";
import { fromBase64, randomHex } from "./encoding.ts";
import type { Session } from "./types.gen.ts";

/** The sign-in request, which is stored until the issuer redirects back. */
interface Asked { readonly state: string; readonly nonce: string; readonly Account: string; readonly Role: string }

const key = "issuer";

/** Redirects the browser to the issuer. */
export async function leaveFor(Account: string, Role: string): Promise<void> {
  const to = await json<{ at: string; client: string }>(`issuer?${new URLSearchParams({ account: Account, role: Role })}`);
  const asked: Asked = { state: randomHex(16), nonce: randomHex(16), Account, Role };
  sessionStorage.setItem(key, JSON.stringify(asked));
  const url = new URL(to.at);
  for (const [k, v] of Object.entries({ response_type: "id_token", response_mode: "fragment", scope: "openid email", client_id: to.client, redirect_uri: `${location.origin}/`, state: asked.state, nonce: asked.nonce })) url.searchParams.set(k, v);
  location.assign(url);
}

interface Claims { readonly nonce?: string }

/** Reads a token's claims. The server verifies the signature. */
function claimsOf(token: string): Claims {
  return JSON.parse(new TextDecoder().decode(fromBase64(token.split(".")[1] ?? ""))) as Claims;
}

/** Signs in with the issuer's token. Returns null if no issuer redirected the browser here. */
export function comeBack(hash: string): Promise<Session> | null {
  const sent = new URLSearchParams(hash.slice(1)), token = sent.get("id_token"), failed = sent.get("error_description") ?? sent.get("error");
  if (token === null && failed === null) return null;
  const asked = JSON.parse(sessionStorage.getItem(key) ?? "{}") as Partial<Asked>;
  sessionStorage.removeItem(key);
  if (failed !== null || token === null) return Promise.reject(new Error(words.signIn.refused(failed ?? "")));
  const said = claimsOf(token);
  if (asked.state === undefined || sent.get("state") !== asked.state || said.nonce !== asked.nonce) return Promise.reject(new Error(words.signIn.stranger));
  return json<Session>("session", "POST", { Account: asked.Account, Role: asked.Role, IDToken: token });
}
