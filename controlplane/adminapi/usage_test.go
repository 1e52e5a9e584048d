package adminapi

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestUsageAndBudgets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // it is 2000-01-01
		db := store.NewMemory()
		err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
			for id, name := range map[string]string{"1": "=student", "2": "team"} {
				line := model.UsageLine{Kind: model.UsageNAT, Quantity: 2, Cost: 3, Amortized: 3}
				err = errors.Join(err, store.Accounts.Put(tx, &model.Account{ID: id, Name: name}),
					store.UsageDays.Put(tx, &model.UsageDay{Account: id, Day: tx.Now().AddDate(0, 0, -1), Lines: []model.UsageLine{line}}))
			}
			return errors.Join(err, store.Classes.Put(tx, &model.Class{Name: "net"}),
				store.ClassMembers.Put(tx, &model.ClassMember{Account: "1", Class: "net"}))
		})
		require.NoError(t, err)
		call := bench(t, &API{DB: db, Services: &kit.Env{}, Quotas: Quotas{Regions: []string{"us-east-1"}}})
		const budget = "/v1/accounts/team/budget"
		for _, step := range [][4]string{
			{"GET", "/v1/usage", "", `"rows":[],"cost":0`},
			{"GET", "/v1/usage?to=1999-12-31", "", `],"cost":6}`},
			{"GET", "/v1/usage?to=1999-12&class=net", "", `],"cost":3}`},
			{"GET", "/v1/usage?to=1999-12&account=team&by=account", "", `[{"group":{"account":"team","account-id":"2"}`},
			{"GET", "/v1/usage?from=1999-12&by=day&by=class&by=account&format=csv", "", "1999-12-31,net,'=student,1,2,Hrs,3,3,USD\r\n"},
			{"GET", "/v1/usage?by=colour", "", "cannot group by"},
			{"GET", "/v1/usage?by=tag:team", "", "not an active cost allocation tag"},
			{"GET", "/v1/usage?class=art", "", "does not exist"},
			{"GET", "/v1/usage?from=12/31/99", "", "YYYY-MM-DD"},

			{"PUT", budget, `{"amount":-1}`, "invalid budget"},
			{"PUT", budget, `{"amount":2,"notify":["teacher@mail.test"]}`, "--smtp"},
			{"PUT", budget, `{"amount":2,"notify":["alerts"]}`, "existing topic"},
			{"PUT", budget, `{"amount":2}`, `"state":"ok"`},
			{"PUT", budget, `{"period":"term","from":"1999-12","to":"2000-02"}`, `"state":"blocked"`},
			{"PUT", budget, `{"amount":4}`, `"period":"term","from":"1999-12-01","to":"2000-02-29"`},
			{"GET", "/v1/budgets", "", `"state":"ok"`},
			{"DELETE", budget, "", "{}"},
			{"DELETE", budget, "", "has no budget"},
		} {
			if _, got := call(step[0], step[1], step[2]); !strings.Contains(got, step[3]) {
				t.Errorf("%v returned %s, want %s", step[:3], got, step[3])
			}
		}
	})
}
