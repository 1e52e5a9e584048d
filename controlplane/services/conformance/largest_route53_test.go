package conformance

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// largestBatches sends Route 53's largest batch: 1,000 record sets with the longest names and identifiers, and 32,000
// characters of values. One more record set is refused. Its list is nested, so the search for bulk actions does not see it.
func (c *cluster) largestBatches(t *testing.T) {
	t.Helper()
	post := func(path, body string) *httptest.ResponseRecorder {
		r, w := httptest.NewRequest(http.MethodPost, path, strings.NewReader(body)), httptest.NewRecorder()
		signer := &auth.Signer{AccessKey: accessKey, Secret: secret, Region: region, Service: "route53"}
		require.NoError(t, signer.Sign(r, []byte(body), time.Now()))
		c.front.ServeHTTP(w, r)
		return w
	}
	name := strings.Repeat(strings.Repeat("x", 60)+".", 4) + "test"
	zone := post("/2013-04-01/hostedzone",
		"<CreateHostedZoneRequest><Name>"+name+"</Name><CallerReference>largest</CallerReference></CreateHostedZoneRequest>")
	before := store.RecordSetsByName.Count(c.leader.Stale(), "")
	for n, want := range map[int]string{1001: "limit of 1000 exceeded", 1000: "<Status>PENDING</Status>"} {
		var changes strings.Builder
		for i := range n {
			fmt.Fprintf(&changes, `<Change><Action>CREATE</Action><ResourceRecordSet><Name>%04d.%s</Name><Type>TXT</Type>`+
				`<SetIdentifier>%0128[1]d</SetIdentifier><Weight>1</Weight><TTL>60</TTL><ResourceRecords><ResourceRecord>`+
				`<Value>"%030[1]d"</Value></ResourceRecord></ResourceRecords></ResourceRecordSet></Change>`, i, name)
		}
		got := post(zone.Header().Get("Location")+"/rrset", "<ChangeResourceRecordSetsRequest><ChangeBatch><Changes>"+
			changes.String()+"</Changes></ChangeBatch></ChangeResourceRecordSetsRequest>")
		if !strings.Contains(got.Body.String(), want) {
			t.Errorf("a batch of %d record sets: %d %.500s", n, got.Code, got.Body)
		}
	}
	if added := store.RecordSetsByName.Count(c.leader.Stale(), "") - before; added != 1000 {
		t.Errorf("the batches added %d record sets", added)
	}
}
