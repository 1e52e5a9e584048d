// Package cfn has the CloudFormation providers of SNS.
package cfn

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/attached"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{topic, subscription, topicPolicy}

var topic = &provider.Provider{
	Type: "AWS::SNS::Topic", Key: "TopicArn", Name: provider.Name{Property: "TopicName", Max: 256}, Tags: provider.ByID,
	Rename: map[string]string{"TopicName": "Name", "DisplayName": "Attributes.DisplayName"},
	Fixed: map[string]string{
		"FifoTopic": "false", "ContentBasedDeduplication": "false", "TracingConfig": "PassThrough",
	},
	Existing: func(r *provider.Resource) string { return r.As.ARN("sns", r.Props.Text("TopicName")) },
	Create:   provider.Op{Action: "sns:CreateTopic", Result: "TopicArn"},
	Read: provider.Op{Action: "sns:GetTopicAttributes", Result: "Attributes", Func: func(r *provider.Resource, found provider.Map) {
		found["Name"] = strings.TrimPrefix(r.ID, r.As.ARN("sns", ""))
	}},
	Delete: provider.Op{Action: "sns:DeleteTopic"},
	Settings: []provider.Setting{{
		Properties: []string{"DisplayName"},
		Set: provider.Op{Func: func(r *provider.Resource, _ provider.Map) {
			setAttribute(r, r.ID, "DisplayName", r.Props.Text("DisplayName"))
		}},
	}, {
		Properties: []string{"Subscription"},
		Set:        provider.Op{Func: setSubscriptions},
		Get:        provider.Op{Func: readSubscriptions},
	}},
}

func setAttribute(r *provider.Resource, topic, name, text string) {
	r.Call("sns:SetTopicAttributes", provider.Map{"TopicArn": topic, "AttributeName": name, "AttributeValue": text})
}

// noteOf names the note with the ARN of a topic's own subscription. Lists hide the ARN until the subscription is confirmed. The
// name is a digest, because an endpoint can contain a password.
func noteOf(subscription any) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(value.JSON(subscription))))
}

func setSubscriptions(r *provider.Resource, _ provider.Map) {
	wanted := map[string]bool{}
	for _, s := range r.Props.Maps("Subscription") {
		request := provider.Map{"TopicArn": r.ID, "Protocol": s["Protocol"], "Endpoint": s["Endpoint"], "ReturnSubscriptionArn": true}
		wanted[noteOf(s)] = true
		if r.Notes[noteOf(s)] == "" {
			r.Notes[noteOf(s)] = r.Call("sns:Subscribe", request).Text("SubscriptionArn")
		}
	}

	for note, id := range r.Notes {
		if !wanted[note] && strings.HasPrefix(id, r.ID+":") {
			r.Call("sns:Unsubscribe", provider.Map{"SubscriptionArn": id})
			delete(r.Notes, note)
		}
	}
}

// readSubscriptions leaves out the subscriptions that an AWS::SNS::Subscription has added.
func readSubscriptions(r *provider.Resource, found provider.Map) {
	r.Call("sns:ListSubscriptionsByTopic", provider.Map{"TopicArn": r.ID}) // for the permission
	stated := r.Props.Maps("Subscription")

	// The list hides the ARN of a subscription that is not confirmed, so only the rows tell whose it is.
	for row := range store.SubscriptionsByTopic.All(r.As, r.ID) {
		own := slices.IndexFunc(stated, func(s provider.Map) bool { return r.Notes[noteOf(s)] == row.ID })
		switch {
		case own >= 0:
			found["Subscription"] = append(found.List("Subscription"), stated[own])
		case r.ManagedID("AWS::SNS::Subscription", row.ID) == nil:
			shown := r.Call("sns:GetSubscriptionAttributes", provider.Map{"SubscriptionArn": row.ID}).Map("Attributes")
			found["Subscription"] = append(found.List("Subscription"), shown.Pick("Protocol", "Endpoint"))
		}
	}
}

// subscriptionsOf relies on the limit of a topic's subscriptions, which is one page.
func subscriptionsOf(r *provider.Resource, topic any) []provider.Map {
	return r.Call("sns:ListSubscriptionsByTopic", provider.Map{"TopicArn": topic}).Maps("Subscriptions")
}

var subscription = &provider.Provider{
	Type: "AWS::SNS::Subscription", Key: "SubscriptionArn", Rename: map[string]string{"Arn": "SubscriptionArn"},
	Ignored:  []string{"Region"},   // Subscribe finds only topics of the stack's region
	Constant: []string{"Endpoint"}, // it cannot change, and its password is hidden
	Create:   provider.Op{Func: subscribe, Uses: []string{"TopicArn", "Protocol", "Endpoint"}},
	Read:     provider.Op{Action: "sns:GetSubscriptionAttributes", Result: "Attributes"},
	Delete:   provider.Op{Action: "sns:Unsubscribe"},
	Settings: []provider.Setting{{
		Properties: []string{"RawMessageDelivery"}, Defaults: provider.Map{"RawMessageDelivery": false},
		Set: provider.Op{Action: "sns:SetSubscriptionAttributes", Edit: func(_ *provider.Resource, request provider.Map) {
			request.Move("RawMessageDelivery", "AttributeValue")
			request["AttributeName"] = "RawMessageDelivery"
		}},
	}},
}

// subscribe counts the subscriptions, because Subscribe also succeeds for one that exists.
func subscribe(r *provider.Resource, _ provider.Map) {
	request := r.Props.Pick("TopicArn", "Protocol", "Endpoint")
	request["ReturnSubscriptionArn"] = true

	before := subscriptionsOf(r, request["TopicArn"])
	r.ID = r.Call("sns:Subscribe", request).Text("SubscriptionArn")
	if len(subscriptionsOf(r, request["TopicArn"])) == len(before) {
		r.Fail("The subscription %s already exists with this protocol and endpoint.", r.ID)
	}
}

var topicPolicy = attached.Policy("AWS::SNS::TopicPolicy", attached.Holder{
	Property: "Topics",
	Put:      func(r *provider.Resource, topic, _, document string) { setAttribute(r, topic, "Policy", document) },
	Get: func(r *provider.Resource, topic, _ string) string {
		document := r.Call("sns:GetTopicAttributes", provider.Map{"TopicArn": topic}).Text("Attributes.Policy")
		if r.Stopped() || store.Topics.Get(r.As, topic).Attributes["Policy"] == "" { // the response has the default policy
			return ""
		}
		return document
	},
})
