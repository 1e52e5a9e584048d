package ec2

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/guest/requirements"
	"github.com/micacloud/mica/internal/net/download"
	"github.com/micacloud/mica/internal/net/upload"
)

// These tags of an ImportImage request set options for which EC2 has no parameter. They are read only when the task is
// created.
const (
	tagCatalog   = "mica:catalog"
	tagUpload    = "mica:upload"
	tagChecksum  = "mica:checksum"
	tagImageName = "mica:image-name"
	tagPublic    = "mica:public"
)

// importedRootGiB is the default size of the root volume of an image that is imported with options, as for `mica image import`.
const importedRootGiB = 8

// importOptions are the mica: tags of an ImportImage request.
type importOptions struct {
	catalog, upload string // each replaces DiskContainers
	checksum        download.Digest
	name, loginUser string
	public          bool
}

func (o importOptions) namesDisk() bool { return o.catalog != "" || o.upload != "" }

func invalidTag(key, value, reason string) error {
	return apierr.New("InvalidParameterValue", "Value (%s) for tag %s is invalid. %s", apierr.Clip(value), key, reason)
}

// importOptionsOf reads and validates the options of a request whose tags have been checked.
func importOptionsOf(in *gen.ImportImageRequest) (o importOptions, err error) {
	tags := resource.NewTags(in.TagSpecifications, "import-image-task")
	o = importOptions{
		catalog: tags[tagCatalog], upload: tags[tagUpload], name: tags[tagImageName], loginUser: tags[model.TagLoginUser], public: tags[tagPublic] == "true",
	}
	if fields := strings.Fields(tags[tagChecksum]); len(fields) > 0 { // a line of sha256sum has the file's name too
		if o.checksum, err = download.ParseDigest(fields[0][strings.Index(fields[0], ":")+1:]); err != nil {
			return o, invalidTag(tagChecksum, fields[0], "A checksum has 64 (SHA-256) or 128 (SHA-512) hexadecimal digits.")
		}
	}
	oneFile := o.upload != "" || (len(in.DiskContainers) == 1 && ptr.Val(in.DiskContainers[0]).SnapshotId == nil)
	switch public := tags[tagPublic]; {
	case o.catalog != "" && o.upload != "", o.namesDisk() && len(in.DiskContainers) > 0:
		return o, apierr.New("InvalidParameterCombination", "Specify only one of DiskContainers, the tag %s and the tag %s.", tagCatalog, tagUpload)
	case o.checksum != "" && !oneFile:
		return o, apierr.New("InvalidParameterCombination", "The tag %s requires exactly one disk container, with a Url or a UserBucket.", tagChecksum)
	case o.loginUser != "" && !publisher.ValidUser(o.loginUser):
		return o, invalidTag(model.TagLoginUser, o.loginUser, "A login user has up to 32 letters, digits, dots, dashes and underscores.")
	case public != "" && public != "true" && public != "false":
		return o, invalidTag(tagPublic, public, "Expecting true or false.")
	case o.name != "":
		return o, checkImageName(o.name)
	}
	return o, nil
}

// importPlan is what a request's options add to its task.
type importPlan struct {
	// disk is the root disk if the options name it. Otherwise it has only the checksum of the request's disk container.
	disk   model.DiskImport
	device string
	// existing is the response if the catalog image is available already, or is being imported.
	existing *gen.ImportImageResult
}

// planImport applies a request's options to its new task.
func (a *API) planImport(c *action.Call, in *gen.ImportImageRequest, t *model.ImageTask) (plan importPlan, err error) {
	o, err := importOptionsOf(in)
	encrypted := encryptionOf(in.Encrypted, in.KmsKeyId).encrypts(c, nil)
	switch {
	case err != nil || o == importOptions{}:
		return plan, err
	case !c.Knows(schema.ImportOptions):
		return plan, store.ErrUpgrading
	case o.upload != "" && upload.Owner(o.upload) != c.Account: // anyone who can list an account's tasks can see its upload IDs
		return plan, invalidTag(tagUpload, o.upload, "Your account has no such upload. Only the web console sets this tag.")
	case o.public && (c.Account != a.env.Operator || !c.Identity.IsRoot()):
		return plan, apierr.WithStatus(403, "UnauthorizedOperation",
			"Only the root user of the operator account can use the tag %s. Share the image with ModifyImageAttribute instead.", tagPublic)
	case o.public && encrypted:
		return plan, apierr.New("InvalidParameterCombination", "An encrypted image cannot be shared with all accounts. "+
			"Import it without sharing, or turn off encryption, which may be this account's default for EBS.")
	}
	t.Arch = ptr.Or(in.Architecture, a.defaultArch(c))
	t.Result = model.ImportedImage{Name: o.name, LoginUser: o.loginUser, Public: o.public}
	if t.Result.Root, err = shapeOf(defaultVolumeType, importedRootGiB, shapeRequest{}); err != nil {
		return plan, err
	}
	plan.disk = model.DiskImport{Upload: o.upload, Checksum: string(o.checksum)}
	if o.catalog != "" {
		if plan, err = a.planCatalogImport(c, o, t); err != nil {
			return plan, err
		}
		if o.name == "" && !ptr.Val(in.Encrypted) { // an earlier import may lack the encryption
			plan.existing = a.existingImport(c, t.Result.Name, t.Arch)
		}
	}
	plan.device = publisher.XVDA
	if c.Account == a.env.Operator {
		plan.device = cmp.Or(publisher.RootDevice(c, t.Result.Name), plan.device)
	}
	if o.name == "" {
		return plan, nil
	}
	if other := activeImport(c, func(other *model.ImageTask) bool { return other.Result.Name == o.name }); other != nil {
		return plan, apierr.New("InvalidAMIName.Duplicate", "AMI name %s is already in use by import task %s", o.name, other.ID)
	}
	return plan, imageNameIsFree(c, o.name)
}

// planCatalogImport finds a catalog image's file.
func (a *API) planCatalogImport(c *action.Call, o importOptions, t *model.ImageTask) (plan importPlan, err error) {
	var list catalog.Catalog
	if a.deps.Catalog != nil {
		if list, err = a.deps.Catalog(); err != nil {
			return plan, apierr.New("Unsupported", "The server cannot read its image catalog: %v", err)
		}
	}
	entry, err := list.Find(o.catalog)
	var source catalog.Source
	if err == nil {
		source, err = entry.For(t.Arch)
	}
	if err != nil {
		return plan, apierr.New("InvalidParameterValue", "Cannot import the image: %v.", err)
	}
	t.Description = cmp.Or(t.Description, entry.Description())
	t.Result.Name, t.Result.LoginUser = cmp.Or(o.name, entry.ImageName()), cmp.Or(o.loginUser, entry.User)
	needs := requirements.Merge(entry.Requirements)
	t.Result.Requirements = needs.String()
	if t.Result.Root, err = shapeOf(defaultVolumeType, int64(max(importedRootGiB, needs.DiskGiB)), shapeRequest{}); err != nil {
		return plan, err
	}
	plan.disk = model.DiskImport{URL: source.URL, ChecksumList: source.Checksums, Reach: a.imageReach()}
	return plan, nil
}

// existingImport returns the newest image of the caller or the operator with a catalog image's name, or else the caller's
// task that is importing it. It returns nil if there is neither.
func (a *API) existingImport(c *action.Call, name, arch string) *gen.ImportImageResult {
	var newest *model.Image
	for i := range imagesOf(c) {
		trusted := i.Account == c.Account || (i.Account == a.env.Operator && !i.Encrypted)
		if trusted && i.State == imageAvailable && i.Arch == arch && publisher.Family(i.Name) == name && (newest == nil || i.Created.After(newest.Created)) {
			newest = i.Image
		}
	}
	if newest != nil {
		return &gen.ImportImageResult{ImageId: &newest.ID, Architecture: &newest.Arch, Description: &newest.Description, Status: new(model.TaskCompleted)}
	}
	if t := activeImport(c, func(t *model.ImageTask) bool { return t.Result.Name == name && t.Arch == arch }); t != nil {
		return toImportImageResult(c, t)
	}
	return nil
}

// activeImport returns an active task of the caller that matches, or nil.
func activeImport(c *action.Call, matches func(*model.ImageTask) bool) *model.ImageTask {
	for t := range resource.OwnedRows(store.ImageTasksByAccount)(c) {
		if t.State == model.TaskActive && matches(t) {
			return t
		}
	}
	return nil
}

// tryImportImage lets a dry run find a name in use, an exhausted quota or the lack of a host, so that the web console knows before
// an upload.
func (a *API) tryImportImage(c *action.Call, in *gen.ImportImageRequest) error {
	if err := checkImportImage(in); err != nil {
		return err
	}
	plan, err := a.planImport(c, in, &model.ImageTask{})
	if err != nil || plan.disk.Upload == "" {
		return err
	}
	_, err = lifecycle.ChooseImportHost(c, c.Region, &plan.disk)
	return cmp.Or(a.moreImageTasks(c), a.moreSnapshots(c, leastImportGiB), importError(err))
}
