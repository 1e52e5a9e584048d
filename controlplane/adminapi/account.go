package adminapi

import (
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/micacloud/mica/controlplane/api/accountname"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// NewAccount is the request to create an account, and the response. The secret is returned only this once.
type NewAccount struct {
	Name      string `json:"name"`
	ID        string `json:"id,omitempty"`
	AccessKey string `json:"access_key,omitempty"`
	SecretKey string `json:"secret_key,omitempty"`
	// Quotas apply in every region.
	Quotas Limits `json:"quotas,omitempty"`
	RunLimits
	// Administrator names a user to create with AdministratorAccess and a generated Password. The account then gets no
	// root access key. MustReset requires a new password at the first sign-in.
	Administrator string `json:"administrator,omitempty"`
	MustReset     bool   `json:"must_reset,omitempty"`
	Password      string `json:"password,omitempty"`
}

// AccountView is an account as `mica account list` shows it.
type AccountView struct {
	ID         string    `json:"id"`
	Name       string    `json:"name"`
	Created    time.Time `json:"created"`
	AccessKeys []string  `json:"access_keys"` // their ids, sorted
	AccountStatus
}

// addAccount creates an account with its credentials, its quotas and its default EC2 resources, all in one transaction.
func (a *API) addAccount(r *http.Request) (any, error) {
	var in NewAccount
	d := json.NewDecoder(io.LimitReader(r.Body, 1<<20))
	d.DisallowUnknownFields()
	if err := d.Decode(&in); err != nil {
		return nil, apierr.New("InvalidParameterValue", "invalid account request: %v", err)
	}
	if in.Name = norm.NFC.String(in.Name); !accounts.ValidName(in.Name) { // keyboards produce NFC, so the name can be typed at sign-in
		return nil, invalidAccountName(in.Name)
	}
	if in.Password != "" {
		return nil, apierr.New("InvalidParameterValue", "the administrator's password is generated and cannot be specified")
	}
	var admin *iam.Administrator
	if in.Administrator != "" {
		var err error
		if admin, err = iam.NewAdministrator(r.Context(), in.Administrator, in.MustReset); err != nil {
			return nil, err
		}
	}
	var out NewAccount
	err := a.DB.Update(r.Context(), store.Meta{Action: "CreateAccount", Actor: "operator"}, func(tx *store.Tx) (err error) {
		if other := accountname.Resolve(tx, in.Name); admin != nil && other != "" && store.Accounts.Get(tx, other).Name != in.Name {
			return apierr.New("InvalidParameterValue", "%q is the ID or alias of account %s, so nobody could sign in with this name", in.Name, other)
		}
		if err := accounts.CheckNameFree(tx, in.Name); err != nil {
			return err
		}
		out = NewAccount{Name: in.Name}
		if out.ID, err = accounts.Create(tx, in.Name); err != nil {
			return err
		}
		if err := addCredentials(r.Context(), tx, &out, admin); err != nil {
			return err
		}
		for _, region := range a.Quotas.Regions {
			if err := a.grant(tx, out.ID, region, in.Quotas); err != nil {
				return err
			}
		}
		if err := in.RunLimits.apply(tx, out.ID); err != nil {
			return err
		}
		if a.EnsureAccount == nil {
			return nil
		}
		return a.EnsureAccount(tx, out.ID)
	})
	if err != nil {
		return nil, err
	}
	return out, nil
}

func invalidAccountName(name string) error {
	return apierr.New("InvalidParameterValue", "invalid account name %q: expected 1 to 50 printable characters without "+
		"leading or trailing spaces", name)
}

// compareNames orders names without regard to case.
func compareNames(x, y string) int { return cmp.Compare(strings.ToLower(x), strings.ToLower(y)) }

// addCredentials gives a new account its administrator, or a root access key if admin is nil.
func addCredentials(ctx context.Context, tx *store.Tx, out *NewAccount, admin *iam.Administrator) error {
	if admin != nil {
		out.Administrator, out.Password, out.MustReset = admin.Name, admin.Password, admin.MustReset
		return admin.AddTo(ctx, tx, out.ID)
	}
	out.AccessKey, out.SecretKey = auth.NewKey()
	return store.AccessKeys.Put(tx, &model.AccessKey{ID: out.AccessKey, Secret: out.SecretKey, Account: out.ID, User: "root", Created: tx.Now()})
}

func (a *API) accounts(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []AccountView{}
	for row := range store.Accounts.List(v) {
		view := AccountView{ID: row.ID, Name: row.Name, Created: row.Created, AccessKeys: []string{}, AccountStatus: accountStatus(v, row)}
		for k := range store.AccessKeysByAccount.All(v, row.ID) {
			if !k.Over(v.Now()) {
				view.AccessKeys = append(view.AccessKeys, k.ID)
			}
		}
		slices.Sort(view.AccessKeys)
		out = append(out, view)
	}
	slices.SortFunc(out, func(x, y AccountView) int { return cmp.Or(compareNames(x.Name, y.Name), cmp.Compare(x.ID, y.ID)) })
	return out, nil
}
