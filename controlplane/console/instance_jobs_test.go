package console

import (
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
)

func TestShownJobs(t *testing.T) {
	now := time.Now()
	recent, old := now.Add(-time.Hour), now.Add(-jobShown-time.Second)
	for name, c := range map[string]struct {
		newestFirst []*instancesnapshot.Job
		want        []string
	}{
		"running jobs of all users": {[]*instancesnapshot.Job{{ID: "b", Kind: "clone", Own: true}, {ID: "a", Kind: "clone"}}, []string{"a", "b"}},
		"another user's result":     {[]*instancesnapshot.Job{{ID: "a", Kind: "clone", Ended: recent}}, nil},
		"an old result":             {[]*instancesnapshot.Job{{ID: "a", Kind: "clone", Own: true, Ended: old}}, nil},
		"the latest of each kind": {[]*instancesnapshot.Job{
			{ID: "d", Kind: "clone", Ended: recent}, {ID: "c", Kind: "clone", Own: true, Ended: recent},
			{ID: "b", Kind: "rollback", Own: true, Ended: recent}, {ID: "a", Kind: "clone", Own: true, Ended: recent},
		}, []string{"b", "c"}},
	} {
		var got []string
		for _, j := range shownJobs(c.newestFirst, now) {
			got = append(got, j.ID)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
