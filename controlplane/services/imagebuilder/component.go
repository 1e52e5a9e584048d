package imagebuilder

import (
	"fmt"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/services/imagebuilder/component"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// builtInSteps has the phase and the only step of the components that belong to the owner "aws".
var builtInSteps = map[string][2]string{
	"update-linux":           {"build", "{name: Update, action: UpdateOS}"},
	"reboot-linux":           {"build", "{name: Reboot, action: Reboot}"},
	"reboot-test-linux":      {"test", "{name: Reboot, action: Reboot}"},
	"simple-boot-test-linux": {"test", "{name: Boot, action: ExecuteBash, inputs: {commands: [uname -a]}}"},
}

// findBuiltIn accepts any version, because configurations name the versions that AWS has.
func findBuiltIn(c *action.Call, reference string) *model.BuilderResource {
	owner := model.Owned{Account: "aws", Region: c.Region}
	base, _ := split(reference)
	name := strings.TrimPrefix(base, components.prefix(owner))
	step, ok := builtInSteps[name]
	if !ok {
		return nil
	}
	return &model.BuilderResource{ID: base + "/1.0.0/1", Owned: owner, Spec: kit.Pack(value.Map{
		"Name": name, "Version": "1.0.0", "Type": strings.ToUpper(step[0]),
		"Data": fmt.Sprintf("schemaVersion: 1.0\nphases:\n  - name: %s\n    steps:\n      - %s\n", step[0], step[1]),
	})}
}

func builtIn(c *action.Call) (all []*model.BuilderResource) {
	for name := range builtInSteps {
		all = append(all, findBuiltIn(c, arn.Of("imagebuilder", c.Region, "aws", "component/"+name)))
	}
	return all
}

func (s *service) createComponent(c *action.Call, in *api.CreateComponentRequest) (*api.CreateComponentResponse, error) {
	r, err := s.draft(c, components, *in.Name, in.SemanticVersion, in.RequestTags())
	if err != nil {
		return nil, err
	}
	d, err := component.ParseNew(*in.Data)
	if err != nil {
		return nil, invalid("The component's document is not valid: %.500s.", err)
	}

	settings := api.Component{
		Description: in.Description, ChangeDescription: in.ChangeDescription, Platform: in.Platform, SupportedOsVersions: in.SupportedOsVersions,
		Data: in.Data, Type: new("BUILD"), Encrypted: new(true), State: &api.ComponentState{Status: new("ACTIVE")},
	}
	if d.Steps[0].Phase == "test" {
		settings.Type = new("TEST")
	}
	for _, p := range d.Parameters {
		detail := &api.ComponentParameterDetail{Name: &p.Name, Type: new("string"), Description: ptr.NonZero(p.Description)}
		if p.Default != nil {
			detail.DefaultValue = []string{*p.Default}
		}
		settings.Parameters = append(settings.Parameters, detail)
	}
	return &api.CreateComponentResponse{ComponentBuildVersionArn: &r.ID}, save(c, r, settings)
}

// bound is a component with the values that a recipe gives to its parameters.
type bound struct {
	*component.Document
	arn, name string
	values    map[string]string
}

func bind(c *action.Call, reference string, parameters []*api.ComponentParameter) (*bound, error) {
	found, err := load[api.Component](c, components, reference)
	if err != nil {
		return nil, err
	}
	given := map[string]string{}
	for _, p := range parameters {
		given[*p.Name] = strings.Join(p.Value, ",")
	}

	b := &bound{arn: *found.Arn, name: *found.Name}
	if b.Document, err = component.Parse(*found.Data); err == nil {
		b.values, err = b.Bind(given)
	}
	if err != nil {
		return nil, invalid("Cannot use the component %s: %v.", b.name, err)
	}
	return b, nil
}

func listComponentBuilds(c *action.Call, in *api.ListComponentBuildVersionsRequest) (*api.ListComponentBuildVersionsResponse, error) {
	list, next, err := components.list(c, in, under(in.ComponentVersionArn))
	return &api.ListComponentBuildVersionsResponse{ComponentSummaryList: as[api.ComponentSummary](list), NextToken: next}, err
}

func getComponent(c *action.Call, in *api.GetComponentRequest) (*api.GetComponentResponse, error) {
	found, err := load[api.Component](c, components, *in.ComponentBuildVersionArn)
	return &api.GetComponentResponse{Component: found}, err
}

func listComponents(c *action.Call, in *api.ListComponentsRequest) (*api.ListComponentsResponse, error) {
	list, next, err := components.list(c, in, nil)
	return &api.ListComponentsResponse{ComponentVersionList: as[api.ComponentVersion](list), NextToken: next}, err
}

func deleteComponent(c *action.Call, in *api.DeleteComponentRequest) (*api.DeleteComponentResponse, error) {
	return kit.Alike[api.DeleteComponentResponse](in), components.remove(c, *in.ComponentBuildVersionArn)
}
