package gateway

import (
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/objects"
)

// Config's rules for public buckets would miss an action that the list lacks.
func TestTheListOfPermissionsIsComplete(t *testing.T) {
	var want []string
	for _, op := range operations {
		want = append(want, "s3:"+op.permission)
		if op.ofVersion != "" {
			want = append(want, "s3:"+op.ofVersion)
		}
	}
	slices.Sort(want)

	if want = slices.Compact(want); !slices.Equal(objects.Permissions, want) {
		t.Errorf("objects.Permissions must be %q", want)
	}
}
