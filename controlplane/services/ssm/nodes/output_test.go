package nodes_test

import (
	"context"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/state/model"
)

// keptEvents is a log store that can only be written.
type keptEvents struct {
	logs.Events
	text string
}

func (*keptEvents) Extents(context.Context, string) (map[string]model.LogExtent, error) {
	return nil, nil
}

func (k *keptEvents) Put(events []model.LogEvent) error {
	for _, e := range events {
		k.text += e.Message
	}
	return nil
}

func TestOutputGoesToCloudWatchLogsIfTheRoleAllowsIt(t *testing.T) {
	kept := new(keptEvents)
	f := newFleet(t, func(c *services.Config) { c.Logs = &logs.Writer{Events: kept} })
	f.launch("a")
	const members, script = shellOnInstance + `,"CloudWatchOutputConfig":{"CloudWatchOutputEnabled":true}`, "yes | head -c 100000"
	f.send(members, script)
	if note := f.result().Get("StandardErrorContent"); !strings.Contains(note, "logs:CreateLogGroup") || kept.text != "" {
		t.Errorf("without permission, %d bytes were logged, and the note is %q", len(kept.text), note)
	}
	f.Do(`iam:PutRolePolicy {"RoleName":"managed","PolicyName":"logs","PolicyDocument":%q}`, `{"Version":"2012-10-17","Statement":`+kit.AllowAll("logs:*")+`}`)
	f.send(members, script)
	f.result().Want("StandardErrorContent", "")
	if kept.text != strings.Repeat("y\n", 50_000) {
		t.Errorf("%d bytes were logged", len(kept.text))
	}
}
