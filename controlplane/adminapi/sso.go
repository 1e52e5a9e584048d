package adminapi

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/sso"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerSSO(handle func(string, http.HandlerFunc)) {
	a.registerSSOTrials(handle)
	handle("GET "+operator.PathSSO, answer(func(r *http.Request) (any, error) {
		v, err := a.read(r)
		if err != nil {
			return nil, err
		}
		return a.ssoView(v)
	}))
	handle("PUT "+operator.PathSSO, withBody(a.setSSO))
	handle("DELETE "+operator.PathSSO, answer(func(r *http.Request) (any, error) {
		return nil, a.DB.Update(r.Context(), store.Meta{Action: "DeleteSingleSignOn", Actor: "operator"}, sso.Delete)
	}))
	handle("POST "+operator.PathSSOGroups, withBody(a.addSSOGroup))
	handle("DELETE "+operator.PathSSOGroups, withBody(a.deleteSSOGroup))
	handle("POST "+sso.PathClaim, withBody(func(r *http.Request, in sso.ClaimRequest) (any, error) {
		return struct{}{}, a.DB.Update(r.Context(), store.Meta{Action: "ClaimStudentAccount", Actor: in.Account}, func(tx *store.Tx) error {
			return sso.Claim(tx, in.Person, in.Account)
		})
	}))
}

func (a *API) ssoView(r store.Reader) (operator.SSO, error) {
	s := sso.Settings(r)
	if s == nil {
		return operator.SSO{}, sso.ErrOff
	}
	out := operator.SSO{
		Name: s.Name, Issuer: s.Issuer, ClientID: s.ClientID, HasSecret: s.ClientSecret != "", HasCA: s.CA != "", Scopes: s.Scopes,
		GroupsClaim: s.GroupsClaim, Students: s.Students, TrustEmail: s.TrustedDomains, Groups: []operator.SSOGroup{},
	}
	for _, g := range s.Groups {
		out.Groups = append(out.Groups, operator.SSOGroup{
			Group: g.Group, Account: g.Account, AccountName: ptr.Val(store.Accounts.Get(r, g.Account)).Name, Role: g.Role,
			Operator: g.Account == a.Access.Account && g.Role == "", RoleMissing: g.Role != "" && sso.Role(r, g.Account, g.Role) == nil,
		})
	}
	return out, nil
}

// changeSSO runs a change, and returns the result.
func (a *API) changeSSO(r *http.Request, action string, change func(*store.Tx) error) (out operator.SSO, err error) {
	err = a.DB.Update(r.Context(), store.Meta{Action: action, Actor: "operator"}, func(tx *store.Tx) (err error) {
		if err = change(tx); err == nil {
			out, err = a.ssoView(tx)
		}
		return err
	})
	return out, err
}

// setSSO stores a provider once its discovery document was read.
func (a *API) setSSO(r *http.Request, in operator.SSOSettings) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	s := model.SingleSignOn{Name: "single sign-on", GroupsClaim: "groups", Students: true}
	if old := sso.Settings(v); old != nil && sso.SameIssuer(ptr.Or(in.Issuer, old.Issuer), old.Issuer) { // another issuer must not get the secret
		s = *old
	}
	ptr.Assign(&s.Name, in.Name)
	ptr.Assign(&s.Issuer, in.Issuer)
	ptr.Assign(&s.CA, in.CA)
	ptr.Assign(&s.ClientID, in.ClientID)
	ptr.Assign(&s.ClientSecret, in.ClientSecret)
	ptr.Assign(&s.GroupsClaim, in.GroupsClaim)
	ptr.Assign(&s.Students, in.Students)
	if slices.Contains([]string{s.Issuer, s.ClientID}, "") {
		return nil, apierr.New("InvalidParameterValue", "a new provider needs --issuer and --client-id")
	}

	if in.TrustEmail != nil {
		if s.TrustedDomains, err = sso.TrustedDomains(*in.TrustEmail); err != nil {
			return nil, err
		}
	}

	provider, err := sso.DiscoverNew(r.Context(), &s)
	if err != nil {
		return nil, apierr.New("InvalidParameterValue", "%v", err)
	}
	if in.Scopes != nil {
		s.Scopes = slices.DeleteFunc(in.Scopes, func(scope string) bool { return scope == "openid" })
	} else if s.ID == "" {
		s.Scopes = provider.UsualScopes()
	}
	return a.changeSSO(r, "SetSingleSignOn", func(tx *store.Tx) error { return sso.Set(tx, s) })
}

func (a *API) addSSOGroup(r *http.Request, in operator.SSOGroup) (any, error) {
	if in.Operator == (in.Account != "") || (in.Operator && in.Role != "") {
		return nil, apierr.New("InvalidParameterValue", "name either --operator, or --account with an optional --role")
	}
	return a.changeSSO(r, "AddSingleSignOnGroup", func(tx *store.Tx) error {
		account, _, err := a.quotaPlace(tx, cmp.Or(in.Account, a.Access.Account), "")
		if err != nil {
			return err
		}
		if account == a.Access.Account && in.Role == "" && !in.Operator {
			return apierr.New("InvalidParameterValue", "the root user of %s is the operator; confirm that with --operator, or add --role", in.Account)
		}

		g := model.SignOnGroup{Group: in.Group, Account: account}
		if in.Role != "" {
			role := sso.Role(tx, account, in.Role)
			if role == nil {
				return apierr.New("InvalidParameterValue", "the account %s has no role named %q that people can use", in.Account, apierr.Clip(in.Role))
			}
			g.Role = role.Name
		}
		return sso.AddGroup(tx, g)
	})
}

func (a *API) deleteSSOGroup(r *http.Request, in operator.SSOGroup) (any, error) {
	return a.changeSSO(r, "DeleteSingleSignOnGroup", func(tx *store.Tx) (err error) {
		var account string
		if in.Account != "" {
			if account, _, err = a.quotaPlace(tx, in.Account, ""); err != nil {
				return err
			}
		}
		return sso.DeleteGroup(tx, in.Group, account)
	})
}
