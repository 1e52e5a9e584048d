package services

import (
	"slices"

	ec2 "github.com/micacloud/mica/controlplane/services/ec2/cfn"
)

// Providers are the CloudFormation resource types of all services.
var Providers = slices.Concat(
	ec2.Providers,
)
