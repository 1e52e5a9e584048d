package ssm

import (
	"cmp"
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// publicRoot is the path of the public parameters. They are read-only, and derived from the images.
const publicRoot = publisher.ParameterRoot

// validFamily matches the image names that can be part of a parameter's name.
var validFamily = regexp.MustCompile(`^[a-zA-Z0-9_.\-]+$`)

// published yields the public parameters whose names begin with a prefix, in the order of their
// names. Each has the id of the newest image of a family.
func (a *API) published(c *action.Call, prefix string) iter.Seq[*ssm.Parameter] {
	newest := map[string]*model.Image{}
	for _, owner := range slices.Compact([]string{c.Account, cmp.Or(a.env.Operator, c.Account)}) {
		for i := range store.ImagesByAccount.All(c, owner) {
			if i.State != "available" || !org.SeesImage(c, i, c.Account, c.Region) {
				continue
			}
			for _, name := range a.parametersOf(c, i) {
				if strings.HasPrefix(name, prefix) && a.replaces(name, i, newest[name]) {
					newest[name] = i
				}
			}
		}
	}
	return slices.Values(kit.Map(slices.Sorted(maps.Keys(newest)), func(name string) *ssm.Parameter {
		i := newest[name]
		return &ssm.Parameter{
			Name: &name, Type: new(ssm.ParameterTypeString), Value: &i.ID, Version: new(int64(1)), LastModifiedDate: &i.Created,
			ARN: new(parameterARN("", c.Region, name)), DataType: new(dataImage),
		}
	}))
}

// ownRoot is the path of the public parameters that belong to no publisher.
const ownRoot = publicRoot + "mica/images/"

// parametersOf returns the public parameters that can hold an image's ID.
func (a *API) parametersOf(c *action.Call, i *model.Image) (out []string) {
	if family := publisher.Family(i.Name); validFamily.MatchString(family) {
		out = append(publisher.ReleaseParameters(i), ownRoot+family+"/"+i.Arch)
	}
	for _, e := range publisher.Of(c, a.env.Operator, i) {
		out = append(out, e.Parameters...)
	}
	return out
}

// replaces reports whether a parameter holds image i instead of image was, which may be nil. The newer image wins, except that
// the caller's own image never replaces the operator's in a publisher's parameter.
func (a *API) replaces(name string, i, was *model.Image) bool {
	switch {
	case was == nil:
		return true
	case i.Account != was.Account && !strings.HasPrefix(name, ownRoot):
		return i.Account == a.env.Operator
	}
	return cmp.Or(i.Created.Compare(was.Created), cmp.Compare(i.ID, was.ID)) > 0
}

// publicNotFound returns the error for a public parameter without an image. It names the command that provides an image.
func publicNotFound(c *action.Call, reference, name, selector string) error {
	if selector != "" || strings.HasPrefix(name, ownRoot) {
		return notFound(reference)
	}
	code, command := "ParameterNotFound", "`mica image alias IMAGE --parameter "+apierr.Clip(name)+"`"
	for _, e := range publisher.Entries {
		for _, arch := range publisher.Architectures {
			if slices.Contains(e.For(&model.Image{Arch: arch}).Parameters, name) {
				command = e.Command(c.Region, arch)
			}
		}
	}
	if publisher.HidesNotFound(c.Identity.Agent) {
		code = "UnsupportedOperation"
	}
	return apierr.New(code, "Parameter %s not found. To provide an image for it in %s, ask the operator to run %s.",
		apierr.Clip(name), c.Region, command)
}
