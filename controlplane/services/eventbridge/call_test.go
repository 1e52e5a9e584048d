package eventbridge_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

// details returns the details of the stored events of some type.
func details(c *servicetest.Cloud, detailType string) (all []string) {
	for e := range store.Events.List(c.DB.Stale()) {
		if e.DetailType == detailType {
			all = append(all, e.Detail)
		}
	}
	return all
}

func TestCallsAndImagesAreEvents(t *testing.T) {
	c := servicetest.New(t, func(d *services.Config, _ *server.Config) {
		d.Keys = seal.New()
		d.CheckTarget = new(eventbus.Targets).Check
	}, func(db store.DB) store.DB { return eventbus.Wrap(db) })
	c.Boto(servicetest.Account, `
import boto3, json
events = boto3.client("events")
pattern = {"source": ["aws.secretsmanager"], "detail-type": ["AWS API Call via CloudTrail"], "detail": {"eventName": ["CreateSecret"]}}
events.put_rule(Name="secrets", EventPattern=json.dumps(pattern))
events.put_targets(Rule="secrets", Targets=[{"Id": "a", "Arn": "https://example.org/"}])

secrets = boto3.client("secretsmanager")
secrets.create_secret(Name="db", SecretString="hush-hush")
secrets.tag_resource(SecretId="db", Tags=[{"Key": "a", "Value": "b"}])
`)

	calls := details(c, "AWS API Call via CloudTrail")
	if len(calls) != 1 || !strings.Contains(calls[0], `"name":"db"`) || strings.Contains(calls[0], "hush") {
		t.Errorf("want only the call of CreateSecret, without its value, got %q", calls)
	}

	for _, state := range []string{"pending", "available", "available", "deregistered"} {
		require.NoError(t, eventbus.Wrap(c.DB).Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			owner := model.Owned{Account: servicetest.Account, Region: servicetest.Region}
			return store.Images.Put(tx, &model.Image{ID: "ami-1", Owned: owner, Name: "own", State: state})
		}))
	}
	images := strings.Join(details(c, "EC2 AMI State Change"), " ")
	if strings.Count(images, "ami-1") != 2 || !strings.Contains(images, `"State":"available"`) || !strings.Contains(images, `"State":"deregistered"`) {
		t.Errorf("want an event for available and one for deregistered, got %s", images)
	}
}

func TestARuleThatNeverFiresIsReported(t *testing.T) {
	const call = `"detail-type": ["AWS API Call via CloudTrail"]`
	for pattern, never := range map[string]bool{
		`{"source": ["aws.ec2"], "detail": {"state": ["stopped"]}}`:                                 false,
		`{"source": ["aws.ec2"], "detail-type": ["EC2 AMI State Change"]}`:                          false,
		`{"source": ["aws.autoscaling"], "detail-type": [{"prefix": "EC2 Auto Scaling Instance"}]}`: false,
		`{"source": ["aws.guardduty", "aws.s3"], "detail-type": ["Object Created"]}`:                false,
		`{"source": ["shop.orders"]}`:                                                               false,
		`{"source": ["aws.iam"], ` + call + `, "detail": {"eventName": ["CreateUser"]}}`:            false,
		`{"source": ["aws.iam"], ` + call + `, "detail": {"eventName": ["GetUser"]}}`:               true,
		`{` + call + `, "detail": {"errorCode": ["AccessDenied"]}}`:                                 true,
		`{` + call + `, "detail": {"responseElements": {"groupId": ["sg-1"]}}}`:                     true,
		`{"source": ["aws.guardduty"]}`:                                                             true,
		`{"source": ["aws.ec2"], "detail-type": ["EC2 Instance State-Change Notification"]}`:        true,
		`{"detail-type": ["AWS Console Sign In via CloudTrail"]}`:                                   true,
	} {
		c := servicetest.NewCaller(t, "events")
		c.Do(`PutRule {"Name": "a", "EventPattern": %q}`, pattern)
		found := fmt.Sprint(c.Env.Findings(t.Context(), c.DB.Stale()))
		if strings.Contains(found, "never fires") != never {
			t.Errorf("%s: the findings are %s", pattern, found)
		}
	}
}
