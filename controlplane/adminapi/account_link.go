package adminapi

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// AccountLinkRequest asks for the sign-in link of an account outside a class. The fields are those of LinkOptions.
type AccountLinkRequest struct {
	Console  string `json:"console,omitempty"`
	ValidFor string `json:"valid_for,omitempty"`
}

// TeacherInvitation creates an account that teaches a class. Its sign-in link is its only credential.
type TeacherInvitation struct {
	Name string `json:"name"`
	AccountLinkRequest
}

// AccountLink lets its holder choose the password of an account's root user. It is returned only once.
type AccountLink struct {
	Account     string    `json:"account"`
	AccountName string    `json:"account_name"`
	URL         string    `json:"url"`
	Expires     time.Time `json:"expires"`
}

func (in AccountLinkRequest) options() LinkOptions {
	return LinkOptions{Console: in.Console, ValidFor: in.ValidFor}
}

// linkAccount returns the handler that creates a link. Recovery has its own route, because it needs machine access.
func (a *API) linkAccount(recovery bool) http.HandlerFunc {
	return withBody(func(r *http.Request, in AccountLinkRequest) (out any, err error) {
		options := in.options()
		if err := a.prepareLinks(&options); err != nil {
			return nil, err
		}

		err = a.DB.Update(r.Context(), store.Meta{Action: "CreateAccountLink", Actor: "operator"}, func(tx *store.Tx) error {
			account, err := accountNamed(tx, r.PathValue("account"))
			if err != nil {
				return err
			}
			if account.ID == a.Access.Account {
				return apierr.New("InvalidParameterValue", "the operator's account gets no such link; run `mica console-login` on a server")
			}

			out, err = issueAccountLink(tx, account, options, recovery)
			return err
		})
		return out, err
	})
}

func (a *API) inviteTeacher(r *http.Request, in TeacherInvitation) (any, error) {
	name := norm.NFC.String(in.Name)
	if !accounts.ValidName(name) {
		return nil, invalidAccountName(name)
	}
	options := in.options()
	if err := a.prepareLinks(&options); err != nil {
		return nil, err
	}

	return a.updateClass(r, "InviteTeacher", func(tx *store.Tx, c *model.Class) (any, error) {
		if err := accounts.CheckNameFree(tx, name); err != nil {
			return nil, err
		}
		id, err := accounts.Create(tx, name)
		if err != nil {
			return nil, err
		}
		if a.EnsureAccount != nil {
			if err := a.EnsureAccount(tx, id); err != nil {
				return nil, err
			}
		}

		teachers := append(slices.Clone(c.Teachers), id)
		if _, err := a.configureClass(tx, c, ClassSettings{Teachers: &teachers}); err != nil {
			return nil, err
		}
		return issueAccountLink(tx, store.Accounts.Get(tx, id), options, false)
	})
}

func issueAccountLink(tx *store.Tx, account *model.Account, o LinkOptions, recovery bool) (AccountLink, error) {
	life, err := o.life()
	if err != nil {
		return AccountLink{}, err
	}

	expires := tx.Now().Add(life)
	code, err := classes.NewAccountLink(tx, account.ID, expires, recovery)
	if err != nil {
		return AccountLink{}, err
	}
	return AccountLink{Account: account.ID, AccountName: account.Name, URL: o.joinURL(code), Expires: expires}, nil
}

// joinURL returns a sign-in link. Browsers do not send the part after #, so the code appears in no proxy's log.
func (o LinkOptions) joinURL(code string) string {
	return strings.TrimSuffix(o.Console, "/") + "/join#" + code
}

// accountInvitation is invitation for the link of an account outside a class.
func (a *API) accountInvitation(r *http.Request, v store.View, code, password string) (any, error) {
	account, err := classes.AccountOfLink(v, code, v.Now())
	if err != nil {
		return nil, err
	}
	if password != "" {
		if err := classes.UseAccountLink(r.Context(), a.DB, code, password); err != nil {
			return nil, err
		}
	}

	out := map[string]string{"class": "", "name": "", "account": account, "account_name": store.Accounts.Get(v, account).Name}
	for c := range store.Classes.List(v) {
		if slices.Contains(c.Teachers, account) {
			out["teaches"] = c.Name
		}
	}
	return out, nil
}
