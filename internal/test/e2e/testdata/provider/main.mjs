// An OpenID provider with oidc-provider's defaults: the code flow with PKCE, and claims only from UserInfo.
// Its arguments are its port, Mica's redirect URI and its users. It asks for a name, and for no password.
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import Provider from "oidc-provider";

const [port, redirect, users] = process.argv.slice(2);
const provider = new Provider(`https://localhost:${port}`, {
  clients: [{ client_id: "mica", client_secret: "s3cret +/%", redirect_uris: [redirect] }],
  claims: { email: ["email", "email_verified"], profile: ["preferred_username"], groups: ["groups"] },
  pkce: { required: () => true },
  features: { devInteractions: { enabled: false } }, // its pages load fonts from the internet
  renderError: (ctx, out) => (ctx.body = out),
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...JSON.parse(users)[sub] }) }),
});

async function signIn(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  const accountId = new URL(request.url, provider.issuer).searchParams.get("name");
  if (accountId === null) {
    response.setHeader("Content-Type", "text/html");
    return response.end('<form><label for="n">Campus name</label><input id="n" name="name"><button>Next</button></form>');
  }
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  return provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

const serve = provider.callback();
createServer({ key: readFileSync("key.pem"), cert: readFileSync("cert.pem") }, (request, response) =>
  (request.url.startsWith("/interaction/") ? signIn : serve)(request, response),
).listen(Number(port), "127.0.0.1", () => console.log("listening"));
