package publisher

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ForeignIDParameter returns the public parameter by which an alias says that an AMI ID of another cloud means its image.
func ForeignIDParameter(id string) string { return ParameterRoot + "mica/ids/" + id }

// ByForeignID returns the newest image that stands for an AMI ID of another cloud, or nil. An ID does not tell its architecture,
// so x86_64 is preferred.
func ByForeignID(r store.Reader, operator string, user model.Owned, id string) *model.Image {
	if id == "" || store.Images.Get(r, id) != nil {
		return nil
	}

	var images []*model.Image
	for a := range store.ImageAliases.List(r) {
		if !slices.Contains(a.Parameters, ForeignIDParameter(id)) {
			continue
		}
		for i := range store.ImagesByAccount.All(r, operator) {
			if Covers(a, i.Name) && i.State == "available" && org.SeesImage(r, i, user.Account, user.Region) {
				images = append(images, i)
			}
		}
	}
	if images == nil {
		return nil
	}
	return slices.MaxFunc(images, func(a, b *model.Image) int {
		return cmp.Or(cmp.Compare(a.Arch, b.Arch), a.Created.Compare(b.Created), cmp.Compare(a.ID, b.ID))
	})
}
