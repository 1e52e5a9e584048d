// Package cfn has the CloudFormation providers of EC2 Auto Scaling.
package cfn

import "github.com/micacloud/mica/controlplane/services/kit/provider"

// Providers are the service's resource types.
var Providers []*provider.Provider
