package clustertest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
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

// The operation has probably ended since the backup, so its rollback could delete resources that are in use.
func TestARestoredStateStopsItsStacks(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 0)
	old, name, file := c.Servers[0], new("test"), filepath.Join(t.TempDir(), "state")
	harness.Must(t, old.API(), &api.CreateStackInput{StackName: name, TemplateBody: new(
		"Resources: {Gate: {Type: AWS::CloudFormation::WaitCondition, CreationPolicy: {ResourceSignal: {Timeout: PT1H}}}}")})
	old.MustCLI("cluster", "backup", file)
	old.Kill()

	require.NoError(t, os.RemoveAll(filepath.Join(old.Data(), "raft")))
	old.MustCLI("cluster", "restore", file, "--cluster-listen", old.Address)
	old.Up()
	old.Ready()
	if got := *harness.Must(t, old.API(), &api.DescribeStacksInput{StackName: name}).Stacks[0].StackStatus; got != "CREATE_FAILED" {
		t.Errorf("the restored stack is %s", got)
	}
	if body := *harness.Must(t, old.API(), &api.GetTemplateInput{StackName: name}).TemplateBody; !strings.Contains(body, "Gate") {
		t.Errorf("the restored template is %q", body)
	}
}
