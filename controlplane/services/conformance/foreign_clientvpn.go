package conformance

import "maps"

// This is the part of Foreign on Client VPN. The world has no certificates, and so no endpoint.
// TestClientVPNOfAnotherAccount in package ec2 tries each action on another account's endpoint.
func init() {
	const noEndpoint = "InvalidClientVpnEndpointId.NotFound ClientVpnEndpointId=cvpn-endpoint-0123456789abcdef0"
	maps.Copy(Foreign, map[string][]string{
		"CreateClientVpnEndpoint": {
			"InvalidVpcID.NotFound VpcId={vpc}&ClientCidrBlock=10.252.0.0/22&ServerCertificateArn=x&ConnectionLogOptions.Enabled=false" +
				"&Authentication.1.MutualAuthentication.ClientRootCertificateChainArn=x",
		},
		"DescribeClientVpnEndpoints":                     {"OK Filter.1.Name=transport-protocol&Filter.1.Value.1=udp"},
		"ModifyClientVpnEndpoint":                        {noEndpoint},
		"DeleteClientVpnEndpoint":                        {noEndpoint},
		"AssociateClientVpnTargetNetwork":                {noEndpoint + "&SubnetId={own:subnet}"},
		"DescribeClientVpnTargetNetworks":                {noEndpoint},
		"DisassociateClientVpnTargetNetwork":             {noEndpoint + "&AssociationId=cvpn-assoc-0123456789abcdef0"},
		"ApplySecurityGroupsToClientVpnTargetNetwork":    {noEndpoint + "&VpcId={own:vpc}&SecurityGroupId.1={own:sg}"},
		"AuthorizeClientVpnIngress":                      {noEndpoint + "&TargetNetworkCidr=10.0.0.0/8"},
		"DescribeClientVpnAuthorizationRules":            {noEndpoint},
		"RevokeClientVpnIngress":                         {noEndpoint + "&TargetNetworkCidr=10.0.0.0/8"},
		"CreateClientVpnRoute":                           {noEndpoint + "&DestinationCidrBlock=10.0.0.0/8&TargetVpcSubnetId={own:subnet}"},
		"DescribeClientVpnRoutes":                        {noEndpoint},
		"DeleteClientVpnRoute":                           {noEndpoint + "&DestinationCidrBlock=10.0.0.0/8"},
		"DescribeClientVpnConnections":                   {noEndpoint},
		"TerminateClientVpnConnections":                  {noEndpoint},
		"ExportClientVpnClientConfiguration":             {noEndpoint},
		"ImportClientVpnClientCertificateRevocationList": {noEndpoint + "&CertificateRevocationList=x"},
		"ExportClientVpnClientCertificateRevocationList": {noEndpoint},
	})
}
