package adminapi

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestQuotas(t *testing.T) {
	db := store.NewMemory()
	vcpus := quota.Quota{Name: "vcpus-standard", Default: 32, Capacity: true}
	a := &API{DB: db, Quotas: Quotas{
		Limits: quota.Limits{All: []quota.Quota{vcpus, {Name: "vpcs-per-region", Default: 5}}}, Regions: []string{"us-east-1"},
		Usage: func(_ store.Reader, _, _ string, q *quota.Quota) (int, bool) { return 7, q.Capacity },
	}}
	call := bench(t, a)
	if status, body := call("POST", "/v1/accounts", `{"name":"team a"}`); status != http.StatusOK {
		t.Fatal(body)
	}
	see := func() (out map[string]QuotaView) {
		t.Helper()
		status, body := call("GET", "/v1/quotas?account=team+a", "")
		var all []QuotaView
		if err := json.Unmarshal([]byte(body), &all); err != nil || status != http.StatusOK {
			t.Fatalf("%d %s %v", status, body, err)
		}
		out = map[string]QuotaView{}
		for _, q := range all {
			out[q.Name] = q
		}
		return out
	}
	if now := see(); now["vcpus-standard"].Limit != 32 || *now["vcpus-standard"].Used != 7 || now["vpcs-per-region"].Limit != 5 || now["vpcs-per-region"].Used != nil {
		t.Errorf("a new account has %+v", now)
	}
	for body, want := range map[string]string{
		`{"account":"team a","name":"vcpus-standard","limit":64}`:   "",
		`{"account":"team b","name":"vcpus-standard","limit":64}`:   "mica account list",
		`{"account":"team a","name":"vcpus","limit":64}`:            "mica quota list",
		`{"account":"team a","name":"vcpus-standard","limit":-1}`:   "invalid limit",
		`{"account":"team a","region":"x","name":"vcpus-standard"}`: "no region",
		`{"request":"0"}`: "mica quota requests",
	} {
		if status, text := call("POST", "/v1/quotas", body); (status == http.StatusOK) != (want == "") || !strings.Contains(text, want) {
			t.Errorf("%s: %d %s", body, status, text)
		}
	}
	if now := see()["vcpus-standard"]; now.Limit != 64 || !now.Granted {
		t.Errorf("granted 64, and it is %+v", now)
	}

	// A request can be decided only once, and a lower request does not reduce the quota.
	var account string
	for row := range store.Accounts.List(db.Stale()) {
		account = row.ID
	}
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		for id, wanted := range map[string]int{"more": 100, "less": 10, "no": 1000} {
			row := &model.QuotaRequest{ID: id, Owned: model.Owned{Account: account, Region: "us-east-1"}, Name: "vcpus-standard", Wanted: wanted, Status: quota.Pending}
			if err := quota.Ask(tx, row); err != nil {
				return err
			}
		}
		return nil
	})
	require.NoError(t, err)
	if _, body := call("GET", "/v1/quotas/requests", ""); strings.Count(body, `"PENDING"`) != 3 {
		t.Errorf("requests: %s", body)
	}
	for _, body := range []string{`{"request":"more"}`, `{"request":"less"}`, `{"request":"no","deny":true}`} {
		if status, text := call("POST", "/v1/quotas", body); status != http.StatusOK {
			t.Errorf("%s: %d %s", body, status, text)
		}
	}
	if status, text := call("POST", "/v1/quotas", `{"request":"no"}`); status == http.StatusOK {
		t.Errorf("a denied request was granted: %s", text)
	}
	if now := see()["vcpus-standard"]; now.Limit != 100 {
		t.Errorf("after the requests it is %+v", now)
	}
}
