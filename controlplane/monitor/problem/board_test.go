package problem

import (
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

var testKind = Define(Kind{
	Name: "test", Severity: Warning, Needs: "ec2:DescribeInstances", QuotesHost: true,
	Title: "{name} has failed", Page: "/instances/{id}", Many: "instances have failed", List: "/instances",
	Remedy: Remedy{Label: "Start", Command: "mica start {name}", Form: "start-instance"},
})

func failed(account, id string) Problem {
	return testKind.Of(model.Owned{Account: account, Region: "r"}, id, "", "node7 has no room.")
}

func read(t *testing.T, source Source) Snapshot {
	t.Helper()
	db := store.NewMemory()
	require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return store.Hosts.Put(tx, &model.Host{ID: "host-1", Name: "node7"})
	}))

	found, err := NewBoard(Cloud{Operator: "op"}, slog.New(slog.DiscardHandler), source).Read(t.Context(), db.Stale(), Quick)
	require.NoError(t, err)
	return found
}

func fixed(all ...Problem) Source { return func(store.View, Scope) []Problem { return all } }

func TestNamesStayText(t *testing.T) {
	p := testKind.Of(model.Owned{}, "a/b c", "it's {id}; reboot", "")
	if p.Remedy.Command != `mica start 'it'\''s {id}; reboot'` || p.Page != "/instances/a%2Fb%20c" {
		t.Errorf("the command is %s, and the page %s", p.Remedy.Command, p.Page)
	}
}

func TestEachAudienceGetsItsOwnList(t *testing.T) {
	found := read(t, fixed(failed("a", "i-1"), failed("b", "i-2"), checkFailed.OfMachine("host-1", "", "")))

	own := found.ForTenant("a", "")
	if len(own) != 1 || own[0].Cause != "(a host) has no room." || own[0].Remedy.Form == "" {
		t.Errorf("the account sees %+v", own)
	}
	if others := slices.Concat(found.ForTenant("a", "i-2"), found.ForTenant("a", "host-1"), found.ForTenant("", "host-1")); len(others) > 0 {
		t.Errorf("a subject reveals %+v", others)
	}

	foreign := found.ForOperator("a", "")
	if len(foreign) != 1 || foreign[0].Page != "/instances?accounts=all&find=i-1" || foreign[0].Remedy.Form != "" {
		t.Fatalf("the operator sees %+v", foreign)
	}
	if !strings.Contains(foreign[0].Cause, "node7") {
		t.Errorf("the operator's cause is %q", foreign[0].Cause)
	}
}

func TestManyProblemsBecomeOne(t *testing.T) {
	var all []Problem
	for n := range 1000 {
		all = append(all, failed(fmt.Sprint("account", n%100), fmt.Sprint("i-", n)))
	}
	found := read(t, fixed(all...))

	if got := found.ForOperator("", ""); len(got) != 1 || got[0].Title != "1000 instances have failed in other accounts" || got[0].Account != "" {
		t.Errorf("the operator sees %+v", got)
	}
	if got := found.ForTenant("account7", ""); len(got) != 1 || got[0].Count != 10 || got[0].Page != "/instances" || got[0].Remedy.Form != "" {
		t.Errorf("the account sees %+v", got)
	}
	if got := found.ForTenant("account7", "i-7"); len(got) != 1 || !found.Has(got[0].ID) {
		t.Errorf("the instance has %+v", got)
	}
}

func TestPanicIsAProblem(t *testing.T) {
	got := read(t, func(store.View, Scope) []Problem { panic("bug") }).ForOperator("", "")
	if len(got) != 1 || got[0].Kind != checkFailed.Name {
		t.Errorf("the list is %+v", got)
	}
}

func TestSlowSourceRefreshesInTheBackground(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		runs := 0
		board := NewBoard(Cloud{}, nil, func(store.View, Scope) []Problem {
			time.Sleep(time.Second)
			runs++
			return []Problem{failed("a", fmt.Sprint("i-", runs))}
		})
		want := func(freshness Freshness, subject string) {
			t.Helper()
			found, err := board.Read(t.Context(), store.NewMemory().Stale(), freshness)
			require.NoError(t, err)
			if got := found.ForTenant("a", "")[0].Subject; got != subject {
				t.Errorf("the result is %s, not %s", got, subject)
			}
		}

		want(Quick, "i-1")
		time.Sleep(time.Minute)
		want(Complete, "i-1")
		time.Sleep(time.Minute)
		want(Quick, "i-1")
		want(Complete, "i-2")
		want(Current, "i-3")
	})
}

func TestFailureEndsWithSuccessOrAge(t *testing.T) {
	v := store.NewMemory().Stale()
	now := v.Now()
	latest := Latest{}
	latest.Succeeded("mended", now)
	latest.Failed("mended", now.Add(-time.Hour), failed("a", "mended"))
	latest.Failed("old", now.Add(-FailureAge-time.Hour), failed("a", "old"))
	latest.Failed("broken", now, failed("a", "broken"))
	latest.Succeeded("broken", now.Add(-time.Hour))

	if got := latest.Problems(v); len(got) != 1 || got[0].Subject != "broken" {
		t.Errorf("the problems are %+v", got)
	}
}
