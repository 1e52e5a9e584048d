package eventbridge_test

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

const boto = `
import boto3, botocore.exceptions, json, sys
ev, hook = boto3.client("events"), sys.argv[1]
def refused(code, call, **args):
    try:
        call(**args)
    except botocore.exceptions.ClientError as e:
        assert e.response["Error"]["Code"] == code, e.response
        return
    raise SystemExit("%s was answered: %s" % (call, args))

arn = ev.put_rule(Name="states", EventPattern=json.dumps({"source": ["aws.ec2"], "detail": {"state": ["pending", "terminated"]}}), Tags=[{"Key": "a", "Value": "b"}])["RuleArn"]
ev.put_rule(Name="own", EventPattern=json.dumps({"source": [{"prefix": "shop."}], "detail": {"total": [{"numeric": [">", 100]}]}}))
ev.put_rule(Name="tick", ScheduleExpression="rate(1 minute)", State="DISABLED")
refused("InvalidEventPatternException", ev.put_rule, Name="x", EventPattern='{"source": "aws.ec2"}')
refused("ValidationException", ev.put_rule, Name="x", ScheduleExpression="cron(0 12 * * * *)")
refused("ValidationException", ev.put_rule, Name="x")
refused("ResourceNotFoundException", ev.put_rule, Name="x", EventBusName="other", ScheduleExpression="rate(1 day)")

assert ev.put_targets(Rule="states", Targets=[{"Id": "web", "Arn": hook}])["FailedEntryCount"] == 0
ev.put_targets(Rule="own", Targets=[{"Id": "web", "Arn": hook, "InputTransformer": {"InputPathsMap": {"n": "$.detail.total", "who": "$.detail.who"}, "InputTemplate": '{"text": "<who> pays <n>", "n": <n>}'}}])
refused("ValidationException", ev.put_targets, Rule="states", Targets=[{"Id": "f", "Arn": "arn:aws:mica:::file/x"}])
refused("ValidationException", ev.put_targets, Rule="states", Targets=[{"Id": "f", "Arn": "arn:aws:lambda:eu-central-1:111111111111:function:f"}])
refused("ResourceNotFoundException", ev.put_targets, Rule="none", Targets=[{"Id": "web", "Arn": hook}])
assert [r["Name"] for r in ev.list_rules()["Rules"]] == ["own", "states", "tick"]
assert ev.list_rules(NamePrefix="t")["Rules"][0]["State"] == "DISABLED"
assert ev.list_rule_names_by_target(TargetArn=hook)["RuleNames"] == ["own", "states"]
assert ev.list_targets_by_rule(Rule="states")["Targets"] == [{"Id": "web", "Arn": hook}]
assert ev.describe_rule(Name="states")["Arn"] == arn and ev.list_tags_for_resource(ResourceARN=arn)["Tags"] == [{"Key": "a", "Value": "b"}]
ev.enable_rule(Name="tick"); ev.disable_rule(Name="tick"); ev.delete_rule(Name="tick"); ev.delete_rule(Name="tick")
refused("ValidationException", ev.delete_rule, Name="states")

out = ev.put_events(Entries=[
    {"Source": "shop.web", "DetailType": "order", "Detail": json.dumps({"total": 250, "who": "amy \"a\""})},
    {"Source": "shop.web", "DetailType": "order", "Detail": json.dumps({"total": 5, "who": "bob"})},
    {"Source": "aws.ec2", "DetailType": "order", "Detail": "{}"},
    {"Source": "shop.web", "DetailType": "order", "Detail": "[]"}])
assert out["FailedEntryCount"] == 2 and [e.get("ErrorCode") for e in out["Entries"]] == [None, None, "NotAuthorizedForSourceException", "MalformedDetail"], out
event = json.dumps({"id": "1", "source": "aws.ec2", "detail-type": "x", "account": "1", "time": "2026-01-01T00:00:00Z", "region": "r", "resources": [], "detail": {}})
assert ev.test_event_pattern(EventPattern='{"source": ["aws.ec2"]}', Event=event)["Result"]
boto3.client("ec2").run_instances(ImageId="ami-0123456789abcdef0", InstanceType="t3.nano", MinCount=1, MaxCount=1)
`

// An account's custom events and instance state changes reach its webhook, even if the first delivery fails.
func TestByBoto(t *testing.T) {
	var (
		mu    sync.Mutex
		seen  []string
		calls int
	)
	hook := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		calls++
		if calls == 1 {
			http.Error(w, "not yet", http.StatusServiceUnavailable)
			return
		}
		b, _ := io.ReadAll(r.Body)
		seen = append(seen, string(b))
	}))
	defer hook.Close()
	targets := &eventbus.Targets{Operator: servicetest.Operator, Dir: t.TempDir(), Reach: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}}
	var bus *eventbus.DB
	c := servicetest.New(t, func(d *services.Config, _ *server.Config) { d.CheckTarget = targets.Check }, func(db store.DB) store.DB { bus = eventbus.Wrap(db); return bus })
	c.Boto(servicetest.Account, boto, hook.URL)
	if t.Failed() {
		return
	}
	ctx, stop := context.WithTimeout(context.Background(), time.Minute)
	defer stop()
	b := &eventbus.Bus{DB: bus, Targets: targets, Log: slog.New(slog.DiscardHandler), Every: 10 * time.Millisecond}
	done := make(chan struct{})
	go func() { reconcile.Runner{DB: bus, Log: b.Log}.Run(ctx, b.Loops()...); close(done) }()
	for ctx.Err() == nil {
		changed := c.DB.Changed()
		if v := c.DB.Stale(); len(slices.Collect(store.Events.List(v)))+len(slices.Collect(store.Deliveries.List(v))) == 0 {
			break
		}
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
	stop()
	<-done
	mu.Lock()
	defer mu.Unlock()
	all := strings.Join(seen, "\n")
	if len(seen) != 2 || !strings.Contains(all, `{"text": "amy \"a\" pays 250", "n": 250}`) || !strings.Contains(all, `"state":"pending"`) {
		t.Errorf("the webhook has got\n%s", all)
	}
	for _, s := range seen {
		if !json.Valid([]byte(s)) {
			t.Errorf("this is no JSON: %s", s)
		}
	}
}
