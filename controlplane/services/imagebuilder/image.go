package imagebuilder

import (
	"cmp"
	"maps"
	"path"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// imageARN returns the ARN of the next image of a recipe.
func imageARN(c *action.Call, recipe string) string {
	return images.newARN(c, path.Base(path.Dir(recipe)), path.Base(recipe))
}

func (s *service) createImage(c *action.Call, in *api.CreateImageRequest) (*api.CreateImageResponse, error) {
	p := settingsOf(in)
	b, err := s.gather(c, p, &model.BuilderResource{})
	if err == nil {
		b.ActsFor, err = s.delegate(c, p, b.ID)
	}
	if err != nil {
		return nil, err
	}
	return &api.CreateImageResponse{ImageBuildVersionArn: &b.ID}, b.begin(in.RequestTags())
}

func findBuild(c *action.Call, reference string) (*model.ImageBuild, error) {
	r, err := images.find(c, reference)
	if err != nil {
		return nil, err
	}
	return store.ImageBuilds.Get(c, r.ID), nil
}

func (s *service) cancelImage(c *action.Call, in *api.CancelImageCreationRequest) (*api.CancelImageCreationResponse, error) {
	row, err := findBuild(c, *in.ImageBuildVersionArn)
	if err != nil || !row.Ended.IsZero() {
		return nil, cmp.Or[error](err, apierr.New("InvalidRequestException", "The build has already ended."))
	}
	b, err := s.resume(c.Context, c.Tx, row)
	if err != nil {
		return nil, err
	}
	return &api.CancelImageCreationResponse{ImageBuildVersionArn: &b.ID}, b.end(cancelled, c.Identity.ARN()+" has canceled the build.")
}

func deleteImage(c *action.Call, in *api.DeleteImageRequest) (*api.DeleteImageResponse, error) {
	id := *in.ImageBuildVersionArn
	if err := images.remove(c, id); err != nil {
		return nil, err
	}
	if store.ImageBuilds.Get(c, id).Ended.IsZero() {
		return nil, apierr.New("InvalidRequestException", "The image is being built. Cancel the build first.")
	}
	return &api.DeleteImageResponse{ImageBuildVersionArn: &id}, store.ImageBuilds.Delete(c.Tx, id)
}

func progressOf(r store.Reader, b *model.ImageBuild) value.Map {
	amis := kit.Map(slices.Sorted(maps.Keys(b.AMIs)), func(region string) *api.Ami {
		i := ptr.Val(store.Images.Get(r, b.AMIs[region]))
		out := &api.Ami{Region: &region, Image: new(b.AMIs[region]), Name: ptr.NonZero(i.Name), Description: ptr.NonZero(i.Description), AccountId: &b.Account}
		if b.Status == available && i.State != "available" {
			out.State = &api.ImageState{Status: new("DELETED"), Reason: new("The AMI was deregistered or disabled.")}
		}
		return out
	})
	return value.Map{
		"State": api.ImageState{Status: &b.Status, Reason: ptr.NonZero(b.Reason)}, "OsVersion": b.OS, "OutputResources": api.OutputResources{Amis: amis},
	}
}

func listImageBuilds(c *action.Call, in *api.ListImageBuildVersionsRequest) (*api.ListImageBuildVersionsResponse, error) {
	list, next, err := images.list(c, in, under(in.ImageVersionArn))
	return &api.ListImageBuildVersionsResponse{ImageSummaryList: as[api.ImageSummary](list), NextToken: next}, err
}

func getImage(c *action.Call, in *api.GetImageRequest) (*api.GetImageResponse, error) {
	found, err := load[api.Image](c, images, *in.ImageBuildVersionArn)
	return &api.GetImageResponse{Image: found}, err
}

func listImages(c *action.Call, in *api.ListImagesRequest) (*api.ListImagesResponse, error) {
	list, next, err := images.list(c, in, nil)
	return &api.ListImagesResponse{ImageVersionList: as[api.ImageVersion](list), NextToken: next}, err
}
