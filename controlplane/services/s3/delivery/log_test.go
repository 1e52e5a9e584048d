package delivery_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	createTrail = `cloudtrail:CreateTrail {"Name":"all","S3BucketName":%q}`
	updateTrail = `cloudtrail:UpdateTrail {"Name":"all","S3BucketName":%q}`
	trails      = `{"Service":"cloudtrail.amazonaws.com"}`
	noPolicy    = "InsufficientS3BucketPolicyException"

	account, region = servicetest.Account, servicetest.Region
	// batchID is in the name of putLog's object, and must be the same on all servers and in all releases.
	batchID = "1ceee5244e76aa78"
)

func (c *cloud) trail() *model.Trail {
	return store.Trails.Get(c.DB.Stale(), store.Key(account, region, "all"))
}

func (c *cloud) putTrail() error {
	return c.service.PutTrail(c.t.Context(), c.trail(), "calls", []byte("records"))
}

func (c *cloud) putLog(source, token, lines string) error {
	_, err := c.host.PutLog(c.t.Context(), &agentpb.LogBatch{
		HostId: "host-1", Source: source, Token: token, Address: "10.0.0.5", Lines: []byte(lines),
		BeganUnixNano: time.Date(2026, 1, 2, 3, 4, 0, 0, time.UTC).UnixNano(),
	})
	return err
}

func TestLogsNeedThePolicyOrTheCallersPermission(t *testing.T) {
	c := newCloud(t)
	limited := c.User(allButS3)
	limited.Refused(noPolicy, createTrail, "mine")
	c.User(allButS3, allOfS3).Do(createTrail, "mine")
	c.Do(`cloudtrail:StartLogging {"Name":"all"}`)
	c.must(c.putTrail())
	limited.Refused(noPolicy, `cloudtrail:UpdateTrail {"Name":"all","S3KeyPrefix":"elsewhere"}`)

	c.Do(`iam:DeleteUserPolicy {"UserName":%q,"PolicyName":"test"}`, store.Identities.Get(c.DB.Stale(), c.trail().Grant.Caller.Principal).Name)
	c.fails(c.putTrail(), "Access denied")
	if found := delivery.Findings(t.Context(), c.Env, c.DB.Stale().ReadOnly()); len(found) != 1 {
		t.Errorf("findings: %v", found)
	}
	setPolicy(c.Caller, "mine", "Allow", trails, "")
	c.must(c.putTrail())
	setPolicy(c.Caller, "mine", "Deny", trails, "")
	c.Refused(noPolicy, updateTrail, "mine")

	c.stranger.Do(`CreateBucket {"Bucket":"central"}`)
	setPolicy(c.stranger, "central", "Allow", `{"AWS":"`+account+`"}`, "")
	c.Refused(noPolicy, updateTrail, "central")
	setPolicy(c.stranger, "central", "Allow", trails, `{"StringEquals":{"aws:SourceAccount":"999999999999"}}`)
	c.Refused(noPolicy, updateTrail, "central")
	setPolicy(c.stranger, "central", "Allow", trails,
		`{"StringEquals":{"s3:x-amz-acl":"bucket-owner-full-control","aws:SourceArn":"arn:aws:cloudtrail:`+region+`:`+account+`:trail/all"}}`)
	limited.Do(updateTrail, "central")
	c.must(c.putTrail())
	if got := c.get("central", "calls"); got != "records" {
		t.Errorf("the object is %q", got)
	}

	c.Refused("InvalidS3PrefixException", `cloudtrail:UpdateTrail {"Name":"all","S3KeyPrefix":"AWSLogs/%s"}`, servicetest.Operator)
	c.Update(func(tx *store.Tx) error {
		owner := *store.Accounts.Get(tx, servicetest.Operator)
		owner.Suspension.Since = tx.Now()
		return store.Accounts.Put(tx, &owner)
	})
	c.fails(c.putTrail(), "has been disabled")
}

func TestStrangerCannotTakeOverAName(t *testing.T) {
	c := newCloud(t)
	takeOver := func(name string) {
		c.stranger.Do(`CreateBucket {"Bucket":%q}`, name)
		setPolicy(c.stranger, name, "Allow", trails, "")
	}
	c.Do(createTrail, "folder")
	takeOver("folder")
	c.Do(updateTrail, "folder")
	if c.trail().Grant.Is() {
		t.Error("the trail moved from its folder to a stranger's bucket")
	}

	c.Do(updateTrail, "mine")
	c.Do(`DeleteBucket {"Bucket":"mine"}`)
	takeOver("mine")
	c.fails(c.putTrail(), "no longer has")
	c.Refused("S3BucketDoesNotExistException", updateTrail, "mine")
	c.stranger.Do(`DeleteBucket {"Bucket":"mine"}`)
	c.Do(`CreateBucket {"Bucket":"mine"}`)
	c.must(c.putTrail())
}

func TestFlowLogObjects(t *testing.T) {
	c := newCloud(t)
	c.Vars["vpc"] = store.VPCsByAccount.First(c.DB.Stale(), account).ID
	const (
		create = `ec2:CreateFlowLogs {"ResourceType":"VPC","ResourceId":["$vpc"],"TrafficType":"ALL","LogDestinationType":"s3",
			"LogDestination":"arn:aws:s3:::%s"%s}`
		options = `,"DestinationOptions":{"FileFormat":"parquet","HiveCompatiblePartitions":true,"PerHourPartition":true}`
		record  = "2 1 eni-1 10.0.0.1 10.0.0.2 1000 22 6 1 60 100 160 ACCEPT OK\n"
	)
	c.User(allButS3).Refused("AccessDenied", create, "mine", "")
	c.Refused("UnsupportedOperation", create, "folder", options)
	row := func(a servicetest.Answer) *model.FlowLog {
		return store.FlowLogs.Get(c.DB.Stale(), a.Get("FlowLogIds.0"))
	}
	text, columns := row(c.Do(create, "mine/p/", "")), row(c.Do(create, "mine/p/", options))
	name := func(f *model.FlowLog) string {
		return account + "_vpcflowlogs_" + region + "_" + f.ID + "_20260102T0304Z_" + batchID
	}
	describe := func() servicetest.Answer { return c.Do(`ec2:DescribeFlowLogs {"FlowLogId":[%q]}`, text.ID) }

	c.fails(c.putLog(text.ID, columns.Grant.Token, record), "NotFound")
	setPolicy(c.Caller, "mine", "Deny", `"*"`, "")
	c.fails(c.putLog(text.ID, text.Grant.Token, record), "Access denied")
	describe().Want("FlowLogs.0.DeliverLogsStatus", "FAILED")
	c.Do(`DeleteBucketPolicy {"Bucket":"mine"}`)
	c.must(c.putLog(text.ID, text.Grant.Token, record))
	c.must(c.putLog(text.ID, text.Grant.Token, "a repeated batch changes nothing\n"))
	describe().Want("FlowLogs.0.DeliverLogsStatus", "SUCCESS")
	got := c.get("mine", "p/AWSLogs/"+account+"/vpcflowlogs/"+region+"/2026/01/02/"+name(text)+".log.gz")
	if !strings.HasPrefix(got, "version account-id ") || !strings.HasSuffix(got, " log-status\n"+record) {
		t.Errorf("the object is %q", got)
	}

	c.must(c.putLog(columns.ID, columns.Grant.Token, record))
	got = c.get("mine", "p/AWSLogs/aws-account-id="+account+"/aws-service=vpcflowlogs/aws-region="+region+
		"/year=2026/month=01/day=02/hour=03/"+name(columns)+".log.parquet")
	if !strings.HasPrefix(got, "PAR1") || !strings.Contains(got, "log_status") {
		t.Errorf("the object is %q", got)
	}
}

func TestBalancerLogObjects(t *testing.T) {
	c := newCloud(t)
	const (
		id  = "arn:aws:elasticloadbalancing:" + region + ":" + account + ":loadbalancer/app/web/0123456789abcdef"
		set = `elasticloadbalancing:ModifyLoadBalancerAttributes {"LoadBalancerArn":"` + id + `","Attributes":[{"Key":%q,"Value":%q}]}`
	)
	c.Update(func(tx *store.Tx) error {
		return store.LoadBalancers.Put(tx, &model.LoadBalancer{
			ID: id, Owned: model.Owned{Account: account, Region: region}, Name: "web", Type: model.BalancerApplication,
		})
	})
	c.Do(set, "connection_logs.s3.bucket", "mine")
	limited := c.User(allButS3)
	limited.Refused("InvalidConfigurationRequest: Access denied", set, "connection_logs.s3.enabled", "true")
	// Terraform's s3-bucket module also names an account of AWS.
	setPolicy(c.Caller, "mine", "Allow", `{"AWS":"arn:aws:iam::156460612806:root","Service":"logdelivery.elasticloadbalancing.amazonaws.com"}`, "")
	limited.Do(set, "connection_logs.s3.enabled", "true")
	c.Refused("InvalidConfigurationRequest: prefix", set, "connection_logs.s3.prefix", "../other")
	c.fails(c.putLog(id, "", "line\n"), "NotFound")
	c.must(c.putLog(id, store.LoadBalancers.Get(c.DB.Stale(), id).LogGrants["connection_logs"].Token, "line\n"))
	key := fmt.Sprintf("AWSLogs/%[1]s/elasticloadbalancing/%[2]s/2026/01/02/"+
		"conn_log_%[1]s_elasticloadbalancing_%[2]s_app.web.0123456789abcdef_20260102T0304Z_10.0.0.5_%[3]s.log.gz", account, region, batchID)
	if got := c.get("mine", key); got != "line\n" {
		t.Errorf("the object is %q", got)
	}
}
