package adminapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (l AccountLink) use(prefix string) string {
	_, code, _ := strings.Cut(l.URL, "#")
	return fmt.Sprintf(`{"Code": %q, "Password": "Chalk-and-board-%d"}`, prefix+code, len(code))
}

func TestAnInvitedTeacherSetsAPasswordOnce(t *testing.T) {
	c := newClassroom(t)
	var link AccountLink
	c.must("POST", PathClasses+"/c/teachers", `{"name": "staff"}`, &link)
	c.refused("already named", "POST", PathClasses+"/c/teachers", `{"name": "staff"}`)

	var invited map[string]string
	c.must("POST", "/v1/invitation", link.use(""), &invited)
	if invited["teaches"] != "c" || invited["account_name"] != "staff" {
		t.Errorf("the invitation is %v", invited)
	}
	c.refused("already used", "POST", "/v1/invitation", link.use(""))
	c.refused("has a password", "POST", "/v1/accounts/staff/link", `{}`)

	c.must("POST", "/v1/accounts/staff/recovery-link", `{}`, &link)
	c.must("POST", "/v1/invitation", link.use(""), &invited)
}

func TestALinkDoesNotOpenAnAccountInUse(t *testing.T) {
	c := newClassroom(t)
	c.enroll()
	c.refused("belongs to a student", "POST", "/v1/accounts/c-a/link", `{}`)

	var link AccountLink
	c.must("POST", "/v1/accounts", `{"name": "research"}`, new(any))
	c.must("POST", "/v1/accounts/research/link", `{}`, &link)
	c.update(func(tx *store.Tx) error {
		return store.VPCs.Put(tx, &model.VPC{ID: "vpc-1", Owned: model.Owned{Account: link.Account, Region: "r1"}})
	})

	c.refused("in use", "POST", "/v1/accounts/research/link", `{}`)
	c.refused("now in use", "POST", "/v1/invitation", link.use(""))
	c.refused("InvalidLink", "POST", "/v1/invitation", link.use("recover_"))

	c.api.Access.Account = link.Account
	c.refused("operator's account", "POST", "/v1/accounts/research/recovery-link", `{}`)
}

func TestAccountsAreOrderedByName(t *testing.T) {
	c := newClassroom(t)
	c.api.Quotas.Usage = func(store.Reader, string, string, *quota.Quota) (int, bool) { return 0, false }
	for _, name := range []string{"Zoe", "bob", "amy", "Carl"} {
		c.must("POST", "/v1/accounts", fmt.Sprintf(`{"name": %q}`, name), new(any))
	}

	for _, path := range []string{"/v1/accounts", "/v1/accounts/usage"} {
		var listed []struct{ Name string }
		c.must("GET", path, "", &listed)
		if got := fmt.Sprint(listed); got != "[{amy} {bob} {Carl} {Zoe}]" {
			t.Errorf("%s lists %s", path, got)
		}
	}
}
