package kit

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

var noon = time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)

// editorsAfter returns the editors that limit work which was saved at noon, and has read some inputs.
func editorsAfter(t *testing.T, edits ...model.Edit) (editors []string) {
	t.Helper()
	err := store.NewMemory().Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		c := &action.Call{Tx: tx, Inputs: &action.Inputs{Watched: true, Saved: noon}}
		err := new(Env).UseInput(c, edits...)
		editors = c.Inputs.Editors
		return err
	})
	require.NoError(t, err)
	return editors
}

func TestTheSessionsOfAUserAreOneEditor(t *testing.T) {
	var edits []model.Edit
	for n := maxEditors; n >= 0; n-- {
		session := model.Delegation{Principal: "role", Session: "eve", Issued: noon.Add(time.Duration(n) * time.Hour)}
		edits = append(edits, EditFor(session, session.Issued, "eve", "a parameter"))
	}

	got := editorsAfter(t, edits...)
	if len(got) != 1 || !Unpack[editor](got[0]).Issued.Equal(noon) {
		t.Errorf("got %v, want only the oldest session", got)
	}

	for _, other := range []model.Delegation{
		{Principal: "role", Session: "eve", Issued: noon, Policies: []string{"{}"}},
		{Principal: "role", Session: "eve", Issued: noon, From: "192.0.2.1"},
		{Principal: "role", Session: "bob", Issued: noon},
	} {
		if got := editorsAfter(t, edits[0], EditFor(other, noon, "eve", "a parameter")); len(got) != 2 {
			t.Errorf("%+v may have other rights, but was merged", other)
		}
	}
}

func TestEachPartKeepsItsEditorAndItsTime(t *testing.T) {
	by := func(user string, at time.Duration) model.Edit {
		return EditFor(model.Delegation{Principal: user}, noon.Add(at), user, "a secret")
	}
	record := WithPart(model.Edit{}, "approved", by("amy", -time.Hour))
	record = WithPart(record, "live", by("bob", time.Hour))
	record = WithPart(record, "live", by("eve", 2*time.Hour))
	record = WithPart(record, "other") // the root's change

	if got := editorsAfter(t, record); len(got) != 1 || got[0] != by("eve", 0).By[0] {
		t.Errorf("got %v, want only eve", got)
	}
	if got := editorsAfter(t, PartOf(record, "approved")); len(got) != 0 {
		t.Errorf("the approved part has the editors %v", got)
	}
}
