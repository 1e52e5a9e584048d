package permissions

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/api/wire/gen/tagging"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// The tagging API must list every resource whose tags a policy can see, and change each one only with its service's permission.
func TestTaggingAPICoversEveryService(t *testing.T) {
	eachService(t, func(t *testing.T, w *world, s kit.Service, actions []*wire.Action[*action.Call]) {
		untags := slices.ContainsFunc(actions, func(a *wire.Action[*action.Call]) bool {
			_, ok := a.NewInput().(wire.Untagging)
			return ok
		})
		if (s.Tags == nil && !untags) || s.API == tagging.Service {
			return
		}
		c := w.call(w.db.Stale().ReadOnly())
		listed := w.Tagged(c, s.API.Policy)
		if len(listed) == 0 {
			t.Fatal("the service has tags, but lists no resource: set TagIndex, and create a resource in the fixture")
		}
		for _, a := range actions {
			for _, in := range w.requests(a) {
				for _, r := range w.resources(a, in) {
					name, _, _ := strings.Cut(strings.TrimSuffix(r.ARN, ":*"), ":log-stream:") // a stream has its group's tags
					if parts, _ := arn.Parse(name); parts.Service == s.API.Policy && len(s.Tags(c, parts)) > 0 && listed[name] == nil {
						t.Errorf("%s: %s has tags, but TagIndex does not list it", a.Name, r.ARN)
					}
				}
			}
		}
		if s.API.Name == "cloudformation" { // only an update changes a stack's tags
			return
		}
		do[iam.CreateUserResponse](w, "iam:CreateUser", &iam.CreateUserRequest{UserName: new("tagger")})
		do[iam.AttachUserPolicyResult](w, "iam:AttachUserPolicy",
			&iam.AttachUserPolicyRequest{UserName: new("tagger"), PolicyArn: new("arn:aws:iam::aws:policy/ResourceGroupsandTagEditorFullAccess")})
		for resource := range listed {
			w.checkTagging(s, resource)
		}
	})
}

// checkTagging adds and removes a tag, first as a user who has only the tagging API's permissions, and then as root.
func (w *world) checkTagging(s kit.Service, resource string) {
	parts, _ := arn.Parse(resource)
	requests := map[string]wire.Input{
		"TagResources":   &tagging.TagResourcesInput{ResourceARNList: []string{resource}, Tags: map[string]string{"course": "net"}},
		"UntagResources": &tagging.UntagResourcesInput{ResourceARNList: []string{resource}, TagKeys: []string{"course"}},
	}
	for _, step := range []struct{ user, action, want string }{
		{"tagger", "TagResources", ""}, {"root", "TagResources", "net"}, {"tagger", "UntagResources", "net"}, {"root", "UntagResources", ""},
	} {
		w.update(func(tx *store.Tx) error {
			c := w.call(tx)
			c.Identity.User = step.user
			out, err := w.Run(c, "tagging:"+step.action, requests[step.action])
			if own, listed := s.Tags(c, parts)["course"], w.Tagged(c, parts.Service)[resource]["course"]; own != step.want || listed != step.want {
				answer, _ := json.Marshal(out)
				w.t.Errorf("%s, %v: the service has %q and lists %q; the response is %s", resource, step, own, listed, answer)
			}
			return err
		})
	}
}

func TestTagIndexesListOnlyTheCallersResources(t *testing.T) {
	eachService(t, func(t *testing.T, w *world, s kit.Service, _ []*wire.Action[*action.Call]) {
		c := w.call(w.db.Stale().ReadOnly())
		own := w.Tagged(c, s.API.Policy)
		c.Account = "999999999999"
		for resource, tags := range w.Tagged(c, s.API.Policy) {
			if _, same := own[resource]; same || len(tags) > 0 {
				t.Errorf("another account sees %s", resource)
			}
		}
		c.Account, c.Region = account, "us-west-2"
		for resource, tags := range w.Tagged(c, s.API.Policy) {
			if parts, _ := arn.Parse(resource); parts.Region != "" && len(tags) > 0 {
				t.Errorf("another region has %s", resource)
			}
		}
	})
}
