package tagging

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/tagging"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var tagRule = kit.TagRule{Invalid: invalidParameter}

func (a api) tag(c *action.Call, in *tagging.TagResourcesInput) (*tagging.TagResourcesOutput, error) {
	tags, err := tagRule.Add(nil, in.RequestTags())
	if len(tags) == 0 {
		return nil, cmp.Or(err, invalid("Specify at least one tag."))
	}
	for key, value := range tags {
		if strings.ContainsFunc(key+value, notInXML) {
			return nil, invalid("The tag %q contains a control character.", key)
		}
	}
	failed, err := a.changeEach(c, in.ResourceARNList, func(index kit.TagIndex, t kit.TagTarget, have model.Tags) error {
		if _, err := tagRule.Add(have, in.RequestTags()); err != nil { // Auto Scaling would write some tags before it fails
			return err
		}
		return index.Tag(t, tags)
	})
	return &tagging.TagResourcesOutput{FailedResourcesMap: failed}, err
}

// notInXML reports whether the services that respond in XML could not show a character.
func notInXML(r rune) bool { return r < ' ' && r != '\t' && r != '\n' && r != '\r' }

func (a api) untag(c *action.Call, in *tagging.UntagResourcesInput) (*tagging.UntagResourcesOutput, error) {
	if len(in.TagKeys) == 0 { // EC2 would remove all tags
		return nil, invalid("Specify at least one tag key.")
	}
	failed, err := a.changeEach(c, in.ResourceARNList, func(index kit.TagIndex, t kit.TagTarget, _ model.Tags) error {
		return index.Untag(t, in.TagKeys)
	})
	return &tagging.UntagResourcesOutput{FailedResourcesMap: failed}, err
}

// change changes the tags of one resource.
type change func(index kit.TagIndex, t kit.TagTarget, have model.Tags) error

// changeEach changes every resource that it can, and returns the other resources' errors by ARN.
func (a api) changeEach(c *action.Call, resources []string, apply change) (map[string]*tagging.FailureInfo, error) {
	services, err := servicesOf(resources)
	if err != nil {
		return nil, err
	}
	all, failed := a.env.Tagged(c, services...), map[string]*tagging.FailureInfo{}
	for i, resource := range resources {
		written := len(c.Changes())
		if have, ok := all[resource]; ok {
			err = apply(a.indexOf(services[i]), kit.TagTarget{Env: a.env, Call: c, ARN: resource}, have)
		} else {
			err = invalid("The resource does not exist in this account and region, or it cannot have tags.")
		}
		if err == nil {
			continue
		}
		e, refused := errors.AsType[*apierr.Error](err)
		if !refused || len(c.Changes()) != written { // only failing the whole request undoes a partial change
			return nil, err
		}
		e = tagging.Service.Refusal(e)
		failed[resource] = &tagging.FailureInfo{StatusCode: new(int64(e.Status)), ErrorCode: &e.Code, ErrorMessage: &e.Message}
	}
	return failed, nil
}

// indexOf returns the index of a service that has listed a resource.
func (a api) indexOf(service string) kit.TagIndex {
	return a.env.Services[slices.IndexFunc(a.env.Services, func(s kit.Service) bool { return s.API.Policy == service })].TagIndex
}
