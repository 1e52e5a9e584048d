package ssm

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
)

func remove(c *action.Call, said string) (found bool, err error) {
	name, selector := split(c, said)
	p := find(c, name)
	if p == nil || selector != "" { // a version cannot be deleted
		return false, nil
	}
	for v := range store.ParameterVersions.Prefix(c, "id", versions(p)) {
		if err := store.ParameterVersions.Delete(c.Tx, v.ID); err != nil {
			return false, err
		}
	}
	return true, store.Parameters.Delete(c.Tx, p.ID)
}

func (a *API) deleteParameter(c *action.Call, in *ssm.DeleteParameterRequest) (*ssm.DeleteParameterResult, error) {
	found, err := remove(c, *in.Name)
	if err == nil && !found {
		err = notFound(*in.Name)
	}
	return nil, err
}

func (a *API) deleteParameters(c *action.Call, in *ssm.DeleteParametersRequest) (*ssm.DeleteParametersResult, error) {
	out := &ssm.DeleteParametersResult{DeletedParameters: []string{}, InvalidParameters: []string{}}
	for _, name := range in.Names {
		switch found, err := remove(c, name); {
		case err != nil:
			return nil, err
		case found:
			out.DeletedParameters = append(out.DeletedParameters, name)
		default:
			out.InvalidParameters = append(out.InvalidParameters, name)
		}
	}
	return out, nil
}

// maxLabels is how many a version may have.
const maxLabels = 10

// labelForm is what labels are; they do not begin with a number, aws or ssm.
var labelForm = regexp.MustCompile(`^[a-zA-Z_.\-][a-zA-Z0-9_.\-]{0,99}$`)

func validLabel(l string) bool {
	low := strings.ToLower(l)
	return labelForm.MatchString(l) && !strings.HasPrefix(low, "aws") && !strings.HasPrefix(low, "ssm")
}

// labelled returns the version of a parameter that has a label, or nil.
func labelled(c *action.Call, p *model.Parameter, label string) *model.ParameterVersion {
	for v := range store.ParameterVersions.Prefix(c, "id", versions(p)) {
		if slices.Contains(v.Labels, label) {
			return v
		}
	}
	return nil
}

// relabel writes a version with other labels.
func relabel(c *action.Call, v *model.ParameterVersion, labels []string) error {
	next := *v
	next.Labels = labels
	return store.ParameterVersions.Put(c.Tx, &next)
}

// labelParameterVersion gives labels to a version, and takes them from others of the parameter.
func (a *API) labelParameterVersion(c *action.Call, in *ssm.LabelParameterVersionRequest) (*ssm.LabelParameterVersionResult, error) {
	p, v, err := versionOf(c, *in.Name, in.ParameterVersion)
	if err != nil {
		return nil, err
	}
	number := int64(v.Number)
	out := &ssm.LabelParameterVersionResult{InvalidLabels: []string{}, ParameterVersion: &number}
	labels := slices.Clone(v.Labels)
	for _, l := range in.Labels {
		switch {
		case !validLabel(l):
			out.InvalidLabels = append(out.InvalidLabels, l)
		case !slices.Contains(labels, l):
			if other := labelled(c, p, l); other != nil {
				if err := relabel(c, other, slices.DeleteFunc(slices.Clone(other.Labels), func(have string) bool { return have == l })); err != nil {
					return nil, err
				}
			}
			labels = append(labels, l)
		}
	}
	if len(labels) > maxLabels {
		return nil, apierr.New("ParameterVersionLabelLimitExceeded", "A parameter version can have maximum %d labels. Move one or more labels to another version and try again.", maxLabels)
	}
	return out, relabel(c, v, labels)
}

func (a *API) unlabelParameterVersion(c *action.Call, in *ssm.UnlabelParameterVersionRequest) (*ssm.UnlabelParameterVersionResult, error) {
	_, v, err := versionOf(c, *in.Name, in.ParameterVersion)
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
	return out, relabel(c, v, labels)
}

// versionOf returns the version of a parameter with a number, or the newest.
func versionOf(c *action.Call, said string, number *int64) (*model.Parameter, *model.ParameterVersion, error) {
	name, _ := split(c, said)
	p := find(c, name)
	if p == nil {
		return nil, nil, notFound(said)
	}
	if number == nil {
		return p, store.ParameterVersions.Get(c, versionID(p, p.Newest)), nil
	}
	v := store.ParameterVersions.Get(c, versionID(p, int(*number)))
	if v == nil {
		return nil, nil, apierr.New("ParameterVersionNotFound", "Systems Manager could not find version %d of %s. Verify the version and try again.", *number, p.Name)
	}
	return p, v, nil
}

// tagged returns the parameter that a request on tags is about.
func tagged(c *action.Call, kind, id string) (*model.Parameter, error) {
	if kind != ssm.ResourceTypeForTaggingParameter {
		return nil, apierr.New("InvalidResourceType", "The resource type %s is not supported. Only a Parameter has tags here.", kind)
	}
	name, _ := split(c, id)
	p := find(c, name)
	if p == nil {
		return nil, apierr.New("InvalidResourceId", "The resource ID %s is not valid. Verify that you entered the correct ID and try again.", apierr.Clip(id))
	}
	return p, nil
}

func (a *API) addTags(c *action.Call, in *ssm.AddTagsToResourceRequest) (*ssm.AddTagsToResourceResult, error) {
	p, err := tagged(c, *in.ResourceType, *in.ResourceId)
	if err != nil {
		return nil, err
	}
	next := *p
	if next.Tags, err = withTags(p.Tags, in.Tags); err != nil {
		return nil, err
	}
	return nil, store.Parameters.Put(c.Tx, &next)
}

func (a *API) removeTags(c *action.Call, in *ssm.RemoveTagsFromResourceRequest) (*ssm.RemoveTagsFromResourceResult, error) {
	p, err := tagged(c, *in.ResourceType, *in.ResourceId)
	if err != nil {
		return nil, err
	}
	next := *p
	next.Tags = p.Tags.Clone()
	for _, k := range in.TagKeys {
		delete(next.Tags, k)
	}
	return nil, store.Parameters.Put(c.Tx, &next)
}

func (a *API) listTags(c *action.Call, in *ssm.ListTagsForResourceRequest) (*ssm.ListTagsForResourceResult, error) {
	p, err := tagged(c, *in.ResourceType, *in.ResourceId)
	if err != nil {
		return nil, err
	}
	out := &ssm.ListTagsForResourceResult{TagList: []*ssm.Tag{}}
	for _, k := range slices.Sorted(maps.Keys(p.Tags)) {
		out.TagList = append(out.TagList, &ssm.Tag{Key: &k, Value: new(p.Tags[k])})
	}
	return out, nil
}
