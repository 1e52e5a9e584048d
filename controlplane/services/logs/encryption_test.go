package logs_test

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// disk is a logs.Events in memory. It reads only forward.
type disk struct{ events []model.LogEvent }

func (d *disk) Put(events []model.LogEvent) error { d.events = append(d.events, events...); return nil }

func (d *disk) Read(_ context.Context, q model.LogQuery) ([]model.LogEvent, error) {
	sorted := slices.SortedFunc(slices.Values(d.events), func(a, b model.LogEvent) int { return strings.Compare(a.ID, b.ID) })
	return slices.DeleteFunc(sorted, func(e model.LogEvent) bool {
		return e.Group != q.Group || e.ID <= q.Beyond || slices.ContainsFunc(q.Contains, func(s string) bool { return !strings.Contains(e.Message, s) })
	}), nil
}

func (*disk) Extents(context.Context, string) (map[string]model.LogExtent, error) { return nil, nil }

// samples records what is put into a metric.Store.
type samples struct {
	metric.Store
	series []metric.Series
}

func (s *samples) Put(series []metric.Series) error {
	s.series = append(s.series, series...)
	return nil
}

// cloud has the group app with the stream s, and a KMS key $key that is not associated yet.
type cloud struct {
	*servicetest.Caller
	writer  *logs.Writer
	disk    disk
	samples samples
	posted  chan string
}

const (
	putEvent  = `PutLogEvents {"logGroupName":"app","logStreamName":"s","logEvents":[{"timestamp":$now,"message":%q}]}`
	getEvents = `GetLogEvents {"logGroupName":"app","logStreamName":"s","startFromHead":true}`
	associate = `AssociateKmsKey {"logGroupName":"app","kmsKeyId":"$key"}`
)

func newCloud(t *testing.T) *cloud {
	c := &cloud{posted: make(chan string, 10)}
	c.Caller = servicetest.NewCaller(t, "logs", func(cfg *services.Config) {
		c.writer = &logs.Writer{
			Events: &c.disk, Metrics: &c.samples, Keys: cfg.Env.Keys, Log: slog.New(slog.DiscardHandler),
			Post: func(_ context.Context, _ string, document []byte) error { c.posted <- string(document); return nil },
		}
		cfg.Logs = c.writer
	})
	c.Vars["now"], c.Vars["key"] = fmt.Sprint(time.Now().UnixMilli()), c.Do(`kms:CreateKey {}`).Get("KeyMetadata.Arn")
	c.Do(`CreateLogGroup {"logGroupName":"app"}`)
	c.Do(`CreateLogStream {"logGroupName":"app","logStreamName":"s"}`)
	return c
}

func TestEventsAreEncryptedOnDisk(t *testing.T) {
	c := newCloud(t)
	c.Do(putEvent, "before")
	c.Do(associate)
	c.Do(`DescribeLogGroups {}`).Want("LogGroups.0.KmsKeyId", c.Vars["key"])
	c.Do(`PutMetricFilter {"logGroupName":"app","filterName":"f","filterPattern":"secret",
		"metricTransformations":[{"metricName":"n","metricNamespace":"App","metricValue":"1"}]}`)
	c.Do(`PutSubscriptionFilter {"logGroupName":"app","filterName":"f","filterPattern":"secret","destinationArn":"https://hook.invalid/"}`)
	c.Do(putEvent, "secret one")
	if document := <-c.posted; !strings.Contains(document, "secret one") || len(c.samples.series) != 1 {
		t.Errorf("the filters gave %s and %v", document, c.samples.series)
	}
	write := func() {
		owner := model.Owned{Account: servicetest.Account, Region: servicetest.Region}
		lines := []model.LogEvent{{At: time.Now().UnixMilli(), Message: "secret two"}}
		require.NoError(t, c.writer.Write(t.Context(), c.DB, owner, "app", "s", lines))
	}
	write()
	c.Do(getEvents).Want("Events.0.Message", "before").Want("Events.1.Message", "secret one").Want("Events.2.Message", "secret two")
	const filter = `FilterLogEvents {"logGroupName":"app","filterPattern":"secret"}`
	c.Do(filter).Want("Events.#", "2")

	c.Do(`kms:DisableKey {"KeyId":"$key"}`)
	c.Do(getEvents).Want("Events.#", "1")
	c.Refused("AccessDeniedException: disabled", filter)
	c.Refused("AccessDeniedException: disabled", putEvent, "secret three")
	c.Refused("InvalidParameterException: disabled", `CreateLogGroup {"logGroupName":"new","kmsKeyId":"$key"}`)
	write()
	if text := fmt.Sprint(c.disk.events); len(c.disk.events) != 3 || strings.Contains(text, "secret") {
		t.Errorf("the disk has %s", text)
	}

	c.Do(`kms:EnableKey {"KeyId":"$key"}`)
	c.Do(`DisassociateKmsKey {"logGroupName":"app"}`)
	c.Do(putEvent, "after")
	c.Do(filter).Want("Events.#", "2")
	if last := c.disk.events[3].Message; last != "after" {
		t.Errorf("without a key, the disk has %q", last)
	}
	c.Update(func(tx *store.Tx) error { return store.KMSKeys.Delete(tx, strings.Split(c.Vars["key"], "/")[1]) })
	c.Refused("AccessDeniedException: deleted", filter)
}

func TestKeyPermissions(t *testing.T) {
	c := newCloud(t)
	const allow = `{"Effect":"Allow","Action":["logs:*",%q],"Resource":"*"}`
	user, describer := c.User(fmt.Sprintf(allow, "kms:ListKeys")), c.User(fmt.Sprintf(allow, "kms:DescribeKey"))
	user.Refused("UnauthorizedOperation: kms:DescribeKey", associate)
	describer.Refused("UnauthorizedOperation: kms:GenerateDataKey", associate)
	c.User(allowAll).Do(associate)
	c.Do(putEvent, "secret")
	user.Denied(putEvent, "more")
	user.Denied(getEvents)

	const policy = `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"AWS":"111111111111"},"Action":"kms:*","Resource":"*"},
		{"Effect":"Allow","Principal":{"Service":"logs.eu-central-1.amazonaws.com"},"Action":["kms:GenerateDataKey*","kms:Decrypt"],"Resource":"*",
		"Condition":{"ArnLike":{"kms:EncryptionContext:aws:logs:arn":"arn:aws:logs:*:*:log-group:app"}}}]}`
	c.Do(`kms:PutKeyPolicy {"KeyId":"$key","Policy":%q}`, policy)
	describer.Do(associate)
	describer.Denied(`CreateLogGroup {"logGroupName":"new","kmsKeyId":"$key"}`)
	user.Do(putEvent, "more")
	user.Do(getEvents).Want("Events.0.Message", "secret")
	c.Root(servicetest.Operator, servicetest.Region).Denied(`CreateLogGroup {"logGroupName":"new","kmsKeyId":"$key"}`)
}
