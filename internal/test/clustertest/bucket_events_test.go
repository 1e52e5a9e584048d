package clustertest

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestFollowerSendsEventsAndLogs checks that a follower forwards change events to the leader, and delivers access logs
// at shutdown.
func TestFollowerSendsEventsAndLogs(t *testing.T) {
	c := Start(t, 3, 0)
	leader, follower := c.Leader()
	sqs := func(action, body string) string {
		request := harness.Raw{Service: "sqs", Method: "POST", Path: "/", Body: body, Header: http.Header{
			"X-Amz-Target": {"AmazonSQS." + action}, "Content-Type": {"application/x-amz-json-1.0"},
		}}
		status, text, err := request.Send(t.Context(), leader.API())
		if err != nil || status != http.StatusOK {
			t.Fatalf("%s: %d %s %v", action, status, text, err)
		}
		return string(text)
	}
	const policy = `{\"Statement\":[{\"Effect\":\"Allow\",\"Principal\":{\"Service\":\"s3.amazonaws.com\"},\"Action\":\"sqs:SendMessage\",\"Resource\":\"*\"}]}`
	queue := strings.Trim(sqs("CreateQueue", `{"QueueName":"events","Attributes":{"Policy":"`+policy+`"}}`), "{}\n")
	arn := regexp.MustCompile(`arn:aws:sqs:[^"]+`).FindString(sqs("GetQueueAttributes", `{`+queue+`,"AttributeNames":["QueueArn"]}`))

	follower.awaitS3(http.StatusOK, "PUT", "/data", "")
	follower.awaitS3(http.StatusOK, "PUT", "/data?notification", "<NotificationConfiguration><QueueConfiguration><Queue>"+arn+
		"</Queue><Event>s3:ObjectCreated:*</Event></QueueConfiguration></NotificationConfiguration>")
	follower.awaitS3(http.StatusOK, "PUT", "/data?logging",
		"<BucketLoggingStatus><LoggingEnabled><TargetBucket>data</TargetBucket><TargetPrefix>log-</TargetPrefix></LoggingEnabled></BucketLoggingStatus>")
	follower.awaitS3(http.StatusOK, "GET", "/data", "") // the follower now has both settings
	follower.awaitS3(http.StatusOK, "PUT", "/data/uploaded", "abc")
	follower.Stop()

	var received string
	testkit.Wait(t, patience, "the events of the upload and of the log", func() bool {
		received += sqs("ReceiveMessage", `{`+queue+`,"MaxNumberOfMessages":10}`)
		return strings.Contains(received, "uploaded") && strings.Contains(received, "log-")
	})
	key := regexp.MustCompile(`log-[\w-]+`).FindString(received)
	if log := leader.awaitS3(http.StatusOK, "GET", "/data/"+key, ""); !strings.Contains(log, "REST.PUT.OBJECT uploaded") {
		t.Errorf("the log is %q", log)
	}
}
