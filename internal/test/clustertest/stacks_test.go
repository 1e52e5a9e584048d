package clustertest

import (
	"fmt"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The leader is killed while it creates route tables, which have no names that would reveal a duplicate.
func TestAStackSurvivesAFailover(t *testing.T) {
	t.Parallel()
	const tables = 150
	body := `Resources:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  Gate: {Type: AWS::CloudFormation::WaitCondition, CreationPolicy: {ResourceSignal: {Timeout: PT1H}}}`
	for i := range tables {
		body += fmt.Sprintf("\n  T%d: {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref Vpc}}", i)
	}

	leader, follower := Start(t, 3, 0).Leader()
	ctx, to, name := t.Context(), follower.API(), new("test")
	follower.insist("CreateStack", func() error {
		return client.Call(ctx, to, &api.CreateStackInput{StackName: name, TemplateBody: &body, ClientRequestToken: name})
	})
	testkit.Wait(t, patience, "the first table", func() bool {
		return client.Call(ctx, to, &api.DescribeStackResourceInput{StackName: name, LogicalResourceId: new("T0")}) == nil
	})
	leader.Kill()

	testkit.Wait(t, patience, "the stack", func() bool {
		signal := &api.SignalResourceInput{StackName: name, LogicalResourceId: new("Gate"), UniqueId: name, Status: new("SUCCESS")}
		_ = client.Call(ctx, to, signal) // it fails during the election, and after it has arrived
		out, err := client.Do(ctx, to, &api.DescribeStacksInput{StackName: name})
		return err == nil && *out.Stacks[0].StackStatus == "CREATE_COMPLETE"
	})
	follower.insist("DescribeRouteTables", func() error {
		ofStack := []*gen.Filter{{Name: new("tag:aws:cloudformation:stack-name"), Values: []string{*name}}}
		out, err := client.Do(ctx, to, &gen.DescribeRouteTablesRequest{Filters: ofStack})
		if err == nil && len(out.RouteTables) != tables {
			t.Errorf("got %d route tables, want %d", len(out.RouteTables), tables)
		}
		return err
	})
}
