package e2e

import (
	"errors"
	"log/slog"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleTransferAndAnomalies follows a day of heavy traffic into an anomaly alert, a budget and the cost report.
// It also creates an alarm without a threshold.
func TestConsoleTransferAndAnomalies(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: []string{"--event-reach", "127.0.0.1"}})
	o := newOwner(t, m)
	url, wait := o.receiveNotifications()
	o.createBandAlarm(url)
	o.seesBandOnDashboard()

	o.open("Cost anomalies")
	o.Sees("Anomaly detection is off")
	o.Click("Turn on anomaly alerts…")
	o.Submit("Topic to notify", "odd-load")
	o.seesRow("all-services", "Not checked yet")
	o.Sees("Unknown, because")
	o.seesRow("unusual-spending", "odd-load")

	o.Do(chromedp.Navigate("about:blank"))
	m.Stop()
	recordHeavyTraffic(t, m)
	m.Up()
	wait("DataTransfer-Out-Bytes")
	o.Do(chromedp.Navigate(o.At("/costs/anomalies")))
	o.seesRow("all-services", "Watching")
	o.seesRow("DataTransfer-Out-Bytes", "50.00 USD more")
	o.Inspect("cost anomalies")

	o.open("Prices")
	o.ClickInRow("transfer:nat", "Edit…")
	o.Submit("Price", "0.07")
	o.seesRow("transfer:nat", "0.07 USD\tGiB")
	o.open("Budgets")
	o.Click("Create budget…")
	o.Submit("Name", "nat-traffic", "Counts", "Data transfer", "Traffic", "NAT", "Amount", "500", "Period", "Yearly")
	o.ClickInRow("nat-traffic", "Edit…")
	o.Submit("Amount", "600")
	o.seesRow("nat-traffic", "600.00 GB\t400.00 GB")

	o.seesTransfer()
	m.Python(codes + `iam.create_user(UserName="student")
iam.create_login_profile(UserName="student", Password="Correct-horse-1")
iam.attach_user_policy(UserName="student", PolicyArn="arn:aws:iam::aws:policy/ReadOnlyAccess")`)
	o.SignOut()
	o.enterPassword("student", "Correct-horse-1")
	o.signedInAs("student")
	o.seesTransfer() // from Cost Explorer, instead of the operator's report
	o.Inspect("data transfer")
}

func (o *owner) createBandAlarm(webhook string) {
	id := o.m.Run("--image-id", o.m.ImportTiny(), "--instance-type", "t3.micro")
	o.Do(browserkit.TimeZone("Europe/Berlin"), chromedp.Navigate(o.At("/instances/"+id+"/metrics")))
	o.Click("Create alarm…")
	o.Set("Condition", "Unusual values")
	o.Sees("two weeks of history")
	o.Submit("Metric", "CPU", "Alarm name", "odd-load", "Notification", "webhook", "Webhook URL", webhook)
	o.prints("[[CPUUtilization Europe/Berlin]]", "cloudwatch describe-anomaly-detectors",
		"AnomalyDetectors[].[MetricName, Configuration.MetricTimezone]")

	o.open("Alarms")
	o.ClickInRow("odd-load", "Edit…")
	o.Submit("Condition", "Unusually high", "Duration", "15")
	o.prints("[GreaterThanUpperThreshold <nil> band 3 1 "+id+" ANOMALY_DETECTION_BAND(m, 2)]", "cloudwatch describe-alarms",
		"MetricAlarms[0].[ComparisonOperator, Threshold, ThresholdMetricId, EvaluationPeriods, length(AlarmActions), "+
			"Metrics[0].MetricStat.Metric.Dimensions[0].Value, Metrics[1].Expression]")
}

func (o *owner) seesBandOnDashboard() {
	o.m.Python(`
cw = boto3.client("cloudwatch", endpoint_url=os.environ["MICA_ENDPOINT"])
cw.put_metric_data(Namespace="App", MetricData=[
    {"MetricName": "Jobs", "Value": 50, "Timestamp": time.time() - days * 86400 + 600} for days in (14, 7)])
cw.put_dashboard(DashboardName="jobs", DashboardBody=json.dumps({"widgets": [{"type": "metric", "properties": {
    "region": cw.meta.region_name, "metrics": [["App", "Jobs", {"id": "m"}], [{"expression": "ANOMALY_DETECTION_BAND(m)"}]]}}]}))`)
	o.Do(chromedp.Navigate(o.At("/monitoring/jobs")))
	o.Sees("(lower)")
	o.Sees("(upper)")
}

func (o *owner) seesTransfer() {
	o.open("Usage")
	o.Set("Period", "Last 3 months") // a month may have ended during the test
	o.seesRow("To the internet", "100.00 GB\t50.00 USD\t9.00 USD")
	o.seesRow("From the internet", "200.00 GB\t0.00 USD\t0.00 USD")
	o.seesRow("Between zones", "300.00 GB\t0.00 USD\t6.00 USD")
	o.seesRow("Through NAT", "400.00 GB\t0.00 USD\t18.00 USD")
}

// recordHeavyTraffic gives a stopped server's ledger a month without costs, and data transfer today.
func recordHeavyTraffic(t *testing.T, m *Mica) {
	keys, err := seal.Load(filepath.Join(m.Dir, "data.key"))
	require.NoError(t, err)
	node, err := consensus.Open(consensus.Config{
		ID: "server-1", Dir: filepath.Join(m.Dir, "data", "raft"), Keys: keys, Logger: slog.New(slog.DiscardHandler),
	})
	require.NoError(t, err)
	defer func() { require.NoError(t, node.Close()) }()
	testkit.Wait(t, patience, "the election", node.Leader)

	var lines []model.UsageLine
	for n, kind := range model.TransferTypes {
		lines = append(lines, model.UsageLine{Kind: model.UsageTransfer, Type: kind, Region: Region, Quantity: float64(100 * (n + 1))})
	}
	lines[0].Cost = 50

	require.NoError(t, node.Update(t.Context(), store.Meta{Action: "RecordUsage", Actor: "test"}, func(tx *store.Tx) error {
		account, settings := *store.Accounts.Get(tx, Account), ledger.Settings(tx)
		account.Created = tx.Now().AddDate(0, -1, 0)
		settings.Began = account.Created
		return errors.Join(store.Accounts.Put(tx, &account), store.UsageSettings.Put(tx, &settings),
			store.UsageDays.Put(tx, &model.UsageDay{Account: Account, Day: report.DayOf(tx.Now()), Lines: lines}))
	}))

	// The cloud's ID is derived from its first account's creation time, so the host now sees another cloud.
	require.NoError(t, m.command(t.Context(), "host", "follow", "--data-dir", filepath.Join(m.Dir, "data", "sim", "sim-001")).Run())
}
