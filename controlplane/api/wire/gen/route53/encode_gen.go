// Code generated from gen/models and gen/members/route53.txt; DO NOT EDIT.

package route53

import (
	"github.com/micacloud/mica/controlplane/api/wire/document"
	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
)

// AppendXML implements xmlenc.Appender.
func (v *AccountLimit) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Type>", v.Type)
	b = xmlenc.Int(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AlarmIdentifier) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Region>", v.Region)
	b = xmlenc.String(b, "<Name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AliasTarget) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HostedZoneId>", v.HostedZoneId)
	b = xmlenc.String(b, "<DNSName>", v.DNSName)
	b = xmlenc.Bool(b, "<EvaluateTargetHealth>", v.EvaluateTargetHealth)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociateVPCWithHostedZoneResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ChangeInfo != nil {
		b = append(b, "<ChangeInfo>"...)
		b = v.ChangeInfo.AppendXML(b)
		b = append(b, "</ChangeInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ChangeInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.Time(b, "<SubmittedAt>", v.SubmittedAt)
	b = xmlenc.String(b, "<Comment>", v.Comment)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ChangeResourceRecordSetsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ChangeInfo != nil {
		b = append(b, "<ChangeInfo>"...)
		b = v.ChangeInfo.AppendXML(b)
		b = append(b, "</ChangeInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ChangeTagsForResourceResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CidrRoutingConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<CollectionId>", v.CollectionId)
	b = xmlenc.String(b, "<LocationName>", v.LocationName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CloudWatchAlarmConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<EvaluationPeriods>", v.EvaluationPeriods)
	b = xmlenc.Float(b, "<Threshold>", v.Threshold)
	b = xmlenc.String(b, "<ComparisonOperator>", v.ComparisonOperator)
	b = xmlenc.Int(b, "<Period>", v.Period)
	b = xmlenc.String(b, "<MetricName>", v.MetricName)
	b = xmlenc.String(b, "<Namespace>", v.Namespace)
	b = xmlenc.String(b, "<Statistic>", v.Statistic)
	if v.Dimensions != nil {
		b = append(b, "<Dimensions>"...)
		for _, e := range v.Dimensions {
			b = append(b, "<Dimension>"...)
			b = e.AppendXML(b)
			b = append(b, "</Dimension>"...)
		}
		b = append(b, "</Dimensions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Coordinates) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Latitude>", v.Latitude)
	b = xmlenc.String(b, "<Longitude>", v.Longitude)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateHealthCheckResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HealthCheck != nil {
		b = append(b, "<HealthCheck>"...)
		b = v.HealthCheck.AppendXML(b)
		b = append(b, "</HealthCheck>"...)
	}
	return b
}

// EachHeader implements document.Headed.
func (v *CreateHealthCheckResponse) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.Location != nil {
		set("Location", document.HeaderValue(*v.Location))
	}
}

// AppendXML implements xmlenc.Appender.
func (v *CreateHostedZoneResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HostedZone != nil {
		b = append(b, "<HostedZone>"...)
		b = v.HostedZone.AppendXML(b)
		b = append(b, "</HostedZone>"...)
	}
	if v.ChangeInfo != nil {
		b = append(b, "<ChangeInfo>"...)
		b = v.ChangeInfo.AppendXML(b)
		b = append(b, "</ChangeInfo>"...)
	}
	if v.DelegationSet != nil {
		b = append(b, "<DelegationSet>"...)
		b = v.DelegationSet.AppendXML(b)
		b = append(b, "</DelegationSet>"...)
	}
	if v.VPC != nil {
		b = append(b, "<VPC>"...)
		b = v.VPC.AppendXML(b)
		b = append(b, "</VPC>"...)
	}
	return b
}

// EachHeader implements document.Headed.
func (v *CreateHostedZoneResponse) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.Location != nil {
		set("Location", document.HeaderValue(*v.Location))
	}
}

// AppendXML implements xmlenc.Appender.
func (v *CreateReusableDelegationSetResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.DelegationSet != nil {
		b = append(b, "<DelegationSet>"...)
		b = v.DelegationSet.AppendXML(b)
		b = append(b, "</DelegationSet>"...)
	}
	return b
}

// EachHeader implements document.Headed.
func (v *CreateReusableDelegationSetResponse) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.Location != nil {
		set("Location", document.HeaderValue(*v.Location))
	}
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVPCAssociationAuthorizationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HostedZoneId>", v.HostedZoneId)
	if v.VPC != nil {
		b = append(b, "<VPC>"...)
		b = v.VPC.AppendXML(b)
		b = append(b, "</VPC>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DNSSECStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ServeSignature>", v.ServeSignature)
	b = xmlenc.String(b, "<StatusMessage>", v.StatusMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DelegationSet) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<CallerReference>", v.CallerReference)
	if v.NameServers != nil {
		b = append(b, "<NameServers>"...)
		for _, e := range v.NameServers {
			b = xmlenc.Text(b, "<NameServer>", e)
		}
		b = append(b, "</NameServers>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteHealthCheckResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteHostedZoneResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ChangeInfo != nil {
		b = append(b, "<ChangeInfo>"...)
		b = v.ChangeInfo.AppendXML(b)
		b = append(b, "</ChangeInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteReusableDelegationSetResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVPCAssociationAuthorizationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Dimension) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisassociateVPCFromHostedZoneResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ChangeInfo != nil {
		b = append(b, "<ChangeInfo>"...)
		b = v.ChangeInfo.AppendXML(b)
		b = append(b, "</ChangeInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GeoLocation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ContinentCode>", v.ContinentCode)
	b = xmlenc.String(b, "<CountryCode>", v.CountryCode)
	b = xmlenc.String(b, "<SubdivisionCode>", v.SubdivisionCode)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GeoLocationDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ContinentCode>", v.ContinentCode)
	b = xmlenc.String(b, "<ContinentName>", v.ContinentName)
	b = xmlenc.String(b, "<CountryCode>", v.CountryCode)
	b = xmlenc.String(b, "<CountryName>", v.CountryName)
	b = xmlenc.String(b, "<SubdivisionCode>", v.SubdivisionCode)
	b = xmlenc.String(b, "<SubdivisionName>", v.SubdivisionName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GeoProximityLocation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AWSRegion>", v.AWSRegion)
	b = xmlenc.String(b, "<LocalZoneGroup>", v.LocalZoneGroup)
	if v.Coordinates != nil {
		b = append(b, "<Coordinates>"...)
		b = v.Coordinates.AppendXML(b)
		b = append(b, "</Coordinates>"...)
	}
	b = xmlenc.Int(b, "<Bias>", v.Bias)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetAccountLimitResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Limit != nil {
		b = append(b, "<Limit>"...)
		b = v.Limit.AppendXML(b)
		b = append(b, "</Limit>"...)
	}
	b = xmlenc.Int(b, "<Count>", v.Count)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetChangeResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ChangeInfo != nil {
		b = append(b, "<ChangeInfo>"...)
		b = v.ChangeInfo.AppendXML(b)
		b = append(b, "</ChangeInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetDNSSECResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Status != nil {
		b = append(b, "<Status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</Status>"...)
	}
	if v.KeySigningKeys != nil {
		b = append(b, "<KeySigningKeys>"...)
		for _, e := range v.KeySigningKeys {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</KeySigningKeys>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetGeoLocationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.GeoLocationDetails != nil {
		b = append(b, "<GeoLocationDetails>"...)
		b = v.GeoLocationDetails.AppendXML(b)
		b = append(b, "</GeoLocationDetails>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetHealthCheckCountResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<HealthCheckCount>", v.HealthCheckCount)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetHealthCheckLastFailureReasonResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HealthCheckObservations != nil {
		b = append(b, "<HealthCheckObservations>"...)
		for _, e := range v.HealthCheckObservations {
			b = append(b, "<HealthCheckObservation>"...)
			b = e.AppendXML(b)
			b = append(b, "</HealthCheckObservation>"...)
		}
		b = append(b, "</HealthCheckObservations>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetHealthCheckResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HealthCheck != nil {
		b = append(b, "<HealthCheck>"...)
		b = v.HealthCheck.AppendXML(b)
		b = append(b, "</HealthCheck>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetHealthCheckStatusResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HealthCheckObservations != nil {
		b = append(b, "<HealthCheckObservations>"...)
		for _, e := range v.HealthCheckObservations {
			b = append(b, "<HealthCheckObservation>"...)
			b = e.AppendXML(b)
			b = append(b, "</HealthCheckObservation>"...)
		}
		b = append(b, "</HealthCheckObservations>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetHostedZoneCountResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<HostedZoneCount>", v.HostedZoneCount)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetHostedZoneLimitResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Limit != nil {
		b = append(b, "<Limit>"...)
		b = v.Limit.AppendXML(b)
		b = append(b, "</Limit>"...)
	}
	b = xmlenc.Int(b, "<Count>", v.Count)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetHostedZoneResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HostedZone != nil {
		b = append(b, "<HostedZone>"...)
		b = v.HostedZone.AppendXML(b)
		b = append(b, "</HostedZone>"...)
	}
	if v.DelegationSet != nil {
		b = append(b, "<DelegationSet>"...)
		b = v.DelegationSet.AppendXML(b)
		b = append(b, "</DelegationSet>"...)
	}
	if v.VPCs != nil {
		b = append(b, "<VPCs>"...)
		for _, e := range v.VPCs {
			b = append(b, "<VPC>"...)
			b = e.AppendXML(b)
			b = append(b, "</VPC>"...)
		}
		b = append(b, "</VPCs>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetReusableDelegationSetLimitResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Limit != nil {
		b = append(b, "<Limit>"...)
		b = v.Limit.AppendXML(b)
		b = append(b, "</Limit>"...)
	}
	b = xmlenc.Int(b, "<Count>", v.Count)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetReusableDelegationSetResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.DelegationSet != nil {
		b = append(b, "<DelegationSet>"...)
		b = v.DelegationSet.AppendXML(b)
		b = append(b, "</DelegationSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HealthCheck) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<CallerReference>", v.CallerReference)
	if v.LinkedService != nil {
		b = append(b, "<LinkedService>"...)
		b = v.LinkedService.AppendXML(b)
		b = append(b, "</LinkedService>"...)
	}
	if v.HealthCheckConfig != nil {
		b = append(b, "<HealthCheckConfig>"...)
		b = v.HealthCheckConfig.AppendXML(b)
		b = append(b, "</HealthCheckConfig>"...)
	}
	b = xmlenc.Int(b, "<HealthCheckVersion>", v.HealthCheckVersion)
	if v.CloudWatchAlarmConfiguration != nil {
		b = append(b, "<CloudWatchAlarmConfiguration>"...)
		b = v.CloudWatchAlarmConfiguration.AppendXML(b)
		b = append(b, "</CloudWatchAlarmConfiguration>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HealthCheckConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<IPAddress>", v.IPAddress)
	b = xmlenc.Int(b, "<Port>", v.Port)
	b = xmlenc.String(b, "<Type>", v.Type)
	b = xmlenc.String(b, "<ResourcePath>", v.ResourcePath)
	b = xmlenc.String(b, "<FullyQualifiedDomainName>", v.FullyQualifiedDomainName)
	b = xmlenc.String(b, "<SearchString>", v.SearchString)
	b = xmlenc.Int(b, "<RequestInterval>", v.RequestInterval)
	b = xmlenc.Int(b, "<FailureThreshold>", v.FailureThreshold)
	b = xmlenc.Bool(b, "<MeasureLatency>", v.MeasureLatency)
	b = xmlenc.Bool(b, "<Inverted>", v.Inverted)
	b = xmlenc.Bool(b, "<Disabled>", v.Disabled)
	b = xmlenc.Int(b, "<HealthThreshold>", v.HealthThreshold)
	if v.ChildHealthChecks != nil {
		b = append(b, "<ChildHealthChecks>"...)
		for _, e := range v.ChildHealthChecks {
			b = xmlenc.Text(b, "<ChildHealthCheck>", e)
		}
		b = append(b, "</ChildHealthChecks>"...)
	}
	b = xmlenc.Bool(b, "<EnableSNI>", v.EnableSNI)
	if v.Regions != nil {
		b = append(b, "<Regions>"...)
		for _, e := range v.Regions {
			b = xmlenc.Text(b, "<Region>", e)
		}
		b = append(b, "</Regions>"...)
	}
	if v.AlarmIdentifier != nil {
		b = append(b, "<AlarmIdentifier>"...)
		b = v.AlarmIdentifier.AppendXML(b)
		b = append(b, "</AlarmIdentifier>"...)
	}
	b = xmlenc.String(b, "<InsufficientDataHealthStatus>", v.InsufficientDataHealthStatus)
	b = xmlenc.String(b, "<RoutingControlArn>", v.RoutingControlArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HealthCheckObservation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Region>", v.Region)
	b = xmlenc.String(b, "<IPAddress>", v.IPAddress)
	if v.StatusReport != nil {
		b = append(b, "<StatusReport>"...)
		b = v.StatusReport.AppendXML(b)
		b = append(b, "</StatusReport>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostedZone) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<CallerReference>", v.CallerReference)
	if v.Config != nil {
		b = append(b, "<Config>"...)
		b = v.Config.AppendXML(b)
		b = append(b, "</Config>"...)
	}
	b = xmlenc.Int(b, "<ResourceRecordSetCount>", v.ResourceRecordSetCount)
	if v.LinkedService != nil {
		b = append(b, "<LinkedService>"...)
		b = v.LinkedService.AppendXML(b)
		b = append(b, "</LinkedService>"...)
	}
	if v.Features != nil {
		b = append(b, "<Features>"...)
		b = v.Features.AppendXML(b)
		b = append(b, "</Features>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostedZoneConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Comment>", v.Comment)
	b = xmlenc.Bool(b, "<PrivateZone>", v.PrivateZone)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostedZoneFailureReasons) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AcceleratedRecovery>", v.AcceleratedRecovery)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostedZoneFeatures) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AcceleratedRecoveryStatus>", v.AcceleratedRecoveryStatus)
	if v.FailureReasons != nil {
		b = append(b, "<FailureReasons>"...)
		b = v.FailureReasons.AppendXML(b)
		b = append(b, "</FailureReasons>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostedZoneLimit) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Type>", v.Type)
	b = xmlenc.Int(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostedZoneOwner) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<OwningAccount>", v.OwningAccount)
	b = xmlenc.String(b, "<OwningService>", v.OwningService)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostedZoneSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HostedZoneId>", v.HostedZoneId)
	b = xmlenc.String(b, "<Name>", v.Name)
	if v.Owner != nil {
		b = append(b, "<Owner>"...)
		b = v.Owner.AppendXML(b)
		b = append(b, "</Owner>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *KeySigningKey) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<KmsArn>", v.KmsArn)
	b = xmlenc.Int(b, "<Flag>", v.Flag)
	b = xmlenc.String(b, "<SigningAlgorithmMnemonic>", v.SigningAlgorithmMnemonic)
	b = xmlenc.Int(b, "<SigningAlgorithmType>", v.SigningAlgorithmType)
	b = xmlenc.String(b, "<DigestAlgorithmMnemonic>", v.DigestAlgorithmMnemonic)
	b = xmlenc.Int(b, "<DigestAlgorithmType>", v.DigestAlgorithmType)
	b = xmlenc.Int(b, "<KeyTag>", v.KeyTag)
	b = xmlenc.String(b, "<DigestValue>", v.DigestValue)
	b = xmlenc.String(b, "<PublicKey>", v.PublicKey)
	b = xmlenc.String(b, "<DSRecord>", v.DSRecord)
	b = xmlenc.String(b, "<DNSKEYRecord>", v.DNSKEYRecord)
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.String(b, "<StatusMessage>", v.StatusMessage)
	b = xmlenc.Time(b, "<CreatedDate>", v.CreatedDate)
	b = xmlenc.Time(b, "<LastModifiedDate>", v.LastModifiedDate)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LinkedService) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ServicePrincipal>", v.ServicePrincipal)
	b = xmlenc.String(b, "<Description>", v.Description)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListGeoLocationsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.GeoLocationDetailsList != nil {
		b = append(b, "<GeoLocationDetailsList>"...)
		for _, e := range v.GeoLocationDetailsList {
			b = append(b, "<GeoLocationDetails>"...)
			b = e.AppendXML(b)
			b = append(b, "</GeoLocationDetails>"...)
		}
		b = append(b, "</GeoLocationDetailsList>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<NextContinentCode>", v.NextContinentCode)
	b = xmlenc.String(b, "<NextCountryCode>", v.NextCountryCode)
	b = xmlenc.String(b, "<NextSubdivisionCode>", v.NextSubdivisionCode)
	b = xmlenc.String(b, "<MaxItems>", v.MaxItems)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListHealthChecksResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HealthChecks != nil {
		b = append(b, "<HealthChecks>"...)
		for _, e := range v.HealthChecks {
			b = append(b, "<HealthCheck>"...)
			b = e.AppendXML(b)
			b = append(b, "</HealthCheck>"...)
		}
		b = append(b, "</HealthChecks>"...)
	}
	b = xmlenc.String(b, "<Marker>", v.Marker)
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	b = xmlenc.String(b, "<MaxItems>", v.MaxItems)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListHostedZonesByNameResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HostedZones != nil {
		b = append(b, "<HostedZones>"...)
		for _, e := range v.HostedZones {
			b = append(b, "<HostedZone>"...)
			b = e.AppendXML(b)
			b = append(b, "</HostedZone>"...)
		}
		b = append(b, "</HostedZones>"...)
	}
	b = xmlenc.String(b, "<DNSName>", v.DNSName)
	b = xmlenc.String(b, "<HostedZoneId>", v.HostedZoneId)
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<NextDNSName>", v.NextDNSName)
	b = xmlenc.String(b, "<NextHostedZoneId>", v.NextHostedZoneId)
	b = xmlenc.String(b, "<MaxItems>", v.MaxItems)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListHostedZonesByVPCResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HostedZoneSummaries != nil {
		b = append(b, "<HostedZoneSummaries>"...)
		for _, e := range v.HostedZoneSummaries {
			b = append(b, "<HostedZoneSummary>"...)
			b = e.AppendXML(b)
			b = append(b, "</HostedZoneSummary>"...)
		}
		b = append(b, "</HostedZoneSummaries>"...)
	}
	b = xmlenc.String(b, "<MaxItems>", v.MaxItems)
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListHostedZonesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HostedZones != nil {
		b = append(b, "<HostedZones>"...)
		for _, e := range v.HostedZones {
			b = append(b, "<HostedZone>"...)
			b = e.AppendXML(b)
			b = append(b, "</HostedZone>"...)
		}
		b = append(b, "</HostedZones>"...)
	}
	b = xmlenc.String(b, "<Marker>", v.Marker)
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	b = xmlenc.String(b, "<MaxItems>", v.MaxItems)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListQueryLoggingConfigsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.QueryLoggingConfigs != nil {
		b = append(b, "<QueryLoggingConfigs>"...)
		for _, e := range v.QueryLoggingConfigs {
			b = append(b, "<QueryLoggingConfig>"...)
			b = e.AppendXML(b)
			b = append(b, "</QueryLoggingConfig>"...)
		}
		b = append(b, "</QueryLoggingConfigs>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListResourceRecordSetsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ResourceRecordSets != nil {
		b = append(b, "<ResourceRecordSets>"...)
		for _, e := range v.ResourceRecordSets {
			b = append(b, "<ResourceRecordSet>"...)
			b = e.AppendXML(b)
			b = append(b, "</ResourceRecordSet>"...)
		}
		b = append(b, "</ResourceRecordSets>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<NextRecordName>", v.NextRecordName)
	b = xmlenc.String(b, "<NextRecordType>", v.NextRecordType)
	b = xmlenc.String(b, "<NextRecordIdentifier>", v.NextRecordIdentifier)
	b = xmlenc.String(b, "<MaxItems>", v.MaxItems)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListReusableDelegationSetsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.DelegationSets != nil {
		b = append(b, "<DelegationSets>"...)
		for _, e := range v.DelegationSets {
			b = append(b, "<DelegationSet>"...)
			b = e.AppendXML(b)
			b = append(b, "</DelegationSet>"...)
		}
		b = append(b, "</DelegationSets>"...)
	}
	b = xmlenc.String(b, "<Marker>", v.Marker)
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	b = xmlenc.String(b, "<MaxItems>", v.MaxItems)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListTagsForResourceResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ResourceTagSet != nil {
		b = append(b, "<ResourceTagSet>"...)
		b = v.ResourceTagSet.AppendXML(b)
		b = append(b, "</ResourceTagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListTagsForResourcesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ResourceTagSets != nil {
		b = append(b, "<ResourceTagSets>"...)
		for _, e := range v.ResourceTagSets {
			b = append(b, "<ResourceTagSet>"...)
			b = e.AppendXML(b)
			b = append(b, "</ResourceTagSet>"...)
		}
		b = append(b, "</ResourceTagSets>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListVPCAssociationAuthorizationsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HostedZoneId>", v.HostedZoneId)
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	if v.VPCs != nil {
		b = append(b, "<VPCs>"...)
		for _, e := range v.VPCs {
			b = append(b, "<VPC>"...)
			b = e.AppendXML(b)
			b = append(b, "</VPC>"...)
		}
		b = append(b, "</VPCs>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *QueryLoggingConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<HostedZoneId>", v.HostedZoneId)
	b = xmlenc.String(b, "<CloudWatchLogsLogGroupArn>", v.CloudWatchLogsLogGroupArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResourceRecord) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResourceRecordSet) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<Type>", v.Type)
	b = xmlenc.String(b, "<SetIdentifier>", v.SetIdentifier)
	b = xmlenc.Int(b, "<Weight>", v.Weight)
	b = xmlenc.String(b, "<Region>", v.Region)
	if v.GeoLocation != nil {
		b = append(b, "<GeoLocation>"...)
		b = v.GeoLocation.AppendXML(b)
		b = append(b, "</GeoLocation>"...)
	}
	b = xmlenc.String(b, "<Failover>", v.Failover)
	b = xmlenc.Bool(b, "<MultiValueAnswer>", v.MultiValueAnswer)
	b = xmlenc.Int(b, "<TTL>", v.TTL)
	if v.ResourceRecords != nil {
		b = append(b, "<ResourceRecords>"...)
		for _, e := range v.ResourceRecords {
			b = append(b, "<ResourceRecord>"...)
			b = e.AppendXML(b)
			b = append(b, "</ResourceRecord>"...)
		}
		b = append(b, "</ResourceRecords>"...)
	}
	if v.AliasTarget != nil {
		b = append(b, "<AliasTarget>"...)
		b = v.AliasTarget.AppendXML(b)
		b = append(b, "</AliasTarget>"...)
	}
	b = xmlenc.String(b, "<HealthCheckId>", v.HealthCheckId)
	b = xmlenc.String(b, "<TrafficPolicyInstanceId>", v.TrafficPolicyInstanceId)
	if v.CidrRoutingConfig != nil {
		b = append(b, "<CidrRoutingConfig>"...)
		b = v.CidrRoutingConfig.AppendXML(b)
		b = append(b, "</CidrRoutingConfig>"...)
	}
	if v.GeoProximityLocation != nil {
		b = append(b, "<GeoProximityLocation>"...)
		b = v.GeoProximityLocation.AppendXML(b)
		b = append(b, "</GeoProximityLocation>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResourceTagSet) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	b = xmlenc.String(b, "<ResourceId>", v.ResourceId)
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<Tag>"...)
			b = e.AppendXML(b)
			b = append(b, "</Tag>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReusableDelegationSetLimit) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Type>", v.Type)
	b = xmlenc.Int(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StatusReport) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.Time(b, "<CheckedTime>", v.CheckedTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Tag) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TestDNSAnswerResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Nameserver>", v.Nameserver)
	b = xmlenc.String(b, "<RecordName>", v.RecordName)
	b = xmlenc.String(b, "<RecordType>", v.RecordType)
	if v.RecordData != nil {
		b = append(b, "<RecordData>"...)
		for _, e := range v.RecordData {
			b = xmlenc.Text(b, "<RecordDataEntry>", e)
		}
		b = append(b, "</RecordData>"...)
	}
	b = xmlenc.String(b, "<ResponseCode>", v.ResponseCode)
	b = xmlenc.String(b, "<Protocol>", v.Protocol)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateHealthCheckResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HealthCheck != nil {
		b = append(b, "<HealthCheck>"...)
		b = v.HealthCheck.AppendXML(b)
		b = append(b, "</HealthCheck>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateHostedZoneCommentResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HostedZone != nil {
		b = append(b, "<HostedZone>"...)
		b = v.HostedZone.AppendXML(b)
		b = append(b, "</HostedZone>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateHostedZoneFeaturesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VPC) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<VPCRegion>", v.VPCRegion)
	b = xmlenc.String(b, "<VPCId>", v.VPCId)
	return b
}
