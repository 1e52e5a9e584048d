package console

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/sts/issuer"

	"github.com/micacloud/mica/controlplane/api/accountname"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// byIssuer is a sign-in through an OpenID Connect issuer: the role to assume, and the issuer's token.
type byIssuer struct{ Role, IDToken string }

// roleNamed returns a role of an account, and those of the account's issuers that its trust policy names.
func roleNamed(v store.Reader, account, name string) (*model.Identity, []*model.OIDCProvider) {
	account = accountname.Resolve(v, account)
	role := store.IdentitiesByName.First(v, store.IAMName(account, model.IAMRole, name))
	if role == nil {
		return nil, nil
	}
	var trusted []*model.OIDCProvider
	for p := range store.OIDCProviders.List(v) {
		if p.Account == account && len(p.Clients) > 0 && strings.Contains(role.Role.Trust, p.ID) {
			trusted = append(trusted, p)
		}
	}
	return role, trusted
}

// issuerOf responds with the issuer at which a user signs in to assume a role.
func (c *Console) issuerOf(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	_, trusted := roleNamed(c.cfg.DB.Stale(), q.Get("account"), q.Get("role"))
	if len(trusted) == 0 { // the same response as for an account that does not exist, because the caller is not signed in yet
		http.Error(w, "single sign-on is not set up for this role: its trust policy must name an OpenID Connect provider in the account", http.StatusNotFound)
		return
	}
	var err error
	for _, p := range trusted {
		// Some issuers name themselves with a trailing slash.
		for _, name := range []string{"https://" + p.URL, "https://" + p.URL + "/"} {
			var at string
			if at, err = c.issuers.SignInAt(r.Context(), name, p.Thumbprints); err == nil {
				answer(w, map[string]string{"at": at, "client": p.Clients[0]})
				return
			}
		}
	}
	http.Error(w, err.Error(), http.StatusBadGateway)
}

// notInNames are characters that a session's name may not have.
var notInNames = regexp.MustCompile(`[^\w+=,.@-]+`)

// sessionName returns a valid name of a role's session.
func sessionName(person string) string {
	name := notInNames.ReplaceAllString(person, "-")
	return (name + "--")[:min(64, max(2, len(name)))]
}

// nameInToken returns the user's name from a token. STS verifies the token afterwards.
func nameInToken(token string) string {
	var claims map[string]any
	if parts := strings.Split(token, "."); len(parts) == 3 {
		_ = json.NewDecoder(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(parts[1]))).Decode(&claims)
	}
	subject, _ := claims["sub"].(string)
	return cmp.Or(issuer.VerifiedEmail(claims), subject)
}

// enterByIssuer exchanges an issuer's token for a role's credentials, as any client does. Those credentials become the
// session.
func (c *Console) enterByIssuer(w http.ResponseWriter, r *http.Request, account string, in byIssuer) {
	role, trusted := roleNamed(c.cfg.DB.Stale(), account, in.Role)
	if len(trusted) == 0 { // one answer, so that it does not reveal which accounts and roles exist
		http.Error(w, "the role does not exist, or single sign-on is not set up for it", http.StatusForbidden)
		return
	}
	unsigned := c.client(r, auth.Temporary{}, c.cfg.Regions[0])
	out, err := client.Do(r.Context(), unsigned, &sts.AssumeRoleWithWebIdentityRequest{
		RoleArn: new(role.ARN()), RoleSessionName: new(sessionName(nameInToken(in.IDToken))),
		WebIdentityToken: &in.IDToken,
		DurationSeconds:  new(int64(min(int(sessionLife/time.Second), role.Role.MaxSession))),
	})
	if !c.proven(w, r, err) {
		return
	}

	key := out.Credentials
	c.begin(w, r, role.Account, auth.Temporary{AccessKey: *key.AccessKeyId, Secret: *key.SecretAccessKey, Token: *key.SessionToken})
}
