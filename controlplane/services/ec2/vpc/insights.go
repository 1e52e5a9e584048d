package vpc

import (
	"net/netip"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerInsights(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateNetworkInsightsPath", Resource: "+network-insights-path instance internet-gateway network-interface vpc-peering-connection", Mutates: true}
	start := wire.Spec{Name: "StartNetworkInsightsAnalysis", Resource: "+network-insights-analysis network-insights-path", Mutates: true}
	create.Partial = "only between instances, network interfaces, internet gateways and VPN connections"
	start.Partial = "no intermediate components, no additional accounts"
	wire.Handle(r, create, a.createNetworkInsightsPath)
	wire.Check(r, "CreateNetworkInsightsPath", resource.Parses(parseInsightsPath))
	wire.Handle(r, wire.Spec{Name: "DeleteNetworkInsightsPath", Resource: "network-insights-path", Mutates: true}, a.deleteNetworkInsightsPath)
	wire.Handle(r, wire.Spec{Name: "DescribeNetworkInsightsPaths"}, a.describeNetworkInsightsPaths)
	wire.Handle(r, start, a.startNetworkInsightsAnalysis)
	wire.Check(r, "StartNetworkInsightsAnalysis", checkStartAnalysis)
	wire.Handle(r, wire.Spec{Name: "DeleteNetworkInsightsAnalysis", Resource: "network-insights-analysis", Mutates: true}, a.deleteNetworkInsightsAnalysis)
	wire.Handle(r, wire.Spec{Name: "DescribeNetworkInsightsAnalyses"}, a.describeNetworkInsightsAnalyses)
}

// insightsEnd returns the id of a path's source or destination, which a request gives as an id or an ARN.
func insightsEnd(parameter, s string) (string, error) {
	id := s
	if arn.Is(s) {
		id = s[strings.LastIndexByte(s, '/')+1:]
	}
	for _, k := range []resource.IDKind{resource.Instances.Kind, resource.Interfaces.Kind, resource.InternetGateways.Kind, vpnConnections.Kind} {
		if strings.HasPrefix(id, k.Prefix+"-") {
			return id, k.Check(id)
		}
	}
	return "", apierr.New("InvalidParameterValue", "Value (%s) for parameter %s is invalid. Expecting an instance, a network interface, an internet gateway or a VPN connection.",
		apierr.Clip(s), parameter)
}

// parseInsightsPath checks all values of a request.
func parseInsightsPath(in *gen.CreateNetworkInsightsPathRequest) (p model.InsightsPath, err error) {
	if p.Source, err = insightsEnd("source", ptr.Val(in.Source)); err != nil {
		return p, err
	}
	if in.Destination != nil {
		if p.Destination, err = insightsEnd("destination", *in.Destination); err != nil {
			return p, err
		}
	}
	p.Protocol = ptr.Val(in.Protocol)
	p.Filters = in.FilterAtSource != nil || in.FilterAtDestination != nil
	if p.Filters && (in.SourceIp != nil || in.DestinationIp != nil || in.DestinationPort != nil) {
		return p, apierr.New("InvalidParameterCombination", "FilterAtSource and FilterAtDestination cannot be used with sourceIp, destinationIp or destinationPort")
	}
	if p.AtSource, err = insightsFilter(in.FilterAtSource); err != nil {
		return p, err
	}
	if p.AtDestination, err = insightsFilter(in.FilterAtDestination); err != nil {
		return p, err
	}
	if !p.Filters {
		if p.AtSource.Source, err = parsePathAddress(in.SourceIp); err != nil {
			return p, err
		}
		if p.AtSource.Destination, err = parsePathAddress(in.DestinationIp); err != nil {
			return p, err
		}
		if port := ptr.Val(in.DestinationPort); in.DestinationPort != nil && (port < 1 || port > 65535) {
			return p, apierr.New("InvalidParameterValue", "Value (%d) for parameter destinationPort is invalid. Expecting 1 to 65535.", port)
		}
		p.AtSource.ToPort = int(ptr.Val(in.DestinationPort))
	}
	if p.Destination == "" && !p.AtSource.Destination.IsValid() {
		return p, resource.MissingParameter("destination")
	}
	return p, resource.CheckTagSpecs(in.TagSpecifications, "network-insights-path")
}

func insightsFilter(f *gen.PathRequestFilter) (h model.Header, err error) {
	if f == nil {
		return h, nil
	}
	if h.Source, err = parsePathAddress(f.SourceAddress); err != nil {
		return h, err
	}
	if h.Destination, err = parsePathAddress(f.DestinationAddress); err != nil {
		return h, err
	}
	if h.FromPort, err = insightsPort(f.SourcePortRange); err != nil {
		return h, err
	}
	h.ToPort, err = insightsPort(f.DestinationPortRange)
	return h, err
}

func insightsPort(r *gen.RequestFilterPortRange) (int, error) {
	if r == nil {
		return 0, nil
	}
	if r.FromPort == nil || r.ToPort == nil || *r.FromPort != *r.ToPort || *r.FromPort < 1 || *r.FromPort > 65535 {
		return 0, apierr.New("InvalidParameterValue", "A port range must be a single port from 1 to 65535.")
	}
	return int(*r.FromPort), nil
}

// ownEnd rejects a source or destination that does not belong to the caller.
func ownEnd(c *action.Call, id string) (err error) {
	switch {
	case id == "":
	case strings.HasPrefix(id, ids.Interface+"-"):
		_, err = resource.Interfaces.Require(c, id)
	case strings.HasPrefix(id, ids.InternetGateway+"-"):
		_, err = resource.InternetGateways.Require(c, id)
	case strings.HasPrefix(id, ids.VPNConnection+"-"):
		_, err = vpnConnections.Require(c, id)
	default:
		_, err = resource.Instances.Require(c, id)
	}
	return err
}

func (a *API) createNetworkInsightsPath(c *action.Call, in *gen.CreateNetworkInsightsPathRequest) (*gen.CreateNetworkInsightsPathResult, error) {
	p, err := parseInsightsPath(in)
	if err != nil {
		return nil, err
	}
	if err := checkPathFamily(c, &p); err != nil {
		return nil, err
	}
	for _, id := range []string{p.Source, p.Destination} {
		if err := ownEnd(c, id); err != nil {
			return nil, err
		}
	}
	if err := a.cloud.CheckQuota(c, quotaInsightsPaths, resource.InsightsPaths.Count(c), 1); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "network-insights-path")
	p.ID, p.Owned, p.Created, p.Tags = ids.New(ids.InsightsPath), c.Owner(), c.Now(), tags
	c.Made = p.ID
	return &gen.CreateNetworkInsightsPathResult{NetworkInsightsPath: toInsightsPath(&p)}, store.InsightsPaths.Put(c.Tx, &p)
}

func (a *API) deleteNetworkInsightsPath(c *action.Call, in *gen.DeleteNetworkInsightsPathRequest) (*gen.DeleteNetworkInsightsPathResult, error) {
	p, err := resource.InsightsPaths.Require(c, ptr.Val(in.NetworkInsightsPathId))
	if err != nil {
		return nil, err
	}
	if store.InsightsAnalysesByPath.Has(c, p.ID) {
		return nil, apierr.New("AnalysisExistsForNetworkInsightsPath", "The network insights path '%s' has analyses. Delete them first.", p.ID)
	}
	return &gen.DeleteNetworkInsightsPathResult{NetworkInsightsPathId: &p.ID}, store.InsightsPaths.Delete(c.Tx, p.ID)
}

func ports(n int) []string {
	if n == 0 {
		return nil
	}
	return []string{strconv.Itoa(n)}
}

var insightsPathListing = resource.InsightsPaths.Listing("DescribeNetworkInsightsPaths", wire.PageLimits{Min: 1, Max: 100},
	resource.Fields[*model.InsightsPath]{
		"destination":      func(p *model.InsightsPath) []string { return resource.StringValue(p.Destination) },
		"destination-port": func(p *model.InsightsPath) []string { return ports(p.AtSource.ToPort) },
		"protocol":         func(p *model.InsightsPath) []string { return resource.StringValue(p.Protocol) },
		"source":           func(p *model.InsightsPath) []string { return resource.StringValue(p.Source) },

		"filter-at-source.source-address":              func(p *model.InsightsPath) []string { return resource.AddrValue(p.AtSource.Source) },
		"filter-at-source.source-port-range":           func(p *model.InsightsPath) []string { return ports(p.AtSource.FromPort) },
		"filter-at-source.destination-address":         func(p *model.InsightsPath) []string { return resource.AddrValue(p.AtSource.Destination) },
		"filter-at-source.destination-port-range":      func(p *model.InsightsPath) []string { return ports(p.AtSource.ToPort) },
		"filter-at-destination.source-address":         func(p *model.InsightsPath) []string { return resource.AddrValue(p.AtDestination.Source) },
		"filter-at-destination.source-port-range":      func(p *model.InsightsPath) []string { return ports(p.AtDestination.FromPort) },
		"filter-at-destination.destination-address":    func(p *model.InsightsPath) []string { return resource.AddrValue(p.AtDestination.Destination) },
		"filter-at-destination.destination-port-range": func(p *model.InsightsPath) []string { return ports(p.AtDestination.ToPort) },
	})

func (a *API) describeNetworkInsightsPaths(c *action.Call, in *gen.DescribeNetworkInsightsPathsRequest) (*gen.DescribeNetworkInsightsPathsResult, error) {
	rows, next, err := insightsPathListing.Page(c, in.NetworkInsightsPathIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeNetworkInsightsPathsResult{NetworkInsightsPaths: kit.Map(rows, toInsightsPath), NextToken: next}, err
}

// arnOf names a resource of an account as AWS does.
func arnOf(o model.Owned, id string) *string {
	if id == "" {
		return nil
	}
	types := map[string]string{
		ids.Instance: "instance", ids.Interface: "network-interface", ids.InternetGateway: "internet-gateway", ids.InsightsPath: "network-insights-path",
		ids.InsightsResult: "network-insights-analysis", ids.SecurityGroup: "security-group", ids.NetworkACL: "network-acl", ids.RouteTable: "route-table",
		ids.NATGateway: "natgateway", ids.Peering: "vpc-peering-connection", ids.Subnet: "subnet", ids.VPC: "vpc", ids.VPNGateway: "vpn-gateway",
		ids.EgressOnly: "egress-only-internet-gateway", ids.VPNConnection: "vpn-connection",
		ids.TransitAttachment: transitAttachments.Name, ids.TransitTable: transitTables.Name,
	}
	prefix, _, _ := strings.CutLast(id, "-")
	return new(o.ARNOf("ec2", types[prefix]+"/"+id))
}

func addr(a netip.Addr) *string {
	if !a.IsValid() {
		return nil
	}
	return new(a.String())
}

func toInsightsPath(p *model.InsightsPath) *gen.NetworkInsightsPath {
	out := &gen.NetworkInsightsPath{
		NetworkInsightsPathId: &p.ID, NetworkInsightsPathArn: arnOf(p.Owned, p.ID), CreatedDate: &p.Created, Protocol: &p.Protocol,
		Source: &p.Source, SourceArn: arnOf(p.Owned, p.Source), Destination: ptr.NonZero(p.Destination), DestinationArn: arnOf(p.Owned, p.Destination), Tags: resource.TagsOrEmpty(p.Tags),
	}
	if p.Filters {
		out.FilterAtSource, out.FilterAtDestination = toInsightsFilter(p.AtSource), toInsightsFilter(p.AtDestination)
		return out
	}
	out.SourceIp, out.DestinationIp = addr(p.AtSource.Source), addr(p.AtSource.Destination)
	out.DestinationPort = ptr.NonZero(int64(p.AtSource.ToPort))
	return out
}

func toInsightsFilter(h model.Header) *gen.PathFilter {
	if h == (model.Header{}) {
		return nil
	}
	port := func(n int) *gen.FilterPortRange {
		if n == 0 {
			return nil
		}
		return &gen.FilterPortRange{FromPort: new(int64(n)), ToPort: new(int64(n))}
	}
	return &gen.PathFilter{SourceAddress: addr(h.Source), DestinationAddress: addr(h.Destination), SourcePortRange: port(h.FromPort), DestinationPortRange: port(h.ToPort)}
}

func checkStartAnalysis(in *gen.StartNetworkInsightsAnalysisRequest) error {
	switch {
	case len(in.FilterInArns) > 0:
		return apierr.New("UnsupportedOperation", "The requested configuration is currently not supported: intermediate components in a path.")
	case len(in.AdditionalAccounts) > 0:
		return apierr.New("UnsupportedOperation", "The requested configuration is currently not supported: paths through additional accounts.")
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "network-insights-analysis")
}

// startNetworkInsightsAnalysis runs the analysis synchronously, because it is fast.
func (a *API) startNetworkInsightsAnalysis(c *action.Call, in *gen.StartNetworkInsightsAnalysisRequest) (*gen.StartNetworkInsightsAnalysisResult, error) {
	if err := checkStartAnalysis(in); err != nil {
		return nil, err
	}
	p, err := resource.InsightsPaths.Require(c, ptr.Val(in.NetworkInsightsPathId))
	if err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaInsightsAnalyses, resource.InsightsAnalyses.Count(c), 1); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "network-insights-analysis")
	_, ipv6 := pathFamilies(p)
	query := reach.Query{Source: p.Source, Destination: p.Destination, Header: queryHeader(p), IPv6: ipv6, CheckState: true}
	n := &model.InsightsAnalysis{
		ID: ids.New(ids.InsightsResult), Owned: c.Owner(), Path: p.ID, Started: c.Now(), Tags: tags,
		Result: withFilters(p, reach.Walk(c, query)),
	}
	c.Made = n.ID
	return &gen.StartNetworkInsightsAnalysisResult{NetworkInsightsAnalysis: toAnalysis(c, n)}, store.InsightsAnalyses.Put(c.Tx, n)
}

func queryHeader(p *model.InsightsPath) model.Header {
	h := p.AtSource
	h.Protocol = p.Protocol
	if h.ToPort == 0 {
		h.ToPort = p.AtDestination.ToPort
	}
	return h
}

// withFilters checks an analysis result against the path's filter at the destination.
func withFilters(p *model.InsightsPath, got model.Reachability) model.Reachability {
	if !got.Found || len(got.Forward) == 0 {
		return got
	}
	last := got.Forward[len(got.Forward)-1]
	for _, f := range []struct {
		code string
		off  bool
	}{
		{"FILTER_AT_DESTINATION_SOURCE_ADDRESS", p.AtDestination.Source.IsValid() && p.AtDestination.Source != last.Header.Source},
		{"FILTER_AT_DESTINATION_DESTINATION_ADDRESS", p.AtDestination.Destination.IsValid() && p.AtDestination.Destination != last.Header.Destination},
		{"FILTER_AT_DESTINATION_SOURCE_PORT_RANGE", p.AtDestination.FromPort != 0 && p.AtDestination.FromPort != last.Header.FromPort},
		{"FILTER_AT_DESTINATION_DESTINATION_PORT_RANGE", p.AtDestination.ToPort != 0 && p.AtDestination.ToPort != last.Header.ToPort},
	} {
		if f.off {
			return model.Reachability{Obstacles: []model.Obstacle{{Code: f.code, Hop: last}}}
		}
	}
	return got
}

func (a *API) deleteNetworkInsightsAnalysis(c *action.Call, in *gen.DeleteNetworkInsightsAnalysisRequest) (*gen.DeleteNetworkInsightsAnalysisResult, error) {
	n, err := resource.InsightsAnalyses.Require(c, ptr.Val(in.NetworkInsightsAnalysisId))
	if err != nil {
		return nil, err
	}
	return &gen.DeleteNetworkInsightsAnalysisResult{NetworkInsightsAnalysisId: &n.ID}, store.InsightsAnalyses.Delete(c.Tx, n.ID)
}

var analysisListing = resource.InsightsAnalyses.Listing("DescribeNetworkInsightsAnalyses", wire.PageLimits{Min: 1, Max: 100},
	resource.Fields[*model.InsightsAnalysis]{
		"path-found": func(n *model.InsightsAnalysis) []string { return resource.BoolValue(n.Result.Found) },
		"status":     resource.ConstantValue[*model.InsightsAnalysis]("succeeded"),
	})

func (a *API) describeNetworkInsightsAnalyses(c *action.Call, in *gen.DescribeNetworkInsightsAnalysesRequest) (*gen.DescribeNetworkInsightsAnalysesResult, error) {
	rows, next, err := analysisListing.Page(c, in.NetworkInsightsAnalysisIds, in.Filters, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	if in.NetworkInsightsPathId != nil {
		if _, err := resource.InsightsPaths.Require(c, *in.NetworkInsightsPathId); err != nil {
			return nil, err
		}
	}
	out := &gen.DescribeNetworkInsightsAnalysesResult{NetworkInsightsAnalyses: []*gen.NetworkInsightsAnalysis{}, NextToken: next}
	for _, n := range rows {
		if (in.NetworkInsightsPathId == nil || n.Path == *in.NetworkInsightsPathId) && between(n.Started, in.AnalysisStartTime, in.AnalysisEndTime) {
			out.NetworkInsightsAnalyses = append(out.NetworkInsightsAnalyses, toAnalysis(c, n))
		}
	}
	return out, nil
}

func between(t time.Time, from, to *time.Time) bool {
	return (from == nil || !t.Before(*from)) && (to == nil || !t.After(*to))
}
