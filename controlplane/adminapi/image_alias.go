package adminapi

import (
	"cmp"
	"encoding/json"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
)

// PathImageAliases lists published images (GET), saves an alias (POST) and removes aliases (DELETE, with image and key in
// the query).
const PathImageAliases = "/v1/image-aliases"

// NewImageAlias is a request to save an alias. Its Image may be an image ID, and its Owner an owner alias.
type NewImageAlias struct {
	model.ImageAlias
	// ForeignID is an AMI ID of another cloud. Check turns it into a parameter.
	ForeignID string `json:",omitempty"`
	// AllRegions also registers the image in each region that does not have it.
	AllRegions bool
}

// PublishedImage is one way to find an image.
type PublishedImage struct {
	Image, ID, Region, Arch string // only Image is set if an alias has no image
	Alias                   string // the alias's key; empty for a catalog name and for an alias without a key
	Public                  bool
	User                    string
	Entry                   publisher.Entry
}

var (
	validOwner     = regexp.MustCompile(`^[0-9]{12}$`)
	validAliasName = lazy.Regexp(`^[a-zA-Z0-9()\[\] ./'@_-]{3,128}$`)
	validParameter = regexp.MustCompile(`^/aws/service(/[a-zA-Z0-9_.-]+)+$`)
)

func invalidAlias(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}

// Check validates the alias, and replaces As and Owner with their canonical forms.
func (in *NewImageAlias) Check() error {
	in.Owner = publisher.OwnerID(in.Owner)
	entry, known := publisher.Find(in.As)
	sample := publisher.Entry{Names: []string{in.Name}, Parameters: in.Parameters}.For(&model.Image{Arch: "x86_64"})
	switch {
	case in.ForeignID != "" && !ids.Valid(ids.Image, in.ForeignID):
		return invalidAlias("invalid --id %q: expected an AMI ID", apierr.Clip(in.ForeignID))
	case in.ForeignID != "" && in.Key() != "":
		return invalidAlias("--id cannot be combined with --as, --name or --parameter; create a second alias")
	case in.ForeignID != "":
		in.Parameters, in.ForeignID = []string{publisher.ForeignIDParameter(in.ForeignID)}, ""
		return in.Check()
	case in.As != "" && !known:
		return invalidAlias("unknown --as %q: expected one of %s", apierr.Clip(in.As), publisher.Keys())
	case in.As != "" && (in.Owner != "" || in.Name != "" || len(in.Parameters) > 0):
		return invalidAlias("--as cannot be combined with --owner, --name or --parameter; create a second alias")
	case in.Key() == "" && in.Owner == "" && in.User == "" && in.RootDevice == "":
		return invalidAlias("nothing to set for the image %q: specify --as, --owner with --name, --parameter, --id, --user or --root-device",
			apierr.Clip(in.Image))
	case (in.Owner == "") != (in.Name == ""):
		return invalidAlias("specify --owner and --name together")
	case in.Owner != "" && !validOwner.MatchString(in.Owner):
		return invalidAlias("invalid --owner %q: expected a 12-digit account ID, amazon or aws-marketplace", apierr.Clip(in.Owner))
	case in.Name != "" && !validAliasName.MatchString(sample.Names[0]):
		return invalidAlias("invalid --name %q: expected an AMI name of 3 to 128 characters, without wildcards", apierr.Clip(in.Name))
	case in.User != "" && !publisher.ValidUser(in.User):
		return invalidAlias("invalid --user %q: expected a login name", apierr.Clip(in.User))
	case !slices.Contains([]string{"", publisher.SDA1, publisher.XVDA}, in.RootDevice):
		return invalidAlias("invalid --root-device %q: expected %s or %s", apierr.Clip(in.RootDevice), publisher.SDA1, publisher.XVDA)
	}
	for _, p := range sample.Parameters {
		if !validParameter.MatchString(p) {
			return invalidAlias("invalid --parameter %q: expected a path below %s", apierr.Clip(p), publisher.ParameterRoot)
		}
	}
	in.As = entry.Key
	return nil
}

// addImageAlias saves an alias, and returns the images that it covers.
func (a *API) addImageAlias(r *http.Request) (any, error) {
	var in NewImageAlias
	if err := json.NewDecoder(io.LimitReader(r.Body, 1<<16)).Decode(&in); err != nil {
		return nil, invalidAlias("invalid alias request: %v", err)
	}
	if err := in.Check(); err != nil {
		return nil, err
	}
	var out []PublishedImage
	err := a.DB.Update(r.Context(), store.Meta{Action: "CreateImageAlias", Actor: "operator"}, func(tx *store.Tx) error {
		alias := in.ImageAlias
		alias.Image = a.aliasTarget(tx, alias.Image)
		alias.ID = store.Key(alias.Image, alias.Key())
		if err := a.saveAlias(tx, &alias); err != nil {
			return err
		}
		if in.AllRegions {
			if err := a.addToAllRegions(tx, a.coveredImages(tx, &alias)); err != nil {
				return err
			}
		}
		out = a.aliasRows(tx, &alias)
		return nil
	})
	return out, err
}

// saveAlias stores an alias, and gives the images that it covers the resulting root device name.
func (a *API) saveAlias(tx *store.Tx, alias *model.ImageAlias) error {
	images := a.coveredImages(tx, alias)
	if len(images) == 0 {
		return apierr.WithStatus(http.StatusNotFound, "InvalidAMIID.NotFound",
			"the operator's account has no available image %q; `mica image list` shows the images", apierr.Clip(alias.Image))
	}
	if old := store.ImageAliases.Get(tx, alias.ID); old != nil {
		alias.User, alias.RootDevice = cmp.Or(alias.User, old.User), cmp.Or(alias.RootDevice, old.RootDevice)
	}
	// An image has one user and one root device, so new values replace those of its other aliases.
	for _, other := range slices.Collect(store.ImageAliases.List(tx)) {
		if other.Image != alias.Image {
			continue
		}
		next := *other
		if next.User != "" {
			next.User = cmp.Or(alias.User, next.User)
		}
		if next.RootDevice != "" {
			next.RootDevice = cmp.Or(alias.RootDevice, next.RootDevice)
		}
		if err := store.ImageAliases.Put(tx, &next); err != nil {
			return err
		}
	}
	if err := store.ImageAliases.Put(tx, alias); err != nil {
		return err
	}
	for _, i := range images {
		// An image with more volumes may use the other reserved name for one of them.
		if root := publisher.RootDevice(tx, i.Name); root != "" && root != i.RootDevice && len(i.Devices) == 0 {
			next := *i
			next.RootDevice = root
			if err := store.Images.Put(tx, &next); err != nil {
				return err
			}
		}
	}
	return nil
}

// aliasTarget returns the name of the operator's image with an ID. It returns any other value unchanged.
func (a *API) aliasTarget(r store.Reader, image string) string {
	if i := store.Images.Get(r, image); i != nil && i.Account == a.Access.Account {
		return i.Name
	}
	return image
}

// coveredImages returns the operator's available images to which an alias applies.
func (a *API) coveredImages(r store.Reader, alias *model.ImageAlias) (out []*model.Image) {
	for i := range store.ImagesByAccount.All(r, a.Access.Account) {
		if i.State == lifecycle.ImageAvailable && publisher.Covers(alias, i.Name) {
			out = append(out, i)
		}
	}
	return out
}

// addToAllRegions registers the newest image of each architecture in the regions where its name is free. All regions share
// the files of imported images. An image that is stored as snapshots needs CopyImage instead, and is skipped.
func (a *API) addToAllRegions(tx *store.Tx, images []*model.Image) error {
	slices.SortFunc(images, func(x, y *model.Image) int { return y.Created.Compare(x.Created) })
	done := map[string]bool{}
	for _, i := range images {
		if done[i.Arch] || i.Digest == "" || len(i.Devices) > 0 {
			continue
		}
		done[i.Arch] = true
		for _, region := range a.Quotas.Regions {
			sameName := slices.Collect(store.ImagesByName.All(tx, store.Key(i.Account, region, i.Name)))
			if slices.ContainsFunc(sameName, func(other *model.Image) bool { return other.State != lifecycle.ImageDeregistered }) {
				continue
			}
			next := *i
			next.ID, next.SnapshotID, next.Region = ids.New(ids.Image), ids.New(ids.Snapshot), region
			next.OfImage, next.OfRegion = i.ID, i.Region
			if err := store.Images.Put(tx, &next); err != nil {
				return err
			}
		}
	}
	return nil
}

func (a *API) aliasRows(r store.Reader, alias *model.ImageAlias) (out []PublishedImage) {
	for _, i := range a.coveredImages(r, alias) {
		out = append(out, a.publishedImage(r, i, alias.Key(), publisher.OfAlias(alias)))
	}
	if out == nil {
		return []PublishedImage{{Image: alias.Image, Alias: alias.Key(), User: alias.User, Entry: publisher.OfAlias(alias)}}
	}
	return out
}

func (a *API) publishedImage(r store.Reader, i *model.Image, alias string, e publisher.Entry) PublishedImage {
	return PublishedImage{
		Image: i.Name, ID: i.ID, Region: i.Region, Arch: i.Arch, Alias: alias, Public: i.Public,
		User: publisher.User(r, a.Access.Account, i), Entry: e.For(i),
	}
}

// imageAliases lists the images that have an alias or a catalog name.
func (a *API) imageAliases(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []PublishedImage{}
	for alias := range store.ImageAliases.List(v) {
		out = append(out, a.aliasRows(v, alias)...)
	}
	for i := range store.ImagesByAccount.All(v, a.Access.Account) {
		if e, ok := publisher.ByName(i.Name); ok && i.State == lifecycle.ImageAvailable {
			out = append(out, a.publishedImage(v, i, "", e))
		}
	}
	slices.SortStableFunc(out, func(x, y PublishedImage) int {
		return cmp.Or(strings.Compare(x.Image, y.Image), strings.Compare(x.Region, y.Region))
	})
	return out, nil
}

// removeImageAliases removes an image's alias with a key, or all of its aliases.
func (a *API) removeImageAliases(r *http.Request) (any, error) {
	image, key := r.URL.Query().Get("image"), r.URL.Query().Get("key")
	if ids.Valid(ids.Image, key) {
		key = publisher.ForeignIDParameter(key)
	}
	return struct{}{}, a.DB.Update(r.Context(), store.Meta{Action: "DeleteImageAlias", Actor: "operator"}, func(tx *store.Tx) error {
		name, found := a.aliasTarget(tx, image), false
		entry, _ := publisher.Find(key)
		for _, alias := range slices.Collect(store.ImageAliases.List(tx)) {
			if publisher.Covers(alias, name) && (key == "" || alias.Key() == cmp.Or(entry.Key, key)) {
				found = true
				if err := store.ImageAliases.Delete(tx, alias.ID); err != nil {
					return err
				}
			}
		}
		if !found {
			return apierr.WithStatus(http.StatusNotFound, "NotFound",
				"the image %q has no such alias; `mica image alias list` shows the aliases", apierr.Clip(image))
		}
		return nil
	})
}
