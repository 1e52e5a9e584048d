package ami

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/catalog"
)

// Query is what a user has said about the image to launch. Only the name is required.
type Query struct {
	Name, Arch, InstanceType string
	GetHere                  Getter
}

// A Getter imports a catalog's image through the server on this machine, and returns the image's ID.
type Getter func(cmd *cobra.Command, entry catalog.Image, region, arch string) (string, error)

// resolveImage returns the image that a user named by its ID, its name or its name in the catalog.
//
// It prefers the caller's images, and then the operator's. Otherwise it gets the image from the catalog. Any account
// can give a public image any name, so the image of another account is used only if the catalog does not have the name.
//
// q.Arch may be empty. Otherwise an image of that architecture is preferred, and the catalog supplies it if the catalog
// has the name.
func resolveImage(cmd *cobra.Command, c *cli.API, q Query) (*gen.Image, error) {
	ctx, name, arch := cmd.Context(), q.Name, q.Arch
	if strings.HasPrefix(name, "ami-") {
		return imageByID(ctx, c, name)
	}

	names := []string{name, dashed(name)}
	list, unread := LoadCatalog(cmd, CatalogVariable())
	for _, entry := range list {
		if entry.ImageName() == name { // debian-12 is the catalog's debian/12
			name = entry.Name
		}
	}
	entry, unlisted := list.Find(name)
	catalogName := ""
	if unlisted == nil {
		catalogName = entry.ImageName()
		names = append(names, catalogName)
	}

	var foreign *gen.Image // has the name, but another architecture
	for _, owner := range []string{"self", "operator"} {
		found, err := newestImage(ctx, c, owner, names, catalogName, arch)
		if err != nil || (found != nil && (arch == "" || *found.Architecture == arch)) {
			return found, err
		}
		foreign = cmp.Or(foreign, found)
	}
	if foreign != nil && unlisted != nil { // the launch says that the architectures differ
		return foreign, nil
	}

	if unread != nil {
		return nil, fmt.Errorf("no image is named %q, and the catalog cannot be read: %w", name, unread)
	}
	if unlisted == nil && q.GetHere != nil && c.IsLocalOperator(cmd) {
		id, err := q.GetHere(cmd, entry, c.Region, arch)
		if err != nil {
			return nil, err
		}
		return imageByID(ctx, c, id)
	}
	id, err := ImportFromCatalog(cmd, c, name, arch)
	if err == nil {
		return imageByID(ctx, c, id)
	}
	if unlisted != nil && client.Refused(err) {
		// Otherwise the refusal is the better explanation.
		if found, _ := newestImage(ctx, c, "", names, "", arch); found != nil {
			if !apierr.Is(err, "InvalidParameterValue") { // the server's catalog may have the name
				return nil, fmt.Errorf("only account %s has an image named %q; if you trust that account, "+
					"use the ID %s (the catalog was not searched: %w)",
					*found.OwnerId, name, *found.ImageId, err)
			}
			cmd.PrintErrf("using %s (%s), which account %s shares\n",
				*found.Name, *found.ImageId, *found.OwnerId)
			return found, nil
		}
	}
	return nil, fmt.Errorf("no image is named %q, and getting it from the catalog failed: %w", name, err)
}

func imageByID(ctx context.Context, c *cli.API, id string) (*gen.Image, error) {
	found, err := c.Images(ctx, &gen.DescribeImagesRequest{ImageIds: []string{id}})
	switch {
	case err != nil:
		return nil, err
	case len(found) == 0:
		return nil, fmt.Errorf("the image %s has been deleted", id)
	case *found[0].State != "available":
		return nil, fmt.Errorf("the image %s is %s, but only an available image can be launched", id, *found[0].State)
	}
	return found[0], nil
}

// newestImage returns an owner's newest available image with the first of the names that any image has, or nil. The
// name of a catalog image also matches later releases, which have a digest appended. An empty owner means all accounts.
// An image of another architecture than arch is returned only if there is no other.
func newestImage(
	ctx context.Context, c *cli.API, owner string, names []string, catalogName, arch string,
) (*gen.Image, error) {
	named := client.Filter("name")
	for _, name := range names {
		named.Values = append(named.Values, client.Literal(name)+"*")
	}
	filters := []*gen.Filter{client.Filter("state", "available"), named}
	found, err := c.Images(ctx, &gen.DescribeImagesRequest{Owners: strings.Fields(owner), Filters: filters})
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(found, func(a, b *gen.Image) int { return strings.Compare(*a.CreationDate, *b.CreationDate) })
	suitable := slices.DeleteFunc(slices.Clone(found), func(i *gen.Image) bool { return *i.Architecture != arch })
	return cmp.Or(newestNamed(suitable, names, catalogName), newestNamed(found, names, catalogName)), nil
}

// newestNamed is newestImage among images that are sorted by age.
func newestNamed(found []*gen.Image, names []string, catalogName string) *gen.Image {
	for _, name := range names {
		var newest *gen.Image
		for _, i := range found {
			named := ptr.Val(i.Name) == name || (name == catalogName && publisher.Family(ptr.Val(i.Name)) == name)
			// The first release decides the architecture, because a later image for another one has a digest appended
			// too.
			if named && client.Tag(i.Tags, instancesnapshot.TagSnapshotOf) == "" &&
				(newest == nil || *i.Architecture == *newest.Architecture) {
				newest = i
			}
		}
		if newest != nil {
			return newest
		}
	}
	return nil
}

// Choose resolves a launch's image for the architecture of --arch, else of --type, else of the hosts.
func Choose(cmd *cobra.Command, api *cli.API, q Query) (*gen.Image, error) {
	wanted := q.Arch
	if q.Arch == "" && q.InstanceType != "" {
		q.Arch = archOfType(cmd.Context(), api, q.InstanceType)
	} else if q.Arch == "" {
		q.Arch = OnlyArch(cmd.Context(), api)
	}

	image, err := resolveImage(cmd, api, q)
	if err == nil && wanted != "" && *image.Architecture != wanted {
		return nil, fmt.Errorf("the image %s (%s) is for %s, not for %s; choose another image, or omit --arch",
			cli.Printable(*image.Name), *image.ImageId, *image.Architecture, wanted)
	}
	return image, err
}

// Find returns the image with an ID, or else the caller's or the operator's available image with a name.
func Find(ctx context.Context, c *cli.API, name string) (*gen.Image, error) {
	if strings.HasPrefix(name, "ami-") {
		return imageByID(ctx, c, name)
	}
	for _, owner := range []string{"self", "operator"} {
		if found, err := newestImage(ctx, c, owner, []string{name, dashed(name)}, "", ""); found != nil || err != nil {
			return found, err
		}
	}
	return nil, fmt.Errorf("no image has the ID or name %q; run `mica image list` for a list", name)
}

// FindISO returns the ISO with an ID, or the caller's or the operator's ISO with a name.
func FindISO(ctx context.Context, c *cli.API, name string) (iso *gen.Image, err error) {
	if strings.HasPrefix(name, "ami-") {
		iso, err = imageByID(ctx, c, name)
	}
	for _, owner := range []string{"self", "operator"} {
		if iso == nil && err == nil {
			iso, err = newestImage(ctx, c, owner, []string{name, NameOfFile(name)}, "", "")
		}
	}
	switch {
	case err != nil:
		return nil, err
	case iso == nil:
		return nil, fmt.Errorf("no image is named %q; "+
			"import the ISO file first with `mica image import` or `mica image upload`", name)
	case ISOSnapshot(iso) == "":
		return nil, fmt.Errorf("the image %s is a disk, not an ISO", *iso.ImageId)
	}
	return iso, nil
}

// ImportFromCatalog imports an image from the server's catalog, shows the progress, and returns the image's ID. The
// server reuses an import that is running or has completed. With an empty arch, the server chooses the architecture.
func ImportFromCatalog(cmd *cobra.Command, c *cli.API, name, arch string) (string, error) {
	ctx := cmd.Context()
	begun, err := client.Do(ctx, c.Client, &gen.ImportImageRequest{
		Architecture:      ptr.NonZero(arch),
		TagSpecifications: client.TagSpecs("import-image-task", map[string]string{"mica:catalog": name}),
	})
	if apierr.Is(err, "MissingParameter") {
		return "", fmt.Errorf("the server's version cannot import from its catalog; "+
			"run `mica image get %s` on a server", name)
	}
	if err != nil || ptr.Val(begun.Status) == "completed" {
		return ptr.Val(begun.ImageId), err
	}

	id, show := *begun.ImportTaskId, cli.Changes(cmd.ErrOrStderr())
	cmd.PrintErrf("importing %s as task %s, which continues if you interrupt this command\n", name, id)
	defer cli.BeginActivity("Waiting for the cloud to import " + name)()
	var task *gen.ImportImageTask
	err = backoff.Quick.Poll(ctx, func() (bool, error) {
		out, err := client.Do(ctx, c.Client, &gen.DescribeImportImageTasksRequest{ImportTaskIds: []string{id}})
		if len(out.ImportImageTasks) == 0 {
			return false, cmp.Or(err, fmt.Errorf("task %s does not exist", id))
		}

		task = out.ImportImageTasks[0]
		if *task.Status == "active" {
			show(fmt.Sprintf("%s: %s, %s%%", name, ptr.Val(task.StatusMessage), ptr.Val(task.Progress)))
		}
		return *task.Status != "active", nil
	})

	switch {
	case err != nil:
		return "", err
	case *task.Status == "completed":
		return ptr.Val(task.ImageId), nil
	case ptr.Val(task.StatusMessage) == "":
		return "", fmt.Errorf("task %s was cancelled", id)
	}
	return "", fmt.Errorf("task %s: %s", id, strings.TrimPrefix(*task.StatusMessage, "ClientError: "))
}
