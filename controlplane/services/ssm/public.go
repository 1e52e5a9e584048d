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
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// publicRoot is where public parameters are. Nobody writes them: they follow from the images.
const publicRoot = "/aws/service/"

// family takes an image's name apart. Newer images of a family have the beginning of their
// digest after its name.
var family = regexp.MustCompile(`^([a-zA-Z0-9_.\-]+?)(?:-[0-9a-f]{8})?$`)

// published yields the public parameters whose names begin with a prefix, in the order of their
// names. Each has the id of the newest image of a family.
func (a *API) published(c *action.Call, prefix string) iter.Seq[*ssm.Parameter] {
	newest := map[string]*model.Image{}
	for _, owner := range slices.Compact([]string{c.Account, cmp.Or(a.env.Operator, c.Account)}) {
		for i := range store.Images.By(c, "account", owner) {
			m := family.FindStringSubmatch(i.Name)
			if m == nil || i.State != "available" || !i.VisibleTo(c.Account, c.Region) {
				continue
			}
			for _, name := range published(m[1], i.Arch) {
				was := newest[name]
				if strings.HasPrefix(name, prefix) && (was == nil || cmp.Or(i.Created.Compare(was.Created), cmp.Compare(i.ID, was.ID)) > 0) {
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

// published are the names under which a family's newest image is found: Mica's own for all, and
// for Debian and Ubuntu those that their publishers have at AWS.
func published(family, arch string) []string {
	out := []string{publicRoot + "mica/images/" + family + "/" + arch}
	if arch == "x86_64" {
		arch = "amd64"
	}
	if release, ok := strings.CutPrefix(family, "debian-"); ok {
		out = append(out, publicRoot+"debian/release/"+release+"/latest/"+arch)
	}
	if release, ok := strings.CutPrefix(family, "ubuntu-"); ok {
		for _, volume := range []string{"ebs-gp2", "ebs-gp3"} {
			out = append(out, publicRoot+"canonical/ubuntu/server/"+release+"/stable/current/"+arch+"/hvm/"+volume+"/ami-id")
		}
	}
	return out
}
