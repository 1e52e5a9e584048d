package ec2

import (
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// ssmImagePrefix marks an ImageId that is not itself an ID, but the name of an entry in Parameter Store (AWS's store
// for configuration values) that contains the ID.
const ssmImagePrefix = "resolve:ssm:"

// launchImage returns the image for a request's ImageId, which is an image's ID or starts with ssmImagePrefix.
func (a *API) launchImage(c *action.Call, id string) (*model.Image, error) {
	name, ok := strings.CutPrefix(id, ssmImagePrefix)
	if !ok {
		return getImage(c, id)
	}

	if a.env.Parameter == nil {
		return nil, apierr.New("UnsupportedOperation", "Parameter Store is not available in this cloud.")
	}
	value, err := a.env.Parameter(c, name)
	if refusal := apierr.From(err); err != nil && refusal.Status < 500 {
		invalid := apierr.New("InvalidParameterValue", "The image cannot be resolved from the parameter '%s': %s",
			apierr.Clip(name), refusal.Message)
		invalid.Denied = refusal.Status == http.StatusForbidden || strings.HasPrefix(refusal.Code, "AccessDenied")
		return nil, invalid
	}
	if err != nil {
		return nil, err
	}

	if !ids.Valid(ids.Image, value) {
		return nil, apierr.New("InvalidParameterValue",
			"The image cannot be resolved from the parameter '%s': its value is not an image ID.", apierr.Clip(name))
	}
	return getImage(c, value)
}
