package rules

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

// s3Actions are all actions that Mica authorizes for buckets and objects, so the rules also cover those that are added later.
var s3Actions = sync.OnceValue(func() []string {
	all := append(authref.Actions("s3"), objects.Permissions...)
	slices.Sort(all)
	return slices.Compact(all)
})

// objectSetting matches the actions for an object's settings, which show nothing of its content.
var objectSetting = regexp.MustCompile(`(Acl|LegalHold|Retention|Tagging)$`)

// revealsObjects reports whether an action reads or lists objects. Setting the policy counts, because it can grant that.
func revealsObjects(action string) bool {
	if objectSetting.MatchString(action) {
		return false
	}
	return strings.HasPrefix(action, "s3:GetObject") || strings.HasPrefix(action, "s3:ListBucket") ||
		strings.HasPrefix(action, "s3:ListMultipart") || action == "s3:PutBucketPolicy"
}

// changesBucket reports whether an action changes objects or settings. Settings count: a lifecycle rule deletes objects.
func changesBucket(action string) bool {
	return !strings.HasPrefix(action, "s3:Get") && !strings.HasPrefix(action, "s3:List")
}

// objectAction matches the actions that are authorized on an object's ARN, and those for a bucket's Object Lock.
var objectAction = regexp.MustCompile(`Object|^s3:(AbortMultipart|Bypass|InitiateReplication|ListMultipart|Replicate)`)

// isPublic reports whether the statements about an action allow it to everybody. s3:Put* on objects does not allow s3:PutBucketPolicy.
func isPublic(statements *policy.Policy, action, bucket string) bool {
	if objectAction.MatchString(action) && !strings.Contains(action, "ObjectLock") {
		return statements.PublicOnObjects()
	}
	return statements.PublicOn(model.BucketARN(bucket))
}

// notPublic returns the rule that a bucket's policy allows none of some actions to everybody.
func notPublic(prohibited func(action string) bool) Rule {
	return Rule{Types: []string{Bucket}, Violation: func(x Item, _ value.Map) string {
		text := x.More.Text("BucketPolicy.PolicyText")
		if text == "" || x.More.Bool("PublicAccessBlockConfiguration.RestrictPublicBuckets") {
			return ""
		}
		parsed, err := policy.Parse(policy.Resource, text)
		if err != nil {
			return "The bucket's policy cannot be evaluated."
		}

		var public []string
		all := &policy.Policies{Resource: &policy.Attached{Policy: parsed}}
		for _, action := range s3Actions() {
			if prohibited(action) && isPublic(all.For(action).Resource.Policy, action, x.Text("Name")) {
				public = append(public, action)
			}
		}

		if len(public) > 5 {
			public = append(public[:5], "and more")
		}
		return unless(len(public) == 0, "The bucket's policy allows everybody %s.", strings.Join(public, ", "))
	}}
}
