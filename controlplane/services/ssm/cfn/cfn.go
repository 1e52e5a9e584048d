// Package cfn has the CloudFormation providers of Systems Manager.
package cfn

import (
	"maps"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{parameter, document, association}

// prefixName keeps a generated name from beginning with a reserved word, such as aws.
func prefixName(r *provider.Resource, request provider.Map) {
	if !r.Definition.Properties.Has("Name") {
		r.ID = "CFN-" + request.Text("Name")
		request["Name"] = r.ID
	}
}

var parameter = &provider.Provider{
	Type: "AWS::SSM::Parameter", Key: "Name", Name: provider.Name{Property: "Name", Max: 256}, Tags: provider.ByAttribute("Arn"),
	Create: provider.Op{Action: "ssm:PutParameter", Skips: []string{"Policies"}, Edit: func(r *provider.Resource, request provider.Map) {
		checkType(r)
		prefixName(r, request)
	}},
	Read:   provider.Op{Action: "ssm:GetParameters", Key: "Names", Result: "Parameters.0"},
	Delete: provider.Op{Action: "ssm:DeleteParameter"},
	// The stack stores attributes, so Value must have a dynamic reference instead of its secret.
	Ready: func(r *provider.Resource, found provider.Map) { found["Value"] = r.Definition.Properties.Text("Value") },
	Settings: []provider.Setting{{
		Properties: []string{"Value", "Type", "AllowedPattern", "DataType", "Description", "Tier"},
		Defaults:   provider.Map{"AllowedPattern": "", "DataType": "text", "Description": ""},
		Set: provider.Op{Action: "ssm:PutParameter", Edit: func(r *provider.Resource, request provider.Map) {
			checkType(r)
			request["Overwrite"] = true

			// An advanced parameter cannot become a standard one again, not even in a rollback.
			if request.Text("Tier") == "Standard" && (r.RollingBack() || !r.Changed("Tier")) {
				delete(request, "Tier")
			}
		}},
		Get: provider.Op{Func: describeParameter},
	}},
}

func checkType(r *provider.Resource) {
	if r.Props.Text("Type") == "SecureString" {
		r.Fail("A stack cannot create a SecureString parameter. Use an AWS::SecretsManager::Secret.")
	}
}

func describeParameter(r *provider.Resource, found provider.Map) {
	filter := provider.Map{"Key": "Name", "Option": "Equals", "Values": r.ID}
	maps.Copy(found, r.Call("ssm:DescribeParameters", provider.Map{"ParameterFilters": filter}).Map("Parameters.0"))
	found["Value"] = r.Find()["Value"]
	if tier := r.Props.Text("Tier"); tier == "Intelligent-Tiering" { // it stands for either tier
		found["Tier"] = tier
	}
}

var association = &provider.Provider{
	Type: "AWS::SSM::Association", Key: "AssociationId", Ready: awaitSuccess,
	Fixed: map[string]string{"SyncCompliance": "AUTO"}, Constant: []string{successTimeout}, Ordered: []string{"Parameters"},
	Replaces: func(property string, _, _ provider.Map) bool { return property == "InstanceId" },
	Create:   provider.Op{Action: "ssm:CreateAssociation", Result: "AssociationDescription.AssociationId"},
	Read:     provider.Op{Action: "ssm:DescribeAssociation", Result: "AssociationDescription"},
	Delete:   provider.Op{Action: "ssm:DeleteAssociation"},
	Settings: []provider.Setting{{Properties: []string{successTimeout}}, {
		Properties: []string{
			"Name", "ApplyOnlyAtCronInterval", "AssociationName", "ComplianceSeverity", "DocumentVersion", "MaxConcurrency",
			"MaxErrors", "Parameters", "ScheduleExpression", "Targets",
		},
		Set: provider.Op{Action: "ssm:UpdateAssociation"},
	}},
}

const successTimeout = "WaitForSuccessTimeoutSeconds"

func awaitSuccess(r *provider.Resource, found provider.Map) {
	switch status := found.Text("Overview.Status"); {
	case !r.Props.Has(successTimeout) || r.RollingBack() || status == "Success":
	case status == "Failed" || r.Elapsed().Seconds() >= float64(r.Props.Int(successTimeout, 0)):
		r.Fail("The association did not succeed within %s seconds. Its status is: %s",
			r.Props.Text(successTimeout), found.Text("Overview.DetailedStatus"))
	default:
		r.Wait("the association has not succeeded yet")
	}
}
