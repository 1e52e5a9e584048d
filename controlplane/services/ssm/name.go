package ssm

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
)

// The limits on names (Systems Manager user guide, "Parameter name requirements and
// constraints").
const (
	maxName   = 1011
	maxLevels = 15
)

var nameForm = regexp.MustCompile(`^[a-zA-Z0-9_.\-/]+$`)

// checkName refuses what a new parameter cannot be called.
func checkName(name string) error {
	first, _, _ := strings.Cut(strings.TrimPrefix(name, "/"), "/")
	first = strings.ToLower(first)
	switch {
	case len(name) > maxName:
		return invalid("The parameter name has %d characters. The most that it may have is %d.", len(name), maxName)
	case !nameForm.MatchString(name) || strings.Contains(name, "//") || strings.HasSuffix(name, "/"),
		strings.HasPrefix(first, "aws"), strings.HasPrefix(first, "ssm"):
		return invalid("Parameter name %q: can't be prefixed with \"aws\" or \"ssm\" (case-insensitive). If formed as a path, it can consist of "+
			"sub-paths divided by slash symbol; each sub-path can be formed as a mix of letters, numbers and the following 3 symbols .-_", apierr.Clip(name))
	case strings.Contains(name, "/") && name[0] != '/':
		return invalid("Parameter name must be a fully qualified name: %q has a slash, so it must begin with one.", apierr.Clip(name))
	case strings.Count(name, "/") > maxLevels:
		return apierr.New("HierarchyLevelLimitExceededException", "The parameter name has %d levels. The most that it may have is %d.", strings.Count(name, "/"), maxLevels)
	}
	return nil
}

// arn names a parameter as policies do.
func arn(account, region, name string) string {
	return "arn:aws:ssm:" + region + ":" + account + ":parameter/" + strings.TrimPrefix(name, "/")
}

// split takes the version or label off what a client calls a parameter, and makes a name of an
// ARN. Another account's parameter has no name here.
func split(c *action.Call, said string) (name, selector string) {
	if rest, ok := strings.CutPrefix(said, arn(c.Account, c.Region, "")); ok {
		name, selector, _ = strings.Cut(rest, ":")
		if find(c, name) == nil { // an ARN does not tell whether the name begins with a slash
			name = "/" + name
		}
		return name, selector
	}
	if strings.HasPrefix(said, "arn:") {
		return "", ""
	}
	name, selector, _ = strings.Cut(said, ":")
	return name, selector
}

// find returns the caller's parameter of a name, or nil.
func find(c *action.Call, name string) *model.Parameter {
	return store.Parameters.Get(c, store.Key(c.Account, c.Region, name))
}

func versionID(p *model.Parameter, number int) string {
	return store.Key(p.ID, fmt.Sprintf("%010d", number))
}

func notFound(said string) error {
	return apierr.New("ParameterNotFound", "Parameter %s not found.", apierr.Clip(said))
}

// version returns a parameter's version by its number or label; without a selector that is the
// newest.
func version(c *action.Call, p *model.Parameter, selector string) (*model.ParameterVersion, error) {
	number := p.Newest
	if selector != "" {
		n, err := strconv.Atoi(selector)
		if err != nil {
			if v := labelled(c, p, selector); v != nil {
				return v, nil
			}
			return nil, apierr.New("ParameterVersionNotFound", "Systems Manager could not find version label %s of %s. Verify the label and try again.", apierr.Clip(selector), p.Name)
		}
		number = n
	}
	v := store.ParameterVersions.Get(c, versionID(p, number))
	if v == nil {
		return nil, apierr.New("ParameterVersionNotFound", "Systems Manager could not find version %s of %s. Verify the version and try again.", apierr.Clip(selector), p.Name)
	}
	return v, nil
}

// registerResources says for policies which parameters a request names.
func registerResources(r *wire.Registry[*action.Call]) {
	of := func(c *action.Call, names ...string) (out []wire.Resource) {
		for _, said := range names {
			name, _ := split(c, said)
			res := wire.Resource{ARN: arn(c.Account, c.Region, name), Keys: map[string][]string{}}
			if p := find(c, name); p != nil {
				for k, v := range p.Tags {
					res.Keys["aws:ResourceTag/"+k] = []string{v}
				}
			}
			out = append(out, res)
		}
		return out
	}
	wire.Resources(r, "ssm:PutParameter", func(c *action.Call, in *ssm.PutParameterRequest) []wire.Resource { return of(c, *in.Name) })
	wire.Resources(r, "ssm:GetParameter", func(c *action.Call, in *ssm.GetParameterRequest) []wire.Resource { return of(c, *in.Name) })
	wire.Resources(r, "ssm:GetParameters", func(c *action.Call, in *ssm.GetParametersRequest) []wire.Resource { return of(c, in.Names...) })
	wire.Resources(r, "ssm:GetParametersByPath", func(c *action.Call, in *ssm.GetParametersByPathRequest) []wire.Resource { return of(c, *in.Path) })
	wire.Resources(r, "ssm:GetParameterHistory", func(c *action.Call, in *ssm.GetParameterHistoryRequest) []wire.Resource { return of(c, *in.Name) })
	wire.Resources(r, "ssm:DeleteParameter", func(c *action.Call, in *ssm.DeleteParameterRequest) []wire.Resource { return of(c, *in.Name) })
	wire.Resources(r, "ssm:DeleteParameters", func(c *action.Call, in *ssm.DeleteParametersRequest) []wire.Resource { return of(c, in.Names...) })
	wire.Resources(r, "ssm:LabelParameterVersion", func(c *action.Call, in *ssm.LabelParameterVersionRequest) []wire.Resource { return of(c, *in.Name) })
	wire.Resources(r, "ssm:UnlabelParameterVersion", func(c *action.Call, in *ssm.UnlabelParameterVersionRequest) []wire.Resource { return of(c, *in.Name) })
	wire.Resources(r, "ssm:AddTagsToResource", func(c *action.Call, in *ssm.AddTagsToResourceRequest) []wire.Resource { return of(c, *in.ResourceId) })
	wire.Resources(r, "ssm:RemoveTagsFromResource", func(c *action.Call, in *ssm.RemoveTagsFromResourceRequest) []wire.Resource {
		return of(c, *in.ResourceId)
	})
	wire.Resources(r, "ssm:ListTagsForResource", func(c *action.Call, in *ssm.ListTagsForResourceRequest) []wire.Resource { return of(c, *in.ResourceId) })
}
