package e2e

import (
	"io"
	"mime/quotedprintable"
	"net"
	"net/http"
	"net/http/httptest"
	"net/mail"
	"net/textproto"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// inbox has one line for each message that a mail server or a webhook has received.
type inbox struct {
	mu   sync.Mutex
	text string
	away bool // the mail server responds with a temporary failure
}

func (b *inbox) add(parts ...string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.text += strings.Join(strings.Fields(strings.Join(parts, " ")), " ") + "\n"
}

func (b *inbox) with(fn func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	fn()
}

func (b *inbox) wait(t *testing.T, pattern string) (found []string) {
	t.Helper()
	testkit.Wait(t, 2*time.Minute, pattern, func() bool {
		b.with(func() { found = regexp.MustCompile("(?m)" + pattern).FindStringSubmatch(b.text) })
		return found != nil
	})
	return found
}

func (b *inbox) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	_, password, _ := r.BasicAuth()
	b.add(r.URL.Path, password, string(body))
}

func (b *inbox) serveMail(l net.Listener) {
	for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
		c, greeting := textproto.NewConn(conn), "220 ready"
		b.with(func() {
			if b.away {
				greeting = "421 later"
			}
		})
		c.PrintfLine("%s", greeting)
		for line, err := c.ReadLine(); err == nil; line, err = c.ReadLine() {
			if line == "DATA" {
				c.PrintfLine("354 go on")
				if m, err := mail.ReadMessage(c.DotReader()); err == nil {
					body, _ := io.ReadAll(quotedprintable.NewReader(m.Body))
					b.add(m.Header.Get("To"), m.Header.Get("Subject"), string(body))
				}
			}
			c.PrintfLine("250 ok")
		}
		c.Close()
	}
}

// TestPeopleAreNotified checks that a log line leads to a metric, an alarm and a mail, although the mail server is
// unavailable and Mica is killed meanwhile.
func TestPeopleAreNotified(t *testing.T) {
	b := new(inbox)
	site := httptest.NewServer(b)
	defer site.Close()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	go b.serveMail(l)
	defer b.with(func() { t.Log(b.text) })
	m := Start(t, Options{Sim: true, Flags: []string{"--smtp", "smtp://" + l.Addr().String(), "--smtp-from", "mica@example.org", "--event-reach", "127.0.0.1"}})
	user, image := m.NewAccount("other"), m.ImportTiny()
	begin := watching + `
sns, events, groups = (boto3.client(s, endpoint_url=os.environ["MICA_ENDPOINT"]) for s in ("sns", "events", "autoscaling"))
site, topic = "` + site.URL + `", sns.create_topic(Name="pages")["TopicArn"]
`
	user.Python(begin + `
assert sns.subscribe(TopicArn=topic, Protocol="email", Endpoint="amy@example.org")["SubscriptionArn"] == "pending confirmation"
sns.subscribe(TopicArn=topic, Protocol="http", Endpoint=site.replace("//", "//amy:secret@") + "/pager")
fails("InvalidParameter", sns.confirm_subscription, TopicArn=topic, Token="guessed")
fails("InvalidParameter", sns.publish, TopicArn=topic, Subject="a\r\nBcc: bob@example.org", Message="x")
sns.publish(TopicArn=topic, Message="too early")`)
	b.wait(t, `^/pager secret .*"Message":"too early"`)
	token := b.wait(t, `^<amy@example.org> Confirm .*--token (\w+)`)[1]
	m.CLI("mail", "test", "ops@example.org")
	b.wait(t, `^<ops@example.org> Test mail from Mica`)
	b.with(func() { b.away = true })
	user.Python(begin + `
sns.confirm_subscription(TopicArn=topic, Token="` + token + `")
logs.create_log_group(logGroupName="web"); logs.create_log_stream(**stream)
logs.put_metric_filter(logGroupName="web", filterName="slow", filterPattern="[path, ms > 500]", metricTransformations=[{"metricName": "slow", "metricNamespace": "App", "metricValue": "$ms", "dimensions": {"path": "$path"}}])
logs.put_subscription_filter(logGroupName="web", filterName="cart", filterPattern="cart", destinationArn=site + "/lines")
logs.put_log_events(logEvents=[{"timestamp": int(now.timestamp() - 300) * 1000, "message": m} for m in ("/cart 700", "/cart 20", "/ 900")], **stream)
until("the samples", lambda: stat("App", "slow", "Sum", path="/cart") == [700])
cw.put_metric_alarm(AlarmName="slow", Namespace="App", MetricName="slow", Dimensions=[{"Name": "path", "Value": "/cart"}], Statistic="Maximum", Period=3600, EvaluationPeriods=1, Threshold=600,
    ComparisonOperator="GreaterThanThreshold", AlarmActions=[topic, "arn:aws:mica:::webhook/" + site + "/chat"])
until("the alarm", lambda: cw.describe_alarms(StateValue="ALARM")["MetricAlarms"])`)
	b.wait(t, `^/lines .*"/cart 700".*"/cart 20"`)
	testkit.Wait(t, 2*time.Minute, "the reason why the mail waits", func() bool {
		return regexp.MustCompile(`"error":"mail server [^"]*421 .*later`).MatchString(m.CLI("events"))
	})
	m.Kill()
	b.with(func() { b.away = false })
	m.Up()
	b.wait(t, `^<amy@example.org> ALARM: "slow" .*"NewStateValue":"ALARM"`)
	b.wait(t, `^/pager secret .*NewStateValue`)
	b.wait(t, `^/chat .*"AlarmName":"slow"`)
	b.with(func() { token = regexp.MustCompile(`(?m)^<amy.*too early`).FindString(b.text) })
	if token != "" {
		t.Error("an address got mail before it was confirmed")
	}

	m.Python(begin + `
fails("AccessDenied", sns.publish, TopicArn="arn:aws:sns:` + Region + `:` + user.Keys.Account + `:pages", Message="x")
sns.subscribe(TopicArn=topic, Protocol="http", Endpoint=site + "/ops", Attributes={"RawMessageDelivery": "true"})
events.put_rule(Name="states", EventPattern='{"source": ["aws.ec2"], "detail": {"state": ["running"]}}')
assert events.put_targets(Rule="states", Targets=[{"Id": "1", "Arn": topic}])["FailedEntryCount"] == 0
groups.create_launch_configuration(LaunchConfigurationName="web", ImageId="` + image + `", InstanceType="t3.nano")
web = dict(AutoScalingGroupName="web")
groups.create_auto_scaling_group(LaunchConfigurationName="web", MinSize=0, MaxSize=1, AvailabilityZones=["` + Region + `a"], **web)
groups.put_notification_configuration(TopicARN=topic, NotificationTypes=["autoscaling:EC2_INSTANCE_LAUNCH"], **web)
groups.put_lifecycle_hook(LifecycleHookName="save", LifecycleTransition="autoscaling:EC2_INSTANCE_TERMINATING", NotificationTargetARN=topic, RoleARN="arn:aws:iam::` + Account + `:role/any", **web)
groups.set_desired_capacity(DesiredCapacity=1, **web)
until("an instance", lambda: [i["LifecycleState"] for i in groups.describe_auto_scaling_instances()["AutoScalingInstances"]] == ["InService"])
groups.set_desired_capacity(DesiredCapacity=0, **web)`)
	for _, want := range []string{`"state":"running"`, `"Event":"autoscaling:EC2_INSTANCE_LAUNCH"`, `"LifecycleActionToken"`} {
		b.wait(t, `^/ops .*`+want)
	}
}
