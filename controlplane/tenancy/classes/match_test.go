package classes

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
)

// Older releases stored Brightspace's #. The accounts are in use, so a name would not be enough for a match.
func TestBrightspacesMarkMakesNoNewStudent(t *testing.T) {
	for _, stored := range []model.Student{{Username: "#aone"}, {Username: "aone"}, {Number: "#0024680"}, {Number: "24680"}} {
		for _, line := range []string{"#0024680,#aone,Aa One", "0024680,aone,Aa One"} {
			r, err := roster.Parse([]byte("OrgDefinedId,Username,Name\n"+line), roster.Options{})
			if err != nil {
				t.Fatal(err)
			}

			member := &model.ClassMember{Account: "1", Student: stored, Joined: time.Unix(1, 0)}
			if match(r.Students, []*model.ClassMember{member}, nil).found[0] != member {
				t.Errorf("%s does not match %+v", line, stored)
			}
		}
	}
}
