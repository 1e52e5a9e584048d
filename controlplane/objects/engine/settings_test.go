package engine

import (
	"net/http"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/local"
)

func TestARetentionEndsOnlyByBothClocks(t *testing.T) {
	now := time.Now()
	for _, c := range []struct {
		reason       string
		until, cloud time.Duration // from now
		locked       bool
	}{
		{"it has ended", -time.Hour, 0, false},
		{"the wall clock has jumped ahead", -time.Hour, -2 * time.Hour, true},
		{"the cloud's time is ahead", time.Hour, 2 * time.Hour, true},
	} {
		version := &local.Version{Header: map[string]string{
			objects.HeaderLockMode: objects.Compliance, objects.HeaderLockUntil: objects.FormatTime(now.Add(c.until)),
		}}
		request := call{Request: objects.Request{Header: http.Header{objects.HeaderCloudTime: {objects.FormatTime(now.Add(c.cloud))}}}}

		if err := request.checkRetention(version); (err != nil) != c.locked {
			t.Errorf("%s: %v", c.reason, err)
		}
	}
}
