package ec2

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/apierr"
)

// oneOf refuses a value that is not among the allowed. Nil is allowed.
func oneOf(parameter string, value *string, allowed ...string) error {
	if value == nil || slices.Contains(allowed, *value) {
		return nil
	}
	return apierr.New("InvalidParameterValue", "Value (%s) for parameter %s is invalid. Expecting one of: %s.", apierr.Clip(*value), parameter, strings.Join(allowed, ", "))
}

// tagsOrEmpty is toTags for answers in which EC2 shows an empty set too.
func tagsOrEmpty(t model.Tags) []*gen.Tag {
	if tags := toTags(t); tags != nil {
		return tags
	}
	return []*gen.Tag{}
}
