package costexplorer_test

import (
	"errors"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/costexplorer"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const anomalyClient = `
import boto3, json, time
ce, sns, sqs = map(boto3.client, ["ce", "sns", "sqs"])
queue = sqs.create_queue(QueueName="costs")["QueueUrl"]
arn = sqs.get_queue_attributes(QueueUrl=queue, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
allow = {"Effect": "Allow", "Principal": {"Service": "sns.amazonaws.com"}, "Action": "sqs:SendMessage", "Resource": arn}
sqs.set_queue_attributes(QueueUrl=queue, Attributes={"Policy": json.dumps({"Statement": allow})})
topic = sns.create_topic(Name="costs")["TopicArn"]
sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn, Attributes={"RawMessageDelivery": "true"})

monitor = ce.create_anomaly_monitor(AnomalyMonitor={"MonitorName": "all", "MonitorType": "DIMENSIONAL", "MonitorDimension": "SERVICE"})
ce.create_anomaly_subscription(AnomalySubscription={"SubscriptionName": "owner", "Frequency": "IMMEDIATE",
    "MonitorArnList": [monitor["MonitorArn"]], "Subscribers": [{"Type": "SNS", "Address": topic}]})

deadline, ever = time.monotonic() + 120, {"StartDate": "2020-01-01"}
while not (messages := sqs.receive_message(QueueUrl=queue, WaitTimeSeconds=1).get("Messages")):
    assert time.monotonic() < deadline, ce.get_anomalies(DateInterval=ever)
message = json.loads(messages[0]["Body"])
anomaly, = ce.get_anomalies(DateInterval=ever)["Anomalies"]
assert message["anomalyId"] == anomaly["AnomalyId"], (message, anomaly)
assert message["impact"]["maxImpact"] == anomaly["Impact"]["MaxImpact"] == 30, (message, anomaly)
assert message["rootCauses"][0]["usageType"] == anomaly["RootCauses"][0]["UsageType"] == "NatGateway-Bytes", (message, anomaly)

ce.provide_anomaly_feedback(AnomalyId=anomaly["AnomalyId"], Feedback="YES")
assert [len(ce.get_anomalies(DateInterval=ever, Feedback=f)["Anomalies"]) for f in ("YES", "NO")] == [1, 0]
`

// TestCostAnomalyByBoto tells an owner, who has set no threshold, that NAT traffic costs 40 instead of the usual 10.
func TestCostAnomalyByBoto(t *testing.T) {
	c := servicetest.New(t, nil)
	require.NoError(t, c.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		err := store.UsageSettings.Put(tx, &model.UsageSettings{Began: tx.Now().AddDate(0, 0, -10)})
		for daysAgo := -1; daysAgo <= 10; daysAgo++ { // tomorrow is for a test that runs over midnight
			nat := model.UsageLine{Kind: model.UsageTransfer, Type: "nat", Cost: 10}
			if daysAgo <= 0 {
				nat.Cost = 40
			}
			steady := model.UsageLine{Kind: model.UsageInstance, Type: "m5.large", Cost: 100}
			err = errors.Join(err, recordDay(tx, servicetest.Account, daysAgo, nat, steady))
		}
		return err
	}))

	bus := &eventbus.Bus{DB: eventbus.Wrap(c.DB), Targets: &eventbus.Targets{}, Log: slog.New(slog.DiscardHandler), Every: 10 * time.Millisecond}
	loops := append(bus.Loops(), costexplorer.New(&kit.Env{}).Loops...)
	var running sync.WaitGroup
	running.Go(func() { reconcile.Runner{DB: bus.DB, Log: bus.Log}.Run(t.Context(), loops...) })
	t.Cleanup(running.Wait)

	c.Boto(servicetest.Account, anomalyClient)
}
