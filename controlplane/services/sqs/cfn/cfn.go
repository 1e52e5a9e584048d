// Package cfn has the CloudFormation providers of SQS.
package cfn

import (
	"maps"
	"path"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/attached"
	"github.com/micacloud/mica/controlplane/state/model"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{queue, queuePolicy}

// defaults has the properties that are attributes in the API.
var defaults = provider.Map{
	"DelaySeconds":                  model.QueueDelay.Default,
	"MaximumMessageSize":            model.QueueMaxSize.Default,
	"MessageRetentionPeriod":        model.QueueRetention.Default,
	"ReceiveMessageWaitTimeSeconds": model.QueueWait.Default,
	"RedriveAllowPolicy":            "",
	"RedrivePolicy":                 "",
	"SqsManagedSseEnabled":          true,
	"VisibilityTimeout":             model.QueueVisibility.Default,
}

var queue = &provider.Provider{
	Type: "AWS::SQS::Queue", Key: "QueueUrl", Name: provider.Name{Property: "QueueName", Max: 80}, Tags: provider.ByAttribute("Arn"),
	Filled: map[string]string{"RedrivePolicy.maxReceiveCount": "10"},
	Fixed: map[string]string{
		"FifoQueue": "false", "ContentBasedDeduplication": "false", "KmsDataKeyReusePeriodSeconds": "300",
	},
	Existing: func(r *provider.Resource) string {
		return r.Try("sqs:GetQueueUrl", r.Props.Pick("QueueName")).Text("QueueUrl")
	},
	Create: provider.Op{
		Action: "sqs:CreateQueue", Result: "QueueUrl", Uses: defaults.Names(),
		Edit: func(r *provider.Resource, request provider.Map) {
			request["Attributes"] = r.Props.Pick(defaults.Names()...)
		},
	},
	Read: provider.Op{Func: func(r *provider.Resource, found provider.Map) {
		maps.Copy(found, attributes(r, r.ID, append(defaults.Names(), "QueueArn")...))
		found["Arn"], found["QueueUrl"], found["QueueName"] = found["QueueArn"], r.ID, path.Base(r.ID)
	}},
	Delete: provider.Op{Action: "sqs:DeleteQueue"},
	Settings: []provider.Setting{{
		Properties: defaults.Names(), Defaults: defaults,
		Set: provider.Op{Action: "sqs:SetQueueAttributes", Edit: func(_ *provider.Resource, request provider.Map) {
			for name := range defaults {
				request.Move(name, "Attributes."+name)
			}
		}},
	}},
}

func attributes(r *provider.Resource, queue string, names ...string) provider.Map {
	return r.Call("sqs:GetQueueAttributes", provider.Map{"QueueUrl": queue, "AttributeNames": names}).Map("Attributes")
}

var queuePolicy = attached.Policy("AWS::SQS::QueuePolicy", attached.Holder{
	Property: "Queues",
	Get: func(r *provider.Resource, queue, _ string) string {
		return attributes(r, queue, "Policy").Text("Policy")
	},
	Put: func(r *provider.Resource, queue, _, document string) {
		r.Call("sqs:SetQueueAttributes", provider.Map{"QueueUrl": queue, "Attributes": provider.Map{"Policy": document}})
	},
})
