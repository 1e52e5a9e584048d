package permissions

import (
	"encoding/json"
	"errors"
	"net/netip"
	"os"
	"reflect"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/services/servicetest/resources"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

func init() {
	const stored = "a launch template only stores the value, and each launch checks it"
	exempt["ec2"] = map[string]string{"CreateLaunchTemplate *": stored, "CreateLaunchTemplateVersion *": stored}
	fixtures["ec2"] = func(w *world) {
		ec2Rows(w)
		ec2Resources(w)
		ec2Requests(w)
	}
}

// ec2Request decodes a request such as `DeleteVpc {"VpcId":"$VpcId"}`. $Member stands for an entry of w.values, and
// ${tags TYPE} for a tag specification.
func ec2Request(w *world, request string) (name string, in wire.Input) {
	w.t.Helper()
	name, members, _ := strings.Cut(os.Expand(request, func(member string) string {
		if resourceType, ok := strings.CutPrefix(member, "tags "); ok {
			return `{"ResourceType":"` + resourceType + `","Tags":[{"Key":"team","Value":"a"}]}`
		}
		return w.values[member]
	}), " ")
	a, err := w.Registry.Find(wire.EC2, name)
	if err == nil {
		in = a.NewInput()
		err = json.Unmarshal([]byte(members), in)
	}
	if err != nil {
		w.t.Fatalf("%s: %v", request, err)
	}
	return name, in
}

func ec2Do[Out any](w *world, request string) *Out {
	w.t.Helper()
	name, in := ec2Request(w, request)
	return do[Out](w, "ec2:"+name, in)
}

// ec2ID makes a request, and returns the text at a path of its response, such as "Vpc.VpcId".
func ec2ID(w *world, request, path string) (id string) {
	name, in := ec2Request(w, request)
	w.update(func(tx *store.Tx) error {
		out, err := w.Env.Run(w.call(tx), "ec2:"+name, in)
		if err != nil {
			return err
		}

		at := reflect.ValueOf(out)
		for member := range strings.SplitSeq(path, ".") {
			at = at.Elem().FieldByName(member)
		}
		id = at.Elem().String()
		return nil
	})
	return id
}

// ec2Rows stores the resources that need a host or a second account, and those of which only the tags matter.
func ec2Rows(w *world) {
	own, tags, vpc, subnet := w.call(nil).Owner(), model.Tags{"team": "a"}, w.values["VpcId"], w.values["SubnetId"]
	id := func(prefix string, members ...string) string {
		made := ids.New(prefix)
		for _, m := range members {
			w.values[m] = made
		}
		return made
	}
	side, now := model.PeeringSide{Owned: own, VPC: vpc}, time.Now()
	w.update(func(tx *store.Tx) error {
		return errors.Join(
			store.Snapshots.Put(tx, &model.Snapshot{
				ID: id(ids.Snapshot, "SnapshotId", "SourceSnapshotId"), Owned: own, Tags: tags, Volume: ids.New(ids.Volume), SizeGiB: 1,
				State: model.SnapshotCompleted, Created: now, Lock: model.SnapshotLock{Mode: "governance", Created: now, Days: 1},
			}),
			store.Peerings.Put(tx, &model.Peering{ID: id(ids.Peering, "VpcPeeringConnectionId"), Owned: own, Tags: tags, Requester: side, Accepter: side}),
			store.DedicatedHosts.Put(tx, &model.DedicatedHost{
				ID: id(ids.DedicatedHost, "HostId"), Owned: own, Tags: tags, Zone: zone, InstanceType: "t3.nano", AutoPlacement: "on", HostRecovery: "off",
			}),
			store.ElasticIPs.Put(tx, &model.ElasticIP{ID: id("eipalloc", "AllocationId"), Owned: own, Tags: tags,
				PublicIP: netip.MustParseAddr("100.127.0.200")}),
			store.NATGateways.Put(tx, &model.NetworkNode{ID: id("nat", "NatGatewayId"), Owned: own, Tags: tags, VPC: vpc, Subnet: subnet}),
			store.ConnectEndpoints.Put(tx, &model.NetworkNode{ID: id("eice", "InstanceConnectEndpointId"), Owned: own, Tags: tags, VPC: vpc, Subnet: subnet}),
			store.InternetGateways.Put(tx, &model.InternetGateway{ID: id("igw", "InternetGatewayId", "GatewayId"), Owned: own, Tags: tags}),
			store.VPNGateways.Put(tx, &model.VPNGateway{
				ID: id("vgw", "VpnGatewayId", "EnableVgwRoutePropagation.GatewayId", "DisableVgwRoutePropagation.GatewayId"), Owned: own, Tags: tags,
			}),
			store.VPNConnections.Put(tx, &model.VPNConnection{
				ID: id(ids.VPNConnection, "VpnConnectionId"), Owned: own, Tags: tags, Tunnels: []model.VPNTunnel{
					{Outside: netip.MustParseAddr("100.127.0.201"), Inside: netip.MustParsePrefix("169.254.10.0/30")},
				},
			}),
			store.TransitGateways.Put(tx, &model.TransitGateway{ID: id(ids.TransitGateway, "TransitGatewayId"), Owned: own, Tags: tags}),
			store.TransitAttachments.Put(tx, &model.TransitAttachment{ID: id(ids.TransitAttachment, "TransitGatewayAttachmentId"), Owned: own, Tags: tags}),
			store.TransitTables.Put(tx, &model.TransitTable{
				ID: id(ids.TransitTable, "TransitGatewayRouteTableId", "AssociationDefaultRouteTableId"), Owned: own, Tags: tags,
			}),
			store.PublicAccessExclusions.Put(tx, &model.PublicAccessExclusion{ID: id(ids.PublicExclusion, "ExclusionId"), Owned: own, Tags: tags}),
			store.EgressOnlyGateways.Put(tx, &model.EgressOnlyGateway{ID: id("eigw", "EgressOnlyInternetGatewayId"), Owned: own, Tags: tags}),
			store.DHCPOptions.Put(tx, &model.DHCPOptions{ID: id("dopt", "DhcpOptionsId"), Owned: own, Tags: tags}),
			store.PrefixLists.Put(tx, &model.PrefixList{ID: id("pl", "PrefixListId"), Owned: own, Tags: tags}),
			store.VPCEndpoints.Put(tx, &model.VPCEndpoint{ID: id("vpce", "VpcEndpointId"), Owned: own, Tags: tags, VPC: vpc, Service: "ssm"}),
			store.MirrorTargets.Put(tx, &model.MirrorTarget{ID: id("tmt", "TrafficMirrorTargetId"), Owned: own, Tags: tags}),
			store.MirrorFilters.Put(tx, &model.MirrorFilter{ID: id("tmf", "TrafficMirrorFilterId"), Owned: own, Tags: tags}),
			store.MirrorRules.Put(tx, &model.MirrorRule{ID: id("tmfr", "TrafficMirrorFilterRuleId"), Owned: own, Tags: tags, Filter: w.values["TrafficMirrorFilterId"]}),
			store.MirrorSessions.Put(tx, &model.MirrorSession{ID: id("tms", "TrafficMirrorSessionId"), Owned: own, Tags: tags}),
			store.VPCEndpointServices.Put(tx, &model.VPCEndpointService{ID: id(ids.EndpointService, "ServiceId"), Owned: own, Tags: tags}),
			store.ClientVPNEndpoints.Put(tx, &model.ClientVPNEndpoint{
				ID: id(ids.ClientVPN, "ClientVpnEndpointId"), Owned: own, Tags: tags, ServerCertificate: "server", ClientAuthority: "client", LogGroup: "vpn",
			}),
			store.FlowLogs.Put(tx, &model.FlowLog{ID: id("fl", "FlowLogId"), Owned: own, Tags: tags}),
			store.InsightsPaths.Put(tx, &model.InsightsPath{ID: id("nip", "NetworkInsightsPathId"), Owned: own, Tags: tags}),
			store.InsightsAnalyses.Put(tx, &model.InsightsAnalysis{ID: id("nia", "NetworkInsightsAnalysisId"), Owned: own, Tags: tags}),
			store.SpotRequests.Put(tx, &model.SpotRequest{ID: id("sir", "SpotInstanceRequestId"), Owned: own, Tags: tags}),
			store.ImageTasks.Put(tx, &model.ImageTask{ID: id(ids.ImportImage, "ImportTaskId"), Owned: own, Tags: tags}),
			store.ImageTasks.Put(tx, &model.ImageTask{ID: id(ids.ExportImage, "ExportTaskId"), Owned: own, Tags: tags}),
		)
	})
}

// ec2Resources creates the other resources through the API, and tags them.
func ec2Resources(w *world) {
	w.set(map[string]string{
		"Profile": w.profile, "KmsKeyId": w.key, "SourceRegion": region, "SourceImageId": servicetest.Image, "PeerVpcId": w.values["VpcId"],
		"KeyName": "fixture", "GroupName": "fixture", "LaunchTemplateName": "fixture", "Arn": w.profile, "Name": "",
	})
	v := w.values
	key := *ec2Do[gen.KeyPair](w, `CreateKeyPair {"KeyName":"fixture","KeyType":"ed25519"}`).KeyPairId
	group := *ec2Do[gen.CreatePlacementGroupResult](w, `CreatePlacementGroup {"GroupName":"fixture"}`).PlacementGroup.GroupId
	v["LaunchTemplateId"] = *ec2Do[gen.CreateLaunchTemplateResult](w, `CreateLaunchTemplate {"LaunchTemplateName":"fixture","LaunchTemplateData":{
		"ImageId":"$ImageId","InstanceType":"t3.nano","KeyName":"fixture","IamInstanceProfile":{"Arn":"$Profile"},"Placement":{"GroupName":"fixture"},
		"BlockDeviceMappings":[{"DeviceName":"/dev/sdf","Ebs":{"SnapshotId":"$SnapshotId","VolumeType":"gp3","Encrypted":true,"KmsKeyId":"$KmsKeyId"}}]}}`).
		LaunchTemplate.LaunchTemplateId
	i := ec2Do[gen.Reservation](w, `RunInstances {"MinCount":1,"MaxCount":1,"LaunchTemplate":{"LaunchTemplateName":"fixture"}}`).Instances[0]
	v["InstanceId"], v["Source"], v["NetworkInterfaceId"] = *i.InstanceId, *i.InstanceId, *i.NetworkInterfaces[0].NetworkInterfaceId
	v["AttachmentId"], v["DeviceName"] = *i.NetworkInterfaces[0].Attachment.AttachmentId, *i.RootDeviceName
	v["GroupId"], v["Group"], v["SecurityGroupId"] = *i.SecurityGroups[0].GroupId, *i.SecurityGroups[0].GroupId, *i.SecurityGroups[0].GroupId
	instance := store.Instances.Get(w.db.Stale(), *i.InstanceId)
	v["VolumeId"] = instance.RootVolume
	v["ReplaceIamInstanceProfileAssociation.AssociationId"], v["DisassociateIamInstanceProfile.AssociationId"] = instance.Profile.ID, instance.Profile.ID
	v["CapacityReservationId"] = *ec2Do[gen.CreateCapacityReservationResult](w, `CreateCapacityReservation {
		"InstanceType":"t3.nano","InstancePlatform":"Linux/UNIX","AvailabilityZone":"$AvailabilityZone","InstanceCount":1}`).
		CapacityReservation.CapacityReservationId
	v["RouteTableId"] = *ec2Do[gen.CreateRouteTableResult](w, `CreateRouteTable {"VpcId":"$VpcId"}`).RouteTable.RouteTableId
	v["AssociationId"] = *ec2Do[gen.AssociateRouteTableResult](w, `AssociateRouteTable {"RouteTableId":"$RouteTableId","SubnetId":"$SubnetId"}`).
		AssociationId
	v["NetworkAclId"] = *ec2Do[gen.CreateNetworkAclResult](w, `CreateNetworkAcl {"VpcId":"$VpcId"}`).NetworkAcl.NetworkAclId
	v["DisassociateVpcCidrBlock.AssociationId"] = *ec2Do[gen.AssociateVpcCidrBlockResult](w,
		`AssociateVpcCidrBlock {"VpcId":"$VpcId","CidrBlock":"172.30.0.0/16"}`).CidrBlockAssociation.AssociationId
	block := *ec2Do[gen.AssociateVpcCidrBlockResult](w, `AssociateVpcCidrBlock {"VpcId":"$VpcId","AmazonProvidedIpv6CidrBlock":true}`).
		Ipv6CidrBlockAssociation.Ipv6CidrBlock
	v["SubnetBlock"] = strings.Replace(block, "/56", "/64", 1)
	v["DisassociateSubnetCidrBlock.AssociationId"] = *ec2Do[gen.AssociateSubnetCidrBlockResult](w,
		`AssociateSubnetCidrBlock {"SubnetId":"$SubnetId","Ipv6CidrBlock":"$SubnetBlock"}`).Ipv6CidrBlockAssociation.AssociationId
	v["SecurityGroupRuleId"] = *ec2Do[gen.DescribeSecurityGroupRulesResult](w, `DescribeSecurityGroupRules {}`).
		SecurityGroupRules[0].SecurityGroupRuleId
	v["Configs"] = `"LaunchTemplateConfigs":[{"LaunchTemplateSpecification":{"LaunchTemplateName":"fixture","Version":"1"}}]`
	v["FleetId"] = *ec2Do[gen.CreateFleetResult](w, `CreateFleet {$Configs,"TargetCapacitySpecification":{"TotalTargetCapacity":0}}`).FleetId
	v["Role"] = w.role
	v["SpotFleetRequestId"] = *ec2Do[gen.RequestSpotFleetResponse](w,
		`RequestSpotFleet {"SpotFleetRequestConfig":{$Configs,"TargetCapacity":0,"IamFleetRole":"$Role"}}`).SpotFleetRequestId

	all := []string{key, group}
	for _, line := range resources.Section("create") {
		request, result, _ := strings.Cut(line, " -> ")
		member, path, _ := strings.Cut(result, "=")
		v[member] = ec2ID(w, request, path)
		all = append(all, v[member])
	}
	for _, member := range strings.Fields(`LaunchTemplateId InstanceId NetworkInterfaceId GroupId VolumeId CapacityReservationId RouteTableId NetworkAclId
		SecurityGroupRuleId FleetId SpotFleetRequestId ImageId SubnetId VpcId SnapshotId VpcPeeringConnectionId HostId AllocationId NatGatewayId
		ClientVpnEndpointId InstanceConnectEndpointId InternetGatewayId DhcpOptionsId PrefixListId ServiceId VpcEndpointId`) {
		all = append(all, v[member])
	}
	tags := []*gen.Tag{{Key: new("team"), Value: new("a")}}
	do[gen.CreateTagsResult](w, "ec2:CreateTags", &gen.CreateTagsRequest{Resources: all, Tags: tags})
	w.extra["CreateTags"] = []wire.Input{&gen.CreateTagsRequest{Resources: all, Tags: tags}}
	w.extra["DeleteTags"] = []wire.Input{&gen.DeleteTagsRequest{Resources: all, Tags: tags}}
	w.extra["CreateFlowLogs"] = []wire.Input{&gen.CreateFlowLogsRequest{ResourceIds: all}}
	w.set(map[string]string{"TargetVpcSubnetId": v["SubnetId"]})
	w.set(map[string]string{"ResourceType": "", "DisassociateAddress.PublicIp": "100.127.0.200"}) // tags without a type apply to all types
}

// ec2Requests adds valid requests for the actions whose keys depend on members that exclude each other.
func ec2Requests(w *world) {
	w.values["Launch"] = os.Expand(`"ImageId":"$ImageId","InstanceType":"t3.nano","KeyName":"fixture","Placement":{"GroupName":"fixture"},
		"BlockDeviceMappings":[{"DeviceName":"/dev/sdf","Ebs":{"SnapshotId":"$SnapshotId","Encrypted":true}}]`,
		func(m string) string { return w.values[m] })
	for _, request := range []string{
		`RunInstances {"MinCount":1,"MaxCount":1,"LaunchTemplate":{"LaunchTemplateName":"fixture"},"InstanceMarketOptions":{},
			"TagSpecifications":[${tags instance},${tags volume},${tags network-interface},${tags spot-instances-request}]}`,
		`RunInstances {"MinCount":1,"MaxCount":1,"LaunchTemplate":{"LaunchTemplateName":"fixture"},
			"NetworkInterfaces":[{"DeviceIndex":0,"SubnetId":"$SubnetId"}],
			"CapacityReservationSpecification":{"CapacityReservationTarget":{"CapacityReservationId":"$CapacityReservationId"}}}`,
		`RunInstances {"MinCount":1,"MaxCount":1,$Launch,"IamInstanceProfile":{}}`,
		`RequestSpotInstances {"LaunchSpecification":{$Launch,"IamInstanceProfile":{}}}`,
		`RequestSpotFleet {"SpotFleetRequestConfig":{"TargetCapacity":1,"LaunchSpecifications":[{$Launch,"IamInstanceProfile":{}}],
			"TagSpecifications":[${tags spot-fleet-request}]}}`,
		`RequestSpotFleet {"SpotFleetRequestConfig":{"TargetCapacity":1,$Configs}}`,
		`CreateFleet {$Configs,"TargetCapacitySpecification":{"TotalTargetCapacity":1},"TagSpecifications":[${tags instance},${tags volume}]}`,
		`ModifyFleet {"FleetId":"$FleetId",$Configs}`,
		`CreateFleet {"TargetCapacitySpecification":{"TotalTargetCapacity":1},"LaunchTemplateConfigs":[{
			"LaunchTemplateSpecification":{"LaunchTemplateId":"$LaunchTemplateId"},"Overrides":[{"IamInstanceProfile":{},
			"BlockDeviceMappings":[{"DeviceName":"/dev/sdf","Ebs":{"VolumeSize":1,"Encrypted":true}}]}]}]}`,
		`ModifyFleet {"FleetId":"$FleetId","LaunchTemplateConfigs":[{
			"LaunchTemplateSpecification":{"LaunchTemplateId":"$LaunchTemplateId"},"Overrides":[{"IamInstanceProfile":{},
			"BlockDeviceMappings":[{"DeviceName":"/dev/sdf","Ebs":{"VolumeSize":1,"Encrypted":true}}]}]}]}`,
		`ModifySpotFleetRequest {"SpotFleetRequestId":"$SpotFleetRequestId",$Configs}`,
		`AssociateIamInstanceProfile {"InstanceId":"$InstanceId","IamInstanceProfile":{}}`,
		`ReplaceIamInstanceProfileAssociation {"AssociationId":"${ReplaceIamInstanceProfileAssociation.AssociationId}","IamInstanceProfile":{}}`,
		`CreateVolume {"AvailabilityZone":"$AvailabilityZone","Size":1,"VolumeType":"gp3"}`,
		`CreateSnapshots {"InstanceSpecification":{"InstanceId":"$InstanceId"}}`,
		`CreateImage {"InstanceId":"$InstanceId"}`,
		`CreateVpnConnection {"Type":"ipsec.1","VpnGatewayId":"$VpnGatewayId","CustomerGatewayId":"$CustomerGatewayId",
			"Options":{"TunnelOptions":[{"TunnelInsideCidr":"169.254.20.0/30"}]}}`,
		`ModifyVpnTunnelOptions {"VpnConnectionId":"$VpnConnectionId","VpnTunnelOutsideIpAddress":"100.127.0.201","TunnelOptions":{}}`,
		`CreateReplaceRootVolumeTask {"InstanceId":"$InstanceId"}`,
		`CreateNetworkInsightsPath {"Source":"$NetworkInterfaceId","Destination":"$InternetGatewayId"}`,
		`ModifySnapshotAttribute {"SnapshotId":"$SnapshotId","CreateVolumePermission":{
			"Add":[{"UserId":"333333333333"},{"Group":"all"}],"Remove":[{"UserId":"444444444444"},{"Group":"all"}]}}`,
	} {
		name, in := ec2Request(w, request)
		w.extra[name] = append(w.extra[name], in)
	}
}
