package imagebuilder

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/services/imagebuilder/component"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
)

const maxComponents = 20

func (s *service) createRecipe(c *action.Call, in *api.CreateImageRecipeRequest) (*api.CreateImageRecipeResponse, error) {
	r, err := s.draft(c, recipes, *in.Name, in.SemanticVersion, in.RequestTags())
	if err != nil {
		return nil, err
	}
	recipe := kit.Alike[api.ImageRecipe](in)
	recipe.Type = new("AMI")

	_, missing := s.parentOf(c, recipe)
	all, err := bindAll(c, recipe)
	if err = cmp.Or(missing, err, checkTags(in.AmiTags)); err != nil {
		return nil, err
	}
	for n, b := range all {
		if b.arn == *in.Components[n].ComponentArn { // a reference with wildcards can select another version later
			r.Uses = append(r.Uses, b.arn)
		}
	}
	return &api.CreateImageRecipeResponse{ImageRecipeArn: &r.ID}, save(c, r, recipe)
}

func bindAll(c *action.Call, recipe *api.ImageRecipe) (all []*bound, err error) {
	steps := 0
	for n, x := range recipe.Components {
		b, err := bind(c, *x.ComponentArn, x.Parameters)
		if err != nil {
			return nil, err
		}
		if steps += len(b.Steps); n == maxComponents || steps > component.MaxSteps {
			return nil, invalid("A recipe can have at most %d components, with %d steps in all.", maxComponents, component.MaxSteps)
		}
		if slices.ContainsFunc(all, func(other *bound) bool { return other.arn == b.arn }) {
			return nil, invalid("The recipe has the component %s twice.", b.name)
		}
		all = append(all, b)
	}
	return all, nil
}

// parentOf returns the ID of the AMI that a recipe would build on now.
func (s *service) parentOf(c *action.Call, recipe *api.ImageRecipe) (id string, err error) {
	id = *recipe.ParentImage
	if strings.HasPrefix(id, "ssm:") || strings.HasPrefix(id, "arn:aws:ssm:") {
		if id, err = s.env.Parameter(c, strings.TrimPrefix(id, "ssm:")); err != nil {
			return "", err
		}
	} else if b := store.ImageBuilds.Get(c, resolve(c, id)); b != nil && b.Owned == c.Owner() && b.Status == available {
		if err := s.env.UseInput(c, store.BuilderResources.Get(c, b.ID).Edit); err != nil {
			return "", err
		}
		id = b.AMIs[c.Region]
	}

	if i := store.Images.Get(c, id); i == nil || !org.SeesImage(c, i, c.Account, c.Region) || i.State != "available" || i.Platform == model.PlatformWindows {
		return "", invalid("The parent image '%.300s' is not an available Linux image. "+
			"Use the ID of an AMI, ssm: and the name of a parameter, or the ARN of an image that this account has built.", *recipe.ParentImage)
	}
	return id, nil
}

func getRecipe(c *action.Call, in *api.GetImageRecipeRequest) (*api.GetImageRecipeResponse, error) {
	found, err := load[api.ImageRecipe](c, recipes, *in.ImageRecipeArn)
	return &api.GetImageRecipeResponse{ImageRecipe: found}, err
}

func listRecipes(c *action.Call, in *api.ListImageRecipesRequest) (*api.ListImageRecipesResponse, error) {
	list, next, err := recipes.list(c, in, nil)
	return &api.ListImageRecipesResponse{ImageRecipeSummaryList: as[api.ImageRecipeSummary](list), NextToken: next}, err
}

func deleteRecipe(c *action.Call, in *api.DeleteImageRecipeRequest) (*api.DeleteImageRecipeResponse, error) {
	return kit.Alike[api.DeleteImageRecipeResponse](in), recipes.remove(c, *in.ImageRecipeArn)
}
