package e2e

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

// receiveNotifications starts a webhook on loopback. wait returns when a notification with a text has arrived.
func (o *owner) receiveNotifications() (url string, wait func(text string)) {
	var mu sync.Mutex
	var received string
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var body struct{ Type, Message string }
		if json.NewDecoder(r.Body).Decode(&body) == nil && body.Type == "Notification" {
			mu.Lock()
			defer mu.Unlock()
			received += body.Message
		}
	}))
	o.t.Cleanup(server.Close)
	return server.URL + "/hook", func(text string) {
		o.t.Helper()
		testkit.Wait(o.t, time.Minute, "a notification with "+text, func() bool {
			mu.Lock()
			defer mu.Unlock()
			return strings.Contains(received, text)
		})
	}
}

// createAlarm creates an alarm on "web" that notifies a webhook, and changes it. The server needs --event-reach 127.0.0.1.
func (o *owner) createAlarm() {
	const name = "web is busy"
	url, wait := o.receiveNotifications()
	o.openInstance("web")
	o.openTab("Metrics")
	o.Click("Create alarm…")
	o.Submit("Metric", "CPU", "Threshold", "90", "Alarm name", name, "Notification", "webhook", "Webhook URL", url)

	o.open("Alarms")
	o.ClickInRow(name, "Edit…")
	o.Submit("Duration", "10")
	web := strings.TrimSpace(o.m.query("Reservations[].Instances[].InstanceId", "ec2", "describe-instances",
		"--filters", "Name=tag:Name,Values=web", "Name=instance-state-name,Values=running"))
	o.wantAnswer("CPUUtilization "+web+" GreaterThanThreshold 90.0 60 10",
		"MetricAlarms[].[MetricName, Dimensions[0].Value, ComparisonOperator, Threshold, Period, EvaluationPeriods]",
		"cloudwatch", "describe-alarms", "--alarm-names", name)

	o.open("Notification topics")
	o.Sees("Confirmed") // a webhook needs no confirmation
	o.ClickInRow("web-is-busy", "Test…")
	o.Submit("Message", "Can you hear me?")
	wait("Can you hear me?")
	o.Click("Done")
	o.m.MustAWS(nil, "cloudwatch", "set-alarm-state", "--alarm-name", name, "--state-value", "ALARM", "--state-reason", "Set by the test")
	wait(`"NewStateValue":"ALARM"`)
	o.Inspect("monitoring")
}

// editsMetric checks that an edited alarm loses the unit of its old metric.
func (o *owner) editsMetric() {
	o.m.MustAWS(nil, "cloudwatch", "put-metric-alarm", "--alarm-name", "busy", "--namespace", "AWS/EC2", "--metric-name", "CPUUtilization",
		"--dimensions", "Name=InstanceId,Value=i-0123456789abcdef0", "--statistic", "Average", "--unit", "Percent", "--period", "60",
		"--evaluation-periods", "5", "--threshold", "80", "--comparison-operator", "GreaterThanThreshold")
	const settings = "MetricAlarms[].[MetricName, Statistic, Unit, Threshold, EvaluationPeriods]"
	o.Do(chromedp.Navigate(o.At("/monitoring")))
	o.ClickInRow("busy", "Edit…")
	o.Submit("Metric", "Network in", "Threshold", "2", "Duration", "10")
	o.wantAnswer("NetworkIn Average None 120000000.0 10", settings, "cloudwatch", "describe-alarms")
}

// copiesNoFormula checks that a name with a space before "=" is copied to CSV as text.
func (o *owner) copiesNoFormula() {
	o.m.MustAWS(nil, "cloudwatch", "put-metric-alarm", "--alarm-name", " =1+1", "--namespace", "App", "--metric-name", "Jobs", "--statistic", "Sum",
		"--period", "60", "--evaluation-periods", "1", "--threshold", "1", "--comparison-operator", "GreaterThanThreshold")
	o.Do(chromedp.Navigate(o.At("/monitoring?alarms=1"))) // a filtered list has the button
	o.Sees("=1+1")
	o.Do(browserkit.Execute(`navigator.clipboard.writeText = async (text) => { window.copied = text }; 0`))
	o.Click("Copy as CSV")
	var csv string
	o.Do(browserkit.Evaluate("window.copied", &csv))
	if !strings.Contains(csv, `"' =1+1"`) {
		o.t.Errorf("the CSV is %q", csv)
	}
}
