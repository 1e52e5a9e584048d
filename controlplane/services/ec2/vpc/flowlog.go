package vpc

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerFlowLogs(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateFlowLogs", Resource: "+vpc-flow-log vpc subnet network-interface natgateway", Mutates: true,
		Partial: "no Firehose destinations or transit gateways"}, a.createFlowLogs)
	wire.Check(r, "CreateFlowLogs", func(in *gen.CreateFlowLogsRequest) error {
		_, err := parseFlowLog(in, "")
		return err
	})
	wire.Handle(r, wire.Spec{Name: "DeleteFlowLogs", Resource: "vpc-flow-log", Mutates: true}, a.deleteFlowLogs)
	wire.Handle(r, wire.Spec{Name: "DescribeFlowLogs"}, a.describeFlowLogs)
}

// The types of destinations that flow logs have.
const (
	toLogGroup = "cloud-watch-logs"
	toBucket   = "s3"
)

// flowFields are all of EC2's flow log fields. Fields for features that Mica lacks are written as "-", as EC2 does.
var flowFields = strings.Fields(`version account-id interface-id srcaddr dstaddr srcport dstport protocol packets bytes
	start end action log-status vpc-id subnet-id instance-id tcp-flags type pkt-srcaddr pkt-dstaddr region az-id
	sublocation-type sublocation-id pkt-src-aws-service pkt-dst-aws-service flow-direction traffic-path
	ecs-cluster-arn ecs-cluster-name ecs-container-instance-arn ecs-container-instance-id ecs-container-id
	ecs-second-container-id ecs-service-name ecs-task-definition-arn ecs-task-arn ecs-task-id reject-reason
	resource-id encryption-status`)

func checkFlowFormat(format string) error {
	for _, field := range strings.Split(format, " ") {
		name, ok := strings.CutPrefix(field, "${")
		name, closed := strings.CutSuffix(name, "}")
		if !ok || !closed || !slices.Contains(flowFields, name) {
			return apierr.New("InvalidParameter", "LogFormat is invalid: %s. Unknown fields provided in the field list.", apierr.Clip(field))
		}
	}
	return nil
}

// The valid names of a log group and of a bucket with a folder. These names become paths on hosts.
var (
	logGroupName = lazy.Regexp(`^[A-Za-z0-9_./#-]{1,512}$`)
	bucketPath   = lazy.Regexp(`^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9](/[A-Za-z0-9_.!'()=-]+)*/?$`)
)

// flowFolder is where a flow log's files are, below the flow log folder of each host:
// the account, the type of destination, and its name, so that no two accounts share one.
func flowFolder(account, kind, name string) (string, error) {
	parts := []string{account, kind}
	for _, p := range strings.Split(name, "/") {
		switch p {
		case "": // a name may begin with a slash, and end with one
		case ".", "..":
			return "", apierr.New("InvalidParameter", "The destination '%s' is not valid.", apierr.Clip(name))
		default:
			parts = append(parts, p)
		}
	}
	if len(parts) == 2 {
		return "", apierr.New("InvalidParameter", "The destination '%s' has no name.", apierr.Clip(name))
	}
	return strings.Join(parts, "/"), nil
}

// parseFlowLog makes the row that a request asks for, except its resource.
func parseFlowLog(in *gen.CreateFlowLogsRequest, account string) (f model.FlowLog, err error) {
	switch {
	case len(in.ResourceIds) == 0:
		return f, resource.MissingParameter("ResourceIds")
	case !slices.Contains([]string{"VPC", "Subnet", "NetworkInterface"}, ptr.Val(in.ResourceType)):
		return f, apierr.New("UnsupportedOperation", "Flow logs of the resource type %s are not supported.", apierr.Clip(ptr.Val(in.ResourceType)))
	case in.TrafficType == nil:
		return f, resource.MissingParameter("TrafficType")
	case in.MaxAggregationInterval != nil && *in.MaxAggregationInterval != 60 && *in.MaxAggregationInterval != 600:
		return f, apierr.New("InvalidParameter", "Invalid Flow Log Max Aggregation Interval")
	}
	if in.LogFormat != nil && *in.LogFormat != "" {
		if err := checkFlowFormat(*in.LogFormat); err != nil {
			return f, err
		}
	}
	if err := resource.CheckTagSpecs(in.TagSpecifications, "vpc-flow-log"); err != nil {
		return f, err
	}
	f = model.FlowLog{
		Traffic: *in.TrafficType, Format: ptr.Val(in.LogFormat), Interval: int(ptr.Or(in.MaxAggregationInterval, 600)),
		Role: ptr.Val(in.DeliverLogsPermissionArn), CrossAccountRole: ptr.Val(in.DeliverCrossAccountRole),
	}
	o := ptr.Val(in.DestinationOptions)
	f.Files = model.FlowLogFiles{Parquet: ptr.Val(o.FileFormat) == "parquet", Hive: ptr.Val(o.HiveCompatiblePartitions), Hourly: ptr.Val(o.PerHourPartition)}
	if f.Files != (model.FlowLogFiles{}) && ptr.Val(in.LogDestinationType) != toBucket {
		return f, errFilesNeedBucket
	}
	return f, flowDestination(in, account, &f)
}

// flowDestination fills in where a flow log's records go.
func flowDestination(in *gen.CreateFlowLogsRequest, account string, f *model.FlowLog) (err error) {
	kind, said := ptr.Or(in.LogDestinationType, toLogGroup), ptr.Val(in.LogDestination)
	f.DestinationType = kind
	switch kind {
	case toLogGroup:
		if in.LogGroupName != nil && said != "" {
			return apierr.New("InvalidParameter", "Please only provide LogGroupName or only provide LogDestination.")
		}
		name := ptr.Val(in.LogGroupName)
		if said != "" {
			parts := strings.SplitN(said, ":", 7)
			if len(parts) < 7 || parts[0] != "arn" || parts[2] != "logs" || parts[5] != "log-group" {
				return apierr.New("InvalidParameter", "LogDestination '%s' is not the ARN of a log group.", apierr.Clip(said))
			}
			name = strings.TrimSuffix(parts[6], ":*")
		}
		if name == "" {
			return noDestination()
		}
		if !logGroupName.MatchString(name) {
			return apierr.New("InvalidParameter", "LogGroupName '%s' is invalid. Expecting up to 512 characters of a-z, A-Z, 0-9, '_', '-', '/', '.' and '#'.", apierr.Clip(name))
		}
		f.LogGroup, f.LogDestination = name, said
		f.Destination, err = flowFolder(account, kind, name)
	case toBucket:
		bucket, ok := arn.Parse(said)
		name := bucket.Resource
		switch {
		case in.LogGroupName != nil:
			return apierr.New("InvalidParameter", "LogDestination type must be cloud-watch-logs if LogGroupName is provided.")
		case said == "":
			return noDestination()
		case !ok || bucket != (arn.ARN{Service: "s3", Resource: name}) || !bucketPath.MatchString(name) || len(name) > 512:
			return apierr.New("InvalidParameter", "LogDestination '%s' is not the ARN of a bucket or of a folder in a bucket.", apierr.Clip(said))
		}
		f.LogDestination = said
		f.Destination, err = flowFolder(account, kind, name)
	default:
		return apierr.New("UnsupportedOperation", "The requested configuration is currently not supported: flow logs to %s.", apierr.Clip(kind))
	}
	return err
}

var errFilesNeedBucket = apierr.New("UnsupportedOperation",
	"DestinationOptions need an S3 bucket that exists. Other destinations get plain text in a single directory.")

// grantFlowBucket connects a new flow log to its S3 bucket, if that exists.
func (a *API) grantFlowBucket(c *action.Call, f *model.FlowLog) (err error) {
	if f.DestinationType != toBucket {
		return nil
	}
	name, _, _ := strings.Cut(strings.TrimPrefix(f.LogDestination, model.BucketARN("")), "/")
	if f.Grant, err = delivery.FlowLog(f).Grant(a.deps.Env, c, name, ""); err != nil {
		return err
	}
	if !f.Grant.Is() && f.Files != (model.FlowLogFiles{}) {
		return errFilesNeedBucket
	}
	return delivery.FlowLog(f).Check(c, a.deps.Env, c.Tx)
}

func deliveryStatus(f *model.FlowLog) string {
	if f.Fault != "" {
		return "FAILED"
	}
	return "SUCCESS"
}

func noDestination() error {
	return apierr.New("InvalidParameter", "LogDestination can't be empty if LogGroupName is not provided.")
}

func (a *API) createFlowLogs(c *action.Call, in *gen.CreateFlowLogsRequest) (*gen.CreateFlowLogsResult, error) {
	f, err := parseFlowLog(in, c.Account)
	if err != nil {
		return nil, err
	}
	out := &gen.CreateFlowLogsResult{ClientToken: in.ClientToken, FlowLogIds: []string{}, Unsuccessful: []*gen.UnsuccessfulItem{}}
	for _, id := range in.ResourceIds {
		if err := a.mayLog(c, *in.ResourceType, id, f); err != nil {
			out.Unsuccessful = append(out.Unsuccessful, unsuccessful(id, err))
			continue
		}
		row := f
		row.ID, row.Owned, row.Resource, row.Created = ids.New(ids.FlowLog), c.Owner(), id, c.Now()
		row.Tags = resource.NewTags(in.TagSpecifications, "vpc-flow-log")
		if err := a.grantFlowBucket(c, &row); err != nil {
			return nil, err
		}
		if err := store.FlowLogs.Put(c.Tx, &row); err != nil {
			return nil, err
		}
		out.FlowLogIds = append(out.FlowLogIds, row.ID)
	}
	return out, nil
}

// mayLog returns an error if the resource does not exist, already has an identical flow log, or has reached its limit
// of flow logs.
func (a *API) mayLog(c *action.Call, kind, id string, f model.FlowLog) (err error) {
	switch kind {
	case "VPC":
		_, err = resource.VPCs.Require(c, id)
	case "Subnet":
		_, err = resource.Subnets.Require(c, id)
	default:
		_, err = resource.Interfaces.Require(c, id)
	}
	if err != nil {
		return err
	}
	have := 0
	for other := range store.FlowLogsByResource.All(c, id) {
		have++
		if other.Traffic == f.Traffic && other.Destination == f.Destination && other.Files == f.Files {
			return apierr.New("FlowLogAlreadyExists", "Error. There is an existing Flow Log with the same configuration and log destination.")
		}
	}
	return a.cloud.CheckQuota(c, quotaFlowLogs, have, 1)
}

func unsuccessful(id string, err error) *gen.UnsuccessfulItem {
	e := apierr.From(err)
	return &gen.UnsuccessfulItem{ResourceId: &id, Error: &gen.UnsuccessfulItemError{Code: &e.Code, Message: &e.Message}}
}

func (a *API) deleteFlowLogs(c *action.Call, in *gen.DeleteFlowLogsRequest) (*gen.DeleteFlowLogsResult, error) {
	if len(in.FlowLogIds) == 0 {
		return nil, resource.MissingParameter("FlowLogIds")
	}
	if err := resource.FlowLogs.Kind.Check(in.FlowLogIds...); err != nil {
		return nil, err
	}
	out := &gen.DeleteFlowLogsResult{Unsuccessful: []*gen.UnsuccessfulItem{}}
	for _, id := range in.FlowLogIds {
		if _, err := resource.FlowLogs.Require(c, id); err != nil {
			out.Unsuccessful = append(out.Unsuccessful, unsuccessful(id, err))
			continue
		}
		if err := store.FlowLogs.Delete(c.Tx, id); err != nil {
			return nil, err
		}
	}
	return out, nil
}

var flowLogListing = resource.FlowLogs.Listing("DescribeFlowLogs", wire.PageLimits{Min: 1, Max: 1000}, resource.Fields[*model.FlowLog]{
	"deliver-log-status":   func(f *model.FlowLog) []string { return resource.StringValue(deliveryStatus(f)) },
	"flow-log-id":          func(f *model.FlowLog) []string { return resource.StringValue(f.ID) },
	"log-destination-type": func(f *model.FlowLog) []string { return resource.StringValue(f.DestinationType) },
	"log-group-name":       func(f *model.FlowLog) []string { return resource.StringValue(f.LogGroup) },
	"resource-id":          func(f *model.FlowLog) []string { return resource.StringValue(f.Resource) },
	"traffic-type":         func(f *model.FlowLog) []string { return resource.StringValue(f.Traffic) },
})

func (a *API) describeFlowLogs(c *action.Call, in *gen.DescribeFlowLogsRequest) (*gen.DescribeFlowLogsResult, error) {
	rows, next, err := flowLogListing.Page(c, in.FlowLogIds, in.Filter, in.MaxResults, in.NextToken)
	return &gen.DescribeFlowLogsResult{FlowLogs: kit.Map(rows, toFlowLog), NextToken: next}, err
}

func toFlowLog(f *model.FlowLog) *gen.FlowLog {
	out := &gen.FlowLog{
		DeliverLogsPermissionArn: ptr.NonZero(f.Role), DeliverCrossAccountRole: ptr.NonZero(f.CrossAccountRole),
		FlowLogId: &f.ID, FlowLogStatus: new("ACTIVE"), CreationTime: &f.Created,
		DeliverLogsStatus: new(deliveryStatus(f)), DeliverLogsErrorMessage: ptr.NonZero(f.Fault),
		ResourceId: &f.Resource, TrafficType: &f.Traffic, LogDestinationType: &f.DestinationType, LogGroupName: ptr.NonZero(f.LogGroup),
		LogDestination: ptr.NonZero(f.LogDestination), LogFormat: new(cmp.Or(f.Format, model.DefaultFlowFormat)),
		MaxAggregationInterval: new(int64(f.Interval)), Tags: resource.TagsOrEmpty(f.Tags),
	}
	if f.DestinationType == toBucket {
		out.DestinationOptions = &gen.DestinationOptionsResponse{
			FileFormat: new("plain-text"), HiveCompatiblePartitions: &f.Files.Hive, PerHourPartition: &f.Files.Hourly,
		}
		if f.Files.Parquet {
			out.DestinationOptions.FileFormat = new("parquet")
		}
	}
	return out
}
