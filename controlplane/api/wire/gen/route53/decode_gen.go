// Code generated from gen/models and gen/members/route53.txt; DO NOT EDIT.

package route53

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AlarmIdentifier) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Region":
			v.Region = d.Text(k)
			d.Length(k, v.Region, 1, 64)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Region != nil, n, "Region")
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *AliasTarget) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HostedZoneId":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "DNSName":
			v.DNSName = d.Text(k)
			d.Length(k, v.DNSName, 0, 1024)
		case "EvaluateTargetHealth":
			v.EvaluateTargetHealth = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "HostedZoneId")
	d.Require(v.DNSName != nil, n, "DNSName")
	d.Require(v.EvaluateTargetHealth != nil, n, "EvaluateTargetHealth")
}

// DecodeQuery implements query.Decodable.
func (v *AssociateVPCWithHostedZoneRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "VPC":
			if e := new(VPC); d.Given(e, k) {
				v.VPC = e
			}
		case "Comment":
			v.Comment = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "Id")
	d.Require(v.VPC != nil, n, "VPC")
}

// DecodeQuery implements query.Decodable.
func (v *Change) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Action":
			v.Action = d.Enum(k, valuesChangeAction)
		case "ResourceRecordSet":
			if e := new(ResourceRecordSet); d.Given(e, k) {
				v.ResourceRecordSet = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Action != nil, n, "Action")
	d.Require(v.ResourceRecordSet != nil, n, "ResourceRecordSet")
}

// DecodeQuery implements query.Decodable.
func (v *ChangeBatch) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Comment":
			v.Comment = d.Text(k)
			d.Length(k, v.Comment, 0, 256)
		case "Changes":
			v.Changes = []*Change{}
			for k := range d.Items(k, "Change") {
				e := new(Change)
				e.DecodeQuery(d, k)
				v.Changes = append(v.Changes, e)
			}
			d.Count(k, len(v.Changes), 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Changes != nil, n, "Changes")
}

// DecodeQuery implements query.Decodable.
func (v *ChangeResourceRecordSetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "ChangeBatch":
			if e := new(ChangeBatch); d.Given(e, k) {
				v.ChangeBatch = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "Id")
	d.Require(v.ChangeBatch != nil, n, "ChangeBatch")
}

// DecodeQuery implements query.Decodable.
func (v *ChangeTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesTagResourceType)
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 0, 64)
		case "AddTags":
			v.AddTags = []*Tag{}
			for k := range d.Items(k, "Tag") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.AddTags = append(v.AddTags, e)
			}
			d.Count(k, len(v.AddTags), 1, 10)
		case "RemoveTagKeys":
			v.RemoveTagKeys = []string{}
			for k := range d.Items(k, "Key") {
				if e := d.Text(k); e != nil {
					v.RemoveTagKeys = append(v.RemoveTagKeys, *e)
				}
			}
			d.Count(k, len(v.RemoveTagKeys), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.ResourceId != nil, n, "ResourceId")
}

// DecodeQuery implements query.Decodable.
func (v *Coordinates) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Latitude":
			v.Latitude = d.Text(k)
			d.Length(k, v.Latitude, 1, 6)
		case "Longitude":
			v.Longitude = d.Text(k)
			d.Length(k, v.Longitude, 1, 7)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Latitude != nil, n, "Latitude")
	d.Require(v.Longitude != nil, n, "Longitude")
}

// DecodeQuery implements query.Decodable.
func (v *CreateHealthCheckRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CallerReference":
			v.CallerReference = d.Text(k)
			d.Length(k, v.CallerReference, 1, 64)
		case "HealthCheckConfig":
			if e := new(HealthCheckConfig); d.Given(e, k) {
				v.HealthCheckConfig = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CallerReference != nil, n, "CallerReference")
	d.Require(v.HealthCheckConfig != nil, n, "HealthCheckConfig")
}

// DecodeQuery implements query.Decodable.
func (v *CreateHostedZoneRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 0, 1024)
		case "VPC":
			if e := new(VPC); d.Given(e, k) {
				v.VPC = e
			}
		case "CallerReference":
			v.CallerReference = d.Text(k)
			d.Length(k, v.CallerReference, 1, 128)
		case "HostedZoneConfig":
			if e := new(HostedZoneConfig); d.Given(e, k) {
				v.HostedZoneConfig = e
			}
		case "DelegationSetId":
			v.DelegationSetId = d.Text(k)
			d.Length(k, v.DelegationSetId, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.CallerReference != nil, n, "CallerReference")
}

// DecodeQuery implements query.Decodable.
func (v *CreateReusableDelegationSetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CallerReference":
			v.CallerReference = d.Text(k)
			d.Length(k, v.CallerReference, 1, 128)
		case "HostedZoneId":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CallerReference != nil, n, "CallerReference")
}

// DecodeQuery implements query.Decodable.
func (v *CreateVPCAssociationAuthorizationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "VPC":
			if e := new(VPC); d.Given(e, k) {
				v.VPC = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "Id")
	d.Require(v.VPC != nil, n, "VPC")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteHealthCheckRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HealthCheckId":
			v.HealthCheckId = d.Text(k)
			d.Length(k, v.HealthCheckId, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HealthCheckId != nil, n, "HealthCheckId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteHostedZoneRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteReusableDelegationSetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVPCAssociationAuthorizationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "VPC":
			if e := new(VPC); d.Given(e, k) {
				v.VPC = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "Id")
	d.Require(v.VPC != nil, n, "VPC")
}

// DecodeQuery implements query.Decodable.
func (v *DisassociateVPCFromHostedZoneRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "VPC":
			if e := new(VPC); d.Given(e, k) {
				v.VPC = e
			}
		case "Comment":
			v.Comment = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "Id")
	d.Require(v.VPC != nil, n, "VPC")
}

// DecodeQuery implements query.Decodable.
func (v *GeoLocation) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ContinentCode":
			v.ContinentCode = d.Text(k)
			d.Length(k, v.ContinentCode, 2, 2)
		case "CountryCode":
			v.CountryCode = d.Text(k)
			d.Length(k, v.CountryCode, 1, 2)
		case "SubdivisionCode":
			v.SubdivisionCode = d.Text(k)
			d.Length(k, v.SubdivisionCode, 1, 3)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GeoProximityLocation) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AWSRegion":
			v.AWSRegion = d.Text(k)
			d.Length(k, v.AWSRegion, 1, 64)
		case "LocalZoneGroup":
			v.LocalZoneGroup = d.Text(k)
			d.Length(k, v.LocalZoneGroup, 1, 64)
		case "Coordinates":
			if e := new(Coordinates); d.Given(e, k) {
				v.Coordinates = e
			}
		case "Bias":
			v.Bias = d.Int(k, 32)
			d.InRange(k, v.Bias, -99, 99)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetAccountLimitRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.Enum(k, valuesAccountLimitType, "MAX_TRAFFIC_POLICIES_BY_OWNER", "MAX_TRAFFIC_POLICY_INSTANCES_BY_OWNER")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *GetChangeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 1, 6500)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *GetDNSSECRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *GetGeoLocationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "continentcode":
			v.ContinentCode = d.Text(k)
			d.Length(k, v.ContinentCode, 2, 2)
		case "countrycode":
			v.CountryCode = d.Text(k)
			d.Length(k, v.CountryCode, 1, 2)
		case "subdivisioncode":
			v.SubdivisionCode = d.Text(k)
			d.Length(k, v.SubdivisionCode, 1, 3)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetHealthCheckCountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetHealthCheckLastFailureReasonRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HealthCheckId":
			v.HealthCheckId = d.Text(k)
			d.Length(k, v.HealthCheckId, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HealthCheckId != nil, n, "HealthCheckId")
}

// DecodeQuery implements query.Decodable.
func (v *GetHealthCheckRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HealthCheckId":
			v.HealthCheckId = d.Text(k)
			d.Length(k, v.HealthCheckId, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HealthCheckId != nil, n, "HealthCheckId")
}

// DecodeQuery implements query.Decodable.
func (v *GetHealthCheckStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HealthCheckId":
			v.HealthCheckId = d.Text(k)
			d.Length(k, v.HealthCheckId, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HealthCheckId != nil, n, "HealthCheckId")
}

// DecodeQuery implements query.Decodable.
func (v *GetHostedZoneCountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetHostedZoneLimitRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.Enum(k, valuesHostedZoneLimitType)
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
	d.Require(v.HostedZoneId != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *GetHostedZoneRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *GetReusableDelegationSetLimitRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.Enum(k, valuesReusableDelegationSetLimitType)
		case "Id":
			v.DelegationSetId = d.Text(k)
			d.Length(k, v.DelegationSetId, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
	d.Require(v.DelegationSetId != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *GetReusableDelegationSetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *HealthCheckConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "IPAddress":
			v.IPAddress = d.Text(k)
			d.Length(k, v.IPAddress, 0, 45)
		case "Port":
			v.Port = d.Int(k, 32)
			d.InRange(k, v.Port, 1, 65535)
		case "Type":
			v.Type = d.Enum(k, valuesHealthCheckType, "RECOVERY_CONTROL")
		case "ResourcePath":
			v.ResourcePath = d.Text(k)
			d.Length(k, v.ResourcePath, 0, 255)
		case "FullyQualifiedDomainName":
			v.FullyQualifiedDomainName = d.Text(k)
			d.Length(k, v.FullyQualifiedDomainName, 0, 255)
		case "SearchString":
			v.SearchString = d.Text(k)
			d.Length(k, v.SearchString, 0, 255)
		case "RequestInterval":
			v.RequestInterval = d.Int(k, 32)
			d.InRange(k, v.RequestInterval, 10, 30)
		case "FailureThreshold":
			v.FailureThreshold = d.Int(k, 32)
			d.InRange(k, v.FailureThreshold, 1, 10)
		case "MeasureLatency":
			v.MeasureLatency = d.Bool(k)
		case "Inverted":
			v.Inverted = d.Bool(k)
		case "Disabled":
			v.Disabled = d.Bool(k)
		case "HealthThreshold":
			v.HealthThreshold = d.Int(k, 32)
			d.InRange(k, v.HealthThreshold, 0, 256)
		case "ChildHealthChecks":
			v.ChildHealthChecks = []string{}
			for k := range d.Items(k, "ChildHealthCheck") {
				if e := d.Text(k); e != nil {
					v.ChildHealthChecks = append(v.ChildHealthChecks, *e)
				}
			}
			d.Count(k, len(v.ChildHealthChecks), 0, 256)
		case "EnableSNI":
			v.EnableSNI = d.Bool(k)
		case "Regions":
			v.Regions = []string{}
			for k := range d.Items(k, "Region") {
				if e := d.Enum(k, valuesHealthCheckRegion); e != nil {
					v.Regions = append(v.Regions, *e)
				}
			}
			d.Count(k, len(v.Regions), 3, 64)
		case "AlarmIdentifier":
			if e := new(AlarmIdentifier); d.Given(e, k) {
				v.AlarmIdentifier = e
			}
		case "InsufficientDataHealthStatus":
			v.InsufficientDataHealthStatus = d.Enum(k, valuesInsufficientDataHealthStatus)
		case "RoutingControlArn":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *HostedZoneConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Comment":
			v.Comment = d.Text(k)
			d.Length(k, v.Comment, 0, 256)
		case "PrivateZone":
			v.PrivateZone = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListGeoLocationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "startcontinentcode":
			v.StartContinentCode = d.Text(k)
			d.Length(k, v.StartContinentCode, 2, 2)
		case "startcountrycode":
			v.StartCountryCode = d.Text(k)
			d.Length(k, v.StartCountryCode, 1, 2)
		case "startsubdivisioncode":
			v.StartSubdivisionCode = d.Text(k)
			d.Length(k, v.StartSubdivisionCode, 1, 3)
		case "maxitems":
			v.MaxItems = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListHealthChecksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 0, 64)
		case "maxitems":
			v.MaxItems = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListHostedZonesByNameRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "dnsname":
			v.DNSName = d.Text(k)
			d.Length(k, v.DNSName, 0, 1024)
		case "hostedzoneid":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "maxitems":
			v.MaxItems = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListHostedZonesByVPCRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "vpcid":
			v.VPCId = d.Text(k)
			d.Length(k, v.VPCId, 0, 1024)
		case "vpcregion":
			v.VPCRegion = d.Text(k)
			d.Length(k, v.VPCRegion, 1, 64)
		case "maxitems":
			v.MaxItems = d.Text(k)
		case "nexttoken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VPCId != nil, n, "vpcid")
	d.Require(v.VPCRegion != nil, n, "vpcregion")
}

// DecodeQuery implements query.Decodable.
func (v *ListHostedZonesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 0, 64)
		case "maxitems":
			v.MaxItems = d.Text(k)
		case "delegationsetid":
			v.DelegationSetId = d.Text(k)
			d.Length(k, v.DelegationSetId, 0, 32)
		case "hostedzonetype":
			v.HostedZoneType = d.Enum(k, valuesHostedZoneType)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListQueryLoggingConfigsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "hostedzoneid":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "nexttoken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 1024)
		case "maxresults":
			v.MaxResults = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListResourceRecordSetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "name":
			v.StartRecordName = d.Text(k)
			d.Length(k, v.StartRecordName, 0, 1024)
		case "type":
			v.StartRecordType = d.Enum(k, valuesRRType)
		case "identifier":
			v.StartRecordIdentifier = d.Text(k)
			d.Length(k, v.StartRecordIdentifier, 1, 128)
		case "maxitems":
			v.MaxItems = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *ListReusableDelegationSetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 0, 64)
		case "maxitems":
			v.MaxItems = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesTagResourceType)
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.ResourceId != nil, n, "ResourceId")
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourcesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesTagResourceType)
		case "ResourceIds":
			v.ResourceIds = []string{}
			for k := range d.Items(k, "ResourceId") {
				if e := d.Text(k); e != nil {
					v.ResourceIds = append(v.ResourceIds, *e)
				}
			}
			d.Count(k, len(v.ResourceIds), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.ResourceIds != nil, n, "ResourceIds")
}

// DecodeQuery implements query.Decodable.
func (v *ListVPCAssociationAuthorizationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "nexttoken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 1024)
		case "maxresults":
			v.MaxResults = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *ResourceRecord) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 4000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *ResourceRecordSet) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 0, 1024)
		case "Type":
			v.Type = d.Enum(k, valuesRRType)
		case "SetIdentifier":
			v.SetIdentifier = d.Text(k)
			d.Length(k, v.SetIdentifier, 1, 128)
		case "Weight":
			v.Weight = d.Int(k, 64)
			d.InRange(k, v.Weight, 0, 255)
		case "Region":
			v.Region = d.Text(k)
			d.Length(k, v.Region, 1, 64)
		case "GeoLocation":
			if e := new(GeoLocation); d.Given(e, k) {
				v.GeoLocation = e
			}
		case "Failover":
			v.Failover = d.Enum(k, valuesResourceRecordSetFailover)
		case "MultiValueAnswer":
			v.MultiValueAnswer = d.Bool(k)
		case "TTL":
			v.TTL = d.Int(k, 64)
			d.InRange(k, v.TTL, 0, 2147483647)
		case "ResourceRecords":
			v.ResourceRecords = []*ResourceRecord{}
			for k := range d.Items(k, "ResourceRecord") {
				e := new(ResourceRecord)
				e.DecodeQuery(d, k)
				v.ResourceRecords = append(v.ResourceRecords, e)
			}
			d.Count(k, len(v.ResourceRecords), 1, 2147483647)
		case "AliasTarget":
			if e := new(AliasTarget); d.Given(e, k) {
				v.AliasTarget = e
			}
		case "HealthCheckId":
			v.HealthCheckId = d.Text(k)
			d.Length(k, v.HealthCheckId, 0, 64)
		case "TrafficPolicyInstanceId":
			d.Refuse(k)
		case "CidrRoutingConfig":
			d.Refuse(k, "false", "0")
		case "GeoProximityLocation":
			if e := new(GeoProximityLocation); d.Given(e, k) {
				v.GeoProximityLocation = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 0, 128)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TestDNSAnswerRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "hostedzoneid":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "recordname":
			v.RecordName = d.Text(k)
			d.Length(k, v.RecordName, 0, 1024)
		case "recordtype":
			v.RecordType = d.Enum(k, valuesRRType)
		case "resolverip":
			v.ResolverIP = d.Text(k)
			d.Length(k, v.ResolverIP, 0, 45)
		case "edns0clientsubnetip":
			v.EDNS0ClientSubnetIP = d.Text(k)
			d.Length(k, v.EDNS0ClientSubnetIP, 0, 45)
		case "edns0clientsubnetmask":
			v.EDNS0ClientSubnetMask = d.Text(k)
			d.Length(k, v.EDNS0ClientSubnetMask, 0, 3)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "hostedzoneid")
	d.Require(v.RecordName != nil, n, "recordname")
	d.Require(v.RecordType != nil, n, "recordtype")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateHealthCheckRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HealthCheckId":
			v.HealthCheckId = d.Text(k)
			d.Length(k, v.HealthCheckId, 0, 64)
		case "HealthCheckVersion":
			v.HealthCheckVersion = d.Int(k, 64)
			d.InRange(k, v.HealthCheckVersion, 1, 9223372036854775807)
		case "IPAddress":
			v.IPAddress = d.Text(k)
			d.Length(k, v.IPAddress, 0, 45)
		case "Port":
			v.Port = d.Int(k, 32)
			d.InRange(k, v.Port, 1, 65535)
		case "ResourcePath":
			v.ResourcePath = d.Text(k)
			d.Length(k, v.ResourcePath, 0, 255)
		case "FullyQualifiedDomainName":
			v.FullyQualifiedDomainName = d.Text(k)
			d.Length(k, v.FullyQualifiedDomainName, 0, 255)
		case "SearchString":
			v.SearchString = d.Text(k)
			d.Length(k, v.SearchString, 0, 255)
		case "FailureThreshold":
			v.FailureThreshold = d.Int(k, 32)
			d.InRange(k, v.FailureThreshold, 1, 10)
		case "Inverted":
			v.Inverted = d.Bool(k)
		case "Disabled":
			v.Disabled = d.Bool(k)
		case "HealthThreshold":
			v.HealthThreshold = d.Int(k, 32)
			d.InRange(k, v.HealthThreshold, 0, 256)
		case "ChildHealthChecks":
			v.ChildHealthChecks = []string{}
			for k := range d.Items(k, "ChildHealthCheck") {
				if e := d.Text(k); e != nil {
					v.ChildHealthChecks = append(v.ChildHealthChecks, *e)
				}
			}
			d.Count(k, len(v.ChildHealthChecks), 0, 256)
		case "EnableSNI":
			v.EnableSNI = d.Bool(k)
		case "Regions":
			v.Regions = []string{}
			for k := range d.Items(k, "Region") {
				if e := d.Enum(k, valuesHealthCheckRegion); e != nil {
					v.Regions = append(v.Regions, *e)
				}
			}
			d.Count(k, len(v.Regions), 3, 64)
		case "AlarmIdentifier":
			if e := new(AlarmIdentifier); d.Given(e, k) {
				v.AlarmIdentifier = e
			}
		case "InsufficientDataHealthStatus":
			v.InsufficientDataHealthStatus = d.Enum(k, valuesInsufficientDataHealthStatus)
		case "ResetElements":
			v.ResetElements = []string{}
			for k := range d.Items(k, "ResettableElementName") {
				if e := d.Enum(k, valuesResettableElementName); e != nil {
					v.ResetElements = append(v.ResetElements, *e)
				}
			}
			d.Count(k, len(v.ResetElements), 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HealthCheckId != nil, n, "HealthCheckId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateHostedZoneCommentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 32)
		case "Comment":
			v.Comment = d.Text(k)
			d.Length(k, v.Comment, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateHostedZoneFeaturesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.HostedZoneId = d.Text(k)
			d.Length(k, v.HostedZoneId, 0, 32)
		case "EnableAcceleratedRecovery":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.HostedZoneId != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *VPC) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VPCRegion":
			v.VPCRegion = d.Text(k)
			d.Length(k, v.VPCRegion, 1, 64)
		case "VPCId":
			v.VPCId = d.Text(k)
			d.Length(k, v.VPCId, 0, 1024)
		default:
			d.Unknown(k)
		}
	}
}

var valuesAccountLimitType = []string{"MAX_HEALTH_CHECKS_BY_OWNER", "MAX_HOSTED_ZONES_BY_OWNER", "MAX_REUSABLE_DELEGATION_SETS_BY_OWNER"}

var valuesChangeAction = []string{"CREATE", "DELETE", "UPSERT"}

var valuesHealthCheckRegion = []string{"us-east-1", "us-west-1", "us-west-2", "eu-west-1", "ap-southeast-1", "ap-southeast-2", "ap-northeast-1", "sa-east-1"}

var valuesHealthCheckType = []string{"HTTP", "HTTPS", "HTTP_STR_MATCH", "HTTPS_STR_MATCH", "TCP", "CALCULATED", "CLOUDWATCH_METRIC"}

var valuesHostedZoneLimitType = []string{"MAX_RRSETS_BY_ZONE", "MAX_VPCS_ASSOCIATED_BY_ZONE"}

var valuesHostedZoneType = []string{"PrivateHostedZone"}

var valuesInsufficientDataHealthStatus = []string{"Healthy", "Unhealthy", "LastKnownStatus"}

var valuesRRType = []string{"SOA", "A", "TXT", "NS", "CNAME", "MX", "NAPTR", "PTR", "SRV", "SPF", "AAAA", "CAA", "DS", "TLSA", "SSHFP", "SVCB", "HTTPS"}

var valuesResettableElementName = []string{"FullyQualifiedDomainName", "Regions", "ResourcePath", "ChildHealthChecks"}

var valuesResourceRecordSetFailover = []string{"PRIMARY", "SECONDARY"}

var valuesReusableDelegationSetLimitType = []string{"MAX_ZONES_BY_REUSABLE_DELEGATION_SET"}

var valuesTagResourceType = []string{"healthcheck", "hostedzone"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateVPCWithHostedZoneRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateVPCWithHostedZoneRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ChangeResourceRecordSetsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ChangeResourceRecordSetsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ChangeTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ChangeTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *ChangeTagsForResourceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.AddTags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// RemovedTagKeys implements wire.Untagging.
func (v *ChangeTagsForResourceRequest) RemovedTagKeys() []string { return v.RemoveTagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateHealthCheckRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateHealthCheckRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateHostedZoneRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateHostedZoneRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateReusableDelegationSetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateReusableDelegationSetRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVPCAssociationAuthorizationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVPCAssociationAuthorizationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteHealthCheckRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteHealthCheckRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteHostedZoneRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteHostedZoneRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteReusableDelegationSetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteReusableDelegationSetRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVPCAssociationAuthorizationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVPCAssociationAuthorizationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisassociateVPCFromHostedZoneRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisassociateVPCFromHostedZoneRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAccountLimitRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAccountLimitRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetChangeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetChangeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetDNSSECRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetDNSSECRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetGeoLocationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetGeoLocationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetHealthCheckCountRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetHealthCheckCountRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetHealthCheckLastFailureReasonRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetHealthCheckLastFailureReasonRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetHealthCheckRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetHealthCheckRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetHealthCheckStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetHealthCheckStatusRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetHostedZoneCountRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetHostedZoneCountRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetHostedZoneLimitRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetHostedZoneLimitRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetHostedZoneRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetHostedZoneRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetReusableDelegationSetLimitRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetReusableDelegationSetLimitRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetReusableDelegationSetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetReusableDelegationSetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListGeoLocationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListGeoLocationsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListHealthChecksRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListHealthChecksRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListHostedZonesByNameRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListHostedZonesByNameRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListHostedZonesByVPCRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListHostedZonesByVPCRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListHostedZonesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListHostedZonesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListQueryLoggingConfigsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListQueryLoggingConfigsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListResourceRecordSetsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListResourceRecordSetsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListReusableDelegationSetsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListReusableDelegationSetsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourcesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourcesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListVPCAssociationAuthorizationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListVPCAssociationAuthorizationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TestDNSAnswerRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TestDNSAnswerRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateHealthCheckRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateHealthCheckRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateHostedZoneCommentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateHostedZoneCommentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateHostedZoneFeaturesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateHostedZoneFeaturesRequest) Idempotency() (token *string, has bool) { return nil, false }
