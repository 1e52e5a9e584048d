package cfn

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
)

// configuration is a property of a bucket that has its own actions.
type configuration struct {
	property string
	// action is the name after Put and Get. member is the path in Put's request, and result the path in Get's response.
	action, member, result string
	// If the template omits the property, the action remove runs, or else Put with the request reset.
	remove string
	reset  provider.Map
	// names has the API's path for each member, at any depth, that a template names differently.
	names map[string]string
	// edit changes the request after the names are applied, and show changes Get's result before. They may be nil.
	edit, show func(provider.Map)
	// restate removes from Get's result what only repeats the template in other words. It may be nil.
	restate func(*provider.Resource, provider.Map)
}

func (c configuration) setting() provider.Setting {
	return provider.Setting{Properties: []string{c.property}, Set: provider.Op{Func: c.set}, Get: provider.Op{Func: c.get}}
}

func (c configuration) set(r *provider.Resource, _ provider.Map) {
	request := provider.Map{"Bucket": r.ID}
	if !r.Props.Has(c.property) {
		maps.Copy(request, c.reset)
		r.Call("s3:"+cmp.Or(c.remove, "Put"+c.action), request)
		return
	}

	wanted := r.Props.Map(c.property).Clone()
	eachObject(wanted, func(object provider.Map) {
		for name, at := range c.names {
			object.Move(name, strings.TrimSuffix(at, ".0"))
		}
	})
	request.Set(c.member, wanted)
	if c.edit != nil {
		c.edit(request)
	}
	r.Call("s3:Put"+c.action, request)
}

// get adds the template's names to the API's, which drift detection ignores.
func (c configuration) get(r *provider.Resource, found provider.Map) {
	actual := r.Try("s3:Get"+c.action, provider.Map{"Bucket": r.ID}).Map(c.result)
	if c.show != nil {
		c.show(actual)
	}
	eachObject(actual, func(object provider.Map) {
		for name, at := range c.names {
			object.Set(name, object.Get(at))
		}
	})
	if c.restate != nil {
		c.restate(r, actual)
	}
	found[c.property] = actual
}

// eachObject visits the objects in a value, the inner ones first.
func eachObject(v any, visit func(provider.Map)) {
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			eachObject(item, visit)
		}
	case provider.Map:
		for _, member := range v {
			eachObject(member, visit)
		}
		visit(v)
	}
}

var publicAccess = configuration{
	property: "PublicAccessBlockConfiguration", action: "PublicAccessBlock",
	member: "PublicAccessBlockConfiguration", result: "PublicAccessBlockConfiguration",
	reset: provider.Map{"PublicAccessBlockConfiguration": provider.Map{ // as in a new bucket
		"BlockPublicAcls": true, "BlockPublicPolicy": true, "IgnorePublicAcls": true, "RestrictPublicBuckets": true,
	}},
}

var ownership = configuration{
	property: "OwnershipControls", action: "BucketOwnershipControls", member: "OwnershipControls", result: "OwnershipControls",
	reset: provider.Map{"OwnershipControls": provider.Map{"Rules": provider.Map{"ObjectOwnership": model.OwnerEnforced}}},
}

var encryption = configuration{
	property: "BucketEncryption", action: "BucketEncryption", remove: "DeleteBucketEncryption",
	member: "ServerSideEncryptionConfiguration", result: "ServerSideEncryptionConfiguration",
	names: map[string]string{
		"ServerSideEncryptionConfiguration": "Rules", "ServerSideEncryptionByDefault": "ApplyServerSideEncryptionByDefault",
	},
}

var cors = configuration{
	property: "CorsConfiguration", action: "BucketCors", remove: "DeleteBucketCors", member: "CORSConfiguration",
	names: map[string]string{"ExposedHeaders": "ExposeHeaders", "MaxAge": "MaxAgeSeconds"},
}

var logging = configuration{
	property: "LoggingConfiguration", action: "BucketLogging", member: "BucketLoggingStatus.LoggingEnabled", result: "LoggingEnabled",
	reset: provider.Map{"BucketLoggingStatus": provider.Map{}},
	names: map[string]string{"DestinationBucketName": "TargetBucket", "LogFilePrefix": "TargetPrefix"},
	edit: func(request provider.Map) {
		log := request.Map("BucketLoggingStatus.LoggingEnabled")
		log["TargetBucket"], log["TargetPrefix"] = cmp.Or(log.Text("TargetBucket"), request.Text("Bucket")), log.Text("TargetPrefix")
	},
	restate: func(r *provider.Resource, log provider.Map) {
		if !r.Props.Has("LoggingConfiguration.DestinationBucketName") && log.Text("DestinationBucketName") == r.ID {
			delete(log, "DestinationBucketName")
		}
	},
}

var notifications = configuration{
	property: "NotificationConfiguration", action: "BucketNotificationConfiguration", member: "NotificationConfiguration",
	reset: provider.Map{"NotificationConfiguration": provider.Map{}},
	names: map[string]string{
		"Event": "Events.0", "Queue": "QueueArn", "Topic": "TopicArn", "S3Key": "Key", "Rules": "FilterRules",
		"LambdaConfigurations": "LambdaFunctionConfigurations",
	},
	edit: func(request provider.Map) {
		all := request.Map("NotificationConfiguration")
		enabled := all.Bool("EventBridgeConfiguration.EventBridgeEnabled")
		delete(all, "EventBridgeConfiguration")
		if enabled {
			all["EventBridgeConfiguration"] = provider.Map{}
		}
	},
	show: func(all provider.Map) {
		all.Set("EventBridgeConfiguration.EventBridgeEnabled", all.Has("EventBridgeConfiguration"))
	},
}

var replication = configuration{
	property: "ReplicationConfiguration", action: "BucketReplication", remove: "DeleteBucketReplication",
	member: "ReplicationConfiguration", result: "ReplicationConfiguration",
	names: map[string]string{"TagFilter": "Tag", "TagFilters": "Tags"},
}

var lifecycle = configuration{
	property: "LifecycleConfiguration", action: "BucketLifecycleConfiguration", remove: "DeleteBucketLifecycle",
	member: "LifecycleConfiguration",
	names: map[string]string{
		"ExpirationDate":                    "Expiration.Date",
		"ExpirationInDays":                  "Expiration.Days",
		"ExpiredObjectDeleteMarker":         "Expiration.ExpiredObjectDeleteMarker",
		"NoncurrentVersionExpirationInDays": "NoncurrentVersionExpiration.NoncurrentDays",
		"ObjectSizeGreaterThan":             "Filter.ObjectSizeGreaterThan",
		"ObjectSizeLessThan":                "Filter.ObjectSizeLessThan",
		"Prefix":                            "Filter.Prefix",
		"TagFilters":                        "Filter.Tags",
	},
	edit: func(request provider.Map) {
		const minimum = "TransitionDefaultMinimumObjectSize"
		all := request.Map("LifecycleConfiguration")
		request[minimum] = all[minimum]
		delete(all, minimum)

		for _, rule := range all.Maps("Rules") {
			filter := rule.Map("Filter")
			rule["Filter"] = filter
			if len(filter) > 1 || filter.Has("Tags") {
				rule["Filter"] = provider.Map{"And": filter}
			}
		}
	},
	show: func(all provider.Map) {
		for _, rule := range all.Maps("Rules") {
			rule.Set("Filter", rule.Get("Filter.And"))
		}
	},
	restate: restateNoncurrentDays,
}

// restateNoncurrentDays keeps only one of the two members in which a rule can have the same number: the one that the template's
// rules use for that number.
func restateNoncurrentDays(r *provider.Resource, all provider.Map) {
	const older, newer = "NoncurrentVersionExpirationInDays", "NoncurrentVersionExpiration"
	stated := r.Props.Maps("LifecycleConfiguration.Rules")

	for _, rule := range all.Maps("Rules") {
		uses := func(path string) bool {
			return slices.ContainsFunc(stated, func(s provider.Map) bool { return s.Has(path) && s.Text(path) == rule.Text(older) })
		}
		switch {
		case !uses(older):
			delete(rule, older)
		case !uses(newer + ".NoncurrentDays"):
			delete(rule.Map(newer), "NoncurrentDays")
		}
	}
}
