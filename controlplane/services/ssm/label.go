package ssm

import (
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxLabels is the maximum number of labels of a version.
const maxLabels = 10

// labelForm matches valid labels. A label must not begin with a digit, "aws" or "ssm".
var labelForm = lazy.Regexp(`^[a-zA-Z_.\-][a-zA-Z0-9_.\-]{0,99}$`)

func validLabel(l string) bool {
	low := strings.ToLower(l)
	return labelForm.MatchString(l) && !strings.HasPrefix(low, "aws") && !strings.HasPrefix(low, "ssm")
}

// labelled returns the version of a parameter that has a label, or nil.
func labelled(c *action.Call, p *model.Parameter, label string) *model.ParameterVersion {
	for v := range store.ParameterVersions.Prefix(c, versions(p)) {
		if slices.Contains(v.Labels, label) {
			return v
		}
	}
	return nil
}

// relabel writes a version with other labels.
func relabel(c *action.Call, p *model.Parameter, v *model.ParameterVersion, labels []string) error {
	edit, err := kit.EditBy(c, "a label of the parameter "+p.Name)
	if err != nil {
		return err
	}

	next := *v
	next.Labels = labels
	next.Labeled = map[string]model.Edit{}
	for _, label := range labels {
		next.Labeled[label] = edit
		if slices.Contains(v.Labels, label) {
			next.Labeled[label] = v.Labeled[label]
		}
	}
	return store.ParameterVersions.Put(c.Tx, &next)
}

// labelParameterVersion attaches labels to a version, and removes them from the parameter's other versions.
func (a *API) labelParameterVersion(c *action.Call, in *ssm.LabelParameterVersionRequest) (*ssm.LabelParameterVersionResult, error) {
	p, v, err := versionOf(c, *in.Name, in.ParameterVersion)
	if err != nil {
		return nil, err
	}
	out := &ssm.LabelParameterVersionResult{InvalidLabels: []string{}, ParameterVersion: new(int64(v.Number))}
	labels := slices.Clone(v.Labels)
	for _, l := range in.Labels {
		switch {
		case !validLabel(l):
			out.InvalidLabels = append(out.InvalidLabels, l)
		case !slices.Contains(labels, l):
			if other := labelled(c, p, l); other != nil {
				if err := relabel(c, p, other, slices.DeleteFunc(slices.Clone(other.Labels), func(have string) bool { return have == l })); err != nil {
					return nil, err
				}
			}
			labels = append(labels, l)
		}
	}
	if len(labels) > maxLabels {
		return nil, apierr.New("ParameterVersionLabelLimitExceeded", "A parameter version can have maximum %d labels. Move one or more labels to another version and try again.", maxLabels)
	}
	return out, relabel(c, p, v, labels)
}

func (a *API) unlabelParameterVersion(c *action.Call, in *ssm.UnlabelParameterVersionRequest) (*ssm.UnlabelParameterVersionResult, error) {
	p, v, err := versionOf(c, *in.Name, in.ParameterVersion)
	if err != nil {
		return nil, err
	}
	out := &ssm.UnlabelParameterVersionResult{RemovedLabels: []string{}, InvalidLabels: []string{}}
	labels := slices.Clone(v.Labels)
	for _, l := range in.Labels {
		if at := slices.Index(labels, l); at >= 0 {
			labels = slices.Delete(labels, at, at+1)
			out.RemovedLabels = append(out.RemovedLabels, l)
		} else {
			out.InvalidLabels = append(out.InvalidLabels, l)
		}
	}
	return out, relabel(c, p, v, labels)
}

// versionOf returns the version of a parameter with a number, or the newest.
func versionOf(c *action.Call, reference string, number *int64) (*model.Parameter, *model.ParameterVersion, error) {
	p, _, err := lookUp(c, reference)
	if err != nil {
		return nil, nil, err
	}
	v, err := version(c, p, strconv.FormatInt(ptr.Or(number, int64(p.Newest)), 10))
	return p, v, err
}
