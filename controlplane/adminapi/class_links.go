package adminapi

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/micacloud/mica/controlplane/adminapi/safecsv"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
)

// LinkOptions describe new sign-in links.
type LinkOptions struct {
	// Console is the URL at which students reach the web console. The default is the URL that the server detects.
	Console string `json:"console,omitempty"`
	// ValidFor is a duration such as "3d". The default is classes.DefaultLinkLife.
	ValidFor string `json:"valid_for,omitempty"`
	// Mail also sends each link to its student's address.
	Mail bool `json:"mail,omitempty"`
}

// LinkRequest asks for new sign-in links. Without account IDs, it covers the students who have not signed in or have an unused link.
type LinkRequest struct {
	Accounts []string `json:"accounts,omitempty"`
	LinkOptions
}

// SignInLinks are returned only once, because only their hashes are stored.
type SignInLinks struct {
	Links []SignInLink `json:"links"`
	// CSV has the same links as a file for a mail merge.
	CSV string `json:"csv,omitempty"`
}

// SignInLink lets one student choose a password.
type SignInLink struct {
	Student
	Account     string    `json:"account"`
	AccountName string    `json:"account_name"`
	URL         string    `json:"url"`
	Expires     time.Time `json:"expires"`
	// Mailed says that the mail server has accepted the link's mail. Otherwise MailError says why it was not sent.
	Mailed    bool   `json:"mailed,omitempty"`
	MailError string `json:"mail_error,omitempty"`
}

func (o LinkOptions) life() (time.Duration, error) {
	if o.ValidFor == "" {
		return classes.DefaultLinkLife, nil
	}
	life, err := runlimit.ParseDuration(o.ValidFor)
	if err != nil || life <= 0 || life > classes.MaxLinkLife {
		return 0, apierr.New("InvalidParameterValue", "a link cannot be valid for %q: expected a duration such as 12h or 7d, up to %s",
			apierr.Clip(o.ValidFor), units.FormatDuration(classes.MaxLinkLife))
	}
	return life, nil
}

func (a *API) reissueLinks(r *http.Request, in LinkRequest) (any, error) {
	if err := a.prepareLinks(&in.LinkOptions); err != nil {
		return nil, err
	}
	out, err := a.updateClass(r, "CreateSignInLinks", func(tx *store.Tx, c *model.Class) (any, error) {
		chosen := slices.Compact(slices.Sorted(slices.Values(in.Accounts)))
		for _, m := range classes.Members(tx, c.Name) {
			unused := m.Joined.IsZero() || tx.Now().Before(m.LinkExpires) // a student who has joined can have a link for a lost password
			if len(in.Accounts) == 0 && unused && !store.Accounts.Get(tx, m.Account).Locked() {
				chosen = append(chosen, m.Account)
			}
		}
		return a.issueLinks(tx, c, chosen, in.LinkOptions)
	})
	if err == nil && in.Mail {
		a.mailLinks(r.Context(), norm.NFC.String(r.PathValue("class")), out.(SignInLinks).Links)
	}
	return out, err
}

func (a *API) issueLinks(tx *store.Tx, c *model.Class, accounts []string, o LinkOptions) (SignInLinks, error) {
	out := SignInLinks{Links: []SignInLink{}}
	life, err := o.life()
	if err != nil {
		return out, err
	}
	expires := tx.Now().Add(life)
	for _, id := range accounts {
		code, err := classes.NewLink(tx, c, id, expires)
		if err != nil {
			return out, err
		}
		student := Student(store.ClassMembers.Get(tx, id).Student)
		out.Links = append(out.Links, SignInLink{Student: student, Account: id, AccountName: store.Accounts.Get(tx, id).Name, URL: o.joinURL(code), Expires: expires})
	}
	slices.SortFunc(out.Links, func(x, y SignInLink) int { return cmp.Compare(x.AccountName, y.AccountName) })
	rows := [][]string{{"name", "email", "username", "student-id", "account", "link", "expires"}}
	for _, l := range out.Links {
		rows = append(rows, []string{l.Name, l.Email, l.Username, l.Number, l.AccountName, l.URL, expires.Format("2006-01-02 15:04 MST")})
	}
	var file strings.Builder
	err = safecsv.Write(&file, rows)
	out.CSV = file.String()
	return out, err
}

// invitation describes a sign-in link. The console calls it for the link's holder. With a password, it redeems the
// link.
func (a *API) invitation(r *http.Request, in struct{ Code, Password string }) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	if classes.IsAccountLink(v, in.Code) {
		return a.accountInvitation(r, v, in.Code, in.Password)
	}

	m, err := classes.LinkOwner(v, in.Code, v.Now())
	if err == nil && in.Password != "" {
		err = classes.UseLink(r.Context(), a.DB, in.Code, in.Password)
	}
	if err != nil {
		return nil, err
	}
	name := store.Accounts.Get(v, m.Account).Name
	return map[string]string{"class": m.Class, "name": m.Student.Name, "account": m.Account, "account_name": name}, nil
}
