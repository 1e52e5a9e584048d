package conformance

import (
	"maps"

	"github.com/micacloud/mica/controlplane/state/store"
)

// plausible returns values that exist in a state, by the names of request members.
func plausible(v store.View) map[string]string {
	out := map[string]string{
		"ImageId": image, "InstanceType": "t3.nano", "MinCount": "1", "MaxCount": "2", "AvailabilityZone": zone, "RegionName": region, "ZoneName": zone,
		"MaxResults": "5", "CidrIp": "10.1.0.0/16", "IpProtocol": "tcp", "FromPort": "22", "ToPort": "80", "UserId": account, "OwnerId": account,
		"UserData": "aGVsbG8=", "PublicKeyMaterial": "c3NoLWVkMjU1MTkgQUFBQUMzTnphQzFsWkRJMU5URTVBQUFBSUptWngwWmM5UTZtUzBvMGM5VkowVWo3WXlxUXdLY1QxUjV5R0o2bVpsMHcgYmVuY2g=",
		"DeviceName": "/dev/xvda", "Device": "/dev/sdf", "Size": "125", "Iops": "3000", "Throughput": "125", "SnapshotId": "snap-0123456789abcdef0", "VolumeSize": "9", "VolumeType": "gp3", "HttpPutResponseHopLimit": "2", "ResourceType": "instance", "Name": "vpc-id",
		"InstancePlatform": "Linux/UNIX", "InstanceCount": "1", "AvailabilityZoneId": "euc1-az1", "Tenancy": "dedicated", "Strategy": "spread",
		"RuleNumber": "100", "MaxEntries": "5", "AddressFamily": "IPv4", "PrefixListName": "offices", "Cidr": "10.0.0.0/8", "DeviceIndex": "1", "CidrBlock": "10.0.0.0/8", "Protocol": "-1",
	}
	maps.Copy(out, accessNames)
	addFixtureNames(v, out)

	for x := range store.OrgNodesByParent.All(v, "r-root") {
		for _, member := range []string{"OrganizationalUnitId", "ParentId", "ChildId", "TargetId", "ResourceId"} {
			out["organizations."+member] = x.ID
		}
	}
	for x := range store.Subnets.List(v) {
		out["SubnetId"] = x.ID
	}
	for x := range store.VPCs.List(v) {
		out["VpcId"], out["PeerVpcId"] = x.ID, x.ID
	}
	for x := range store.RouteTables.List(v) {
		out["RouteTableId"], out["DestinationCidrBlock"] = x.ID, "10.1.0.0/16"
		if x.Main {
			out["AssociationId"] = x.MainID
		}
	}
	for x := range store.InternetGateways.List(v) {
		out["InternetGatewayId"], out["GatewayId"] = x.ID, x.ID
	}
	for x := range store.SecurityGroups.List(v) {
		out["SecurityGroupId"], out["GroupId"], out["ResourceId"], out["SecurityGroup"] = x.ID, x.ID, x.ID, x.Name
	}
	for x := range store.SecurityRules.List(v) {
		out["SecurityGroupRuleId"] = x.ID
	}
	for x := range store.KeyPairs.List(v) {
		out["KeyName"], out["KeyPairId"] = x.Name, x.ID
	}
	for x := range store.Interfaces.List(v) {
		out["NetworkInterfaceId"], out["AttachmentId"] = x.ID, x.AttachmentID
	}
	for x := range store.InsightsPaths.List(v) {
		out["NetworkInsightsPathId"], out["Source"], out["Destination"] = x.ID, x.Source, x.Source
	}
	for x := range store.NetworkACLs.List(v) {
		out["NetworkAclId"] = x.ID
		for _, association := range x.Subnets {
			out["AssociationId"] = association
		}
	}
	for x := range store.LaunchTemplates.List(v) {
		out["LaunchTemplateId"] = x.ID
	}
	for x := range store.DedicatedHosts.List(v) {
		out["HostId"] = x.ID
	}
	for x := range store.PlacementGroups.List(v) {
		out["GroupName"] = x.Name
	}
	for x := range store.CapacityReservations.List(v) {
		out["CapacityReservationId"] = x.ID
	}
	for x := range store.Instances.List(v) {
		out["InstanceId"] = x.ID
	}
	for x := range store.Volumes.List(v) {
		out["VolumeId"] = x.ID
	}
	addZoneNames(v, out)
	return out
}
