package instance

import (
	"cmp"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
)

// TypeNames completes the instance types.
var TypeNames = cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
	names, _ := client.All(cmd.Context(), api.Client, &gen.DescribeInstanceTypesRequest{}, func(page *gen.DescribeInstanceTypesResult) []string {
		return cli.Map(page.InstanceTypes, func(t *gen.InstanceTypeInfo) string { return *t.InstanceType })
	})
	return names
})

// SubnetNames completes the caller's subnets.
var SubnetNames = cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
	all, _ := api.Subnets(cmd.Context(), "state", "available")
	return cli.Map(all, func(s *gen.Subnet) string { return cmp.Or(client.Tag(s.Tags, "Name"), *s.SubnetId) })
})

// JobIDs completes the caller's jobs.
var JobIDs = cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
	all, _ := newSnapshotClient(cmd, api).ListJobs(cmd.Context(), "")
	return cli.Map(all, func(j *instancesnapshot.Job) string { return j.ID })
})
