// Package cfn has the CloudFormation providers of EC2.
package cfn

import "github.com/micacloud/mica/controlplane/services/kit/provider"

// Providers are the service's resource types.
var Providers = []*provider.Provider{vpc, subnet}

// tags returns the Tags of an EC2 resource type, such as "vpc".
func tags(resourceType string) provider.Tags {
	t := provider.ByPrefix("ec2", resourceType+"/")
	t.EC2 = resourceType
	return t
}
