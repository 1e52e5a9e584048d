package iam_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// crowded returns a world with the user amy, who has some policies of 20 statements each, and other users with as many.
func crowded(t testing.TB, own, others int) *world {
	w := newWorld(t)
	document := func(name string) string {
		var statements []string
		for i := range 20 {
			statements = append(statements, fmt.Sprintf(`{"Sid":"%s%d","Effect":"Allow","Action":["ec2:Stop*","ec2:StartInstances"],"Resource":"arn:aws:ec2:*:*:instance/i-%d*","Condition":{"StringEquals":{"aws:ResourceTag/owner":"${aws:username}"}}}`, name, i, i))
		}
		return `{"Version":"2012-10-17","Statement":[` + strings.Join(statements, ",") + `]}`
	}
	err := w.db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		for n := range others + 1 {
			i := &model.Identity{ID: fmt.Sprint("AIDA", n), Account: me, Kind: model.IAMUser, Name: fmt.Sprint("user", n), Path: "/"}
			if n == 0 {
				i.Name = "amy"
			}
			for p := range own {
				i.Inline = append(i.Inline, model.InlinePolicy{Name: fmt.Sprint("p", p), Document: document(fmt.Sprintf("u%dp%ds", n, p))})
			}
			if err := store.Identities.Put(tx, i); err != nil {
				return err
			}
		}
		return nil
	})
	require.NoError(t, err)
	return w
}

// stop asks whether amy may stop an instance of hers.
func stop(t testing.TB, w *world, a *iam.Access) {
	err := may(w, a, action.Identity{User: "amy"}, "ec2:StopInstances", wire.Resource{ARN: "arn:aws:ec2:north-1:111111111111:instance/i-19f", Keys: map[string][]string{"aws:ResourceTag/owner": {"amy"}}})
	require.NoError(t, err)
}

// Other users' policies, and changes to them, add nothing to the cost of authorizing a caller.
func TestOthersCostNothing(t *testing.T) {
	cost := func(others int, change bool) float64 {
		w, a := crowded(t, 2, others), &iam.Access{}
		n := 0
		return testing.AllocsPerRun(50, func() {
			if change {
				n++
				w.does("TagUser", "UserName", "amy", "Tags.member.1.Key", "n", "Tags.member.1.Value", fmt.Sprint(n%10))
			}
			stop(t, w, a)
		})
	}
	for _, change := range []bool{false, true} {
		// More rows make the tables' trees deeper, so a change costs a few more nodes.
		if few, many := cost(1, change), cost(1000, change); many > few*1.5 {
			t.Errorf("with 1 other user a call takes %v allocations, with 1000 %v (with a change before each: %v)", few, many, change)
		}
	}
}

// BenchmarkAccess measures an authorization check for the root user, and for users with different numbers of policies
// and of other users.
func BenchmarkAccess(b *testing.B) {
	b.Run("root", func(b *testing.B) {
		w, a := crowded(b, 1, 0), &iam.Access{}
		for b.Loop() {
			require.NoError(b, may(w, a, action.Identity{User: "root"}, "ec2:StopInstances"))
		}
	})
	for _, c := range []struct{ policies, others int }{{1, 0}, {1, 2000}, {50, 0}, {50, 200}} {
		b.Run(fmt.Sprintf("policies=%d/others=%d", c.policies, c.others), func(b *testing.B) {
			w, a := crowded(b, c.policies, c.others), &iam.Access{}
			for b.Loop() {
				stop(b, w, a)
			}
		})
	}
}
