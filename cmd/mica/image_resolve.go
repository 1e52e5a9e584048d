package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/client/instancesnapshot"
)

func (c *awsClient) images(ctx context.Context, request *gen.DescribeImagesRequest) ([]*gen.Image, error) {
	out, err := client.Do(ctx, c.Client, request)
	return out.Images, err
}

// resolveImage returns the image that a user named by its ID, its name or its name in the catalog.
//
// It prefers the caller's images, and then the operator's. Otherwise it gets the image from the catalog. Any account can give
// a public image any name, so the image of another account is used only if the catalog does not have the name.
//
// arch may be empty. Otherwise an image of that architecture is preferred, and the catalog supplies one if the name is its own.
func resolveImage(cmd *cobra.Command, c *awsClient, name, arch string) (*gen.Image, error) {
	ctx := cmd.Context()
	if strings.HasPrefix(name, "ami-") {
		return c.imageByID(ctx, name)
	}
	names := []string{name, strings.ReplaceAll(name, "/", "-")}
	list, unread := loadCatalog(cmd, catalogVariable())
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
		found, err := c.newestImage(ctx, owner, names, catalogName, arch)
		if err != nil || found != nil && (arch == "" || *found.Architecture == arch) {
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
	if unlisted == nil && isLocalOperator(cmd, c) {
		id, err := getImageHere(cmd, entry, c.Region, arch)
		if err != nil {
			return nil, err
		}
		return c.imageByID(ctx, id)
	}
	id, err := c.importFromCatalog(cmd, name, arch)
	if err == nil {
		return c.imageByID(ctx, id)
	}
	if unlisted != nil && client.Refused(err) {
		if found, _ := c.newestImage(ctx, "", names, "", arch); found != nil { // otherwise the refusal is the better explanation
			if !apierr.Is(err, "InvalidParameterValue") { // the server's catalog may have the name
				return nil, fmt.Errorf("only account %s has an image named %q; if you trust that account, use the ID %s (the catalog was not searched: %w)",
					*found.OwnerId, name, *found.ImageId, err)
			}
			fmt.Fprintf(cmd.ErrOrStderr(), "using %s (%s), which account %s shares\n",
				*found.Name, *found.ImageId, *found.OwnerId)
			return found, nil
		}
	}
	return nil, fmt.Errorf("no image is named %q, and getting it from the catalog failed: %w", name, err)
}

func (c *awsClient) imageByID(ctx context.Context, id string) (*gen.Image, error) {
	found, err := c.images(ctx, &gen.DescribeImagesRequest{ImageIds: []string{id}})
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

// newestImage returns an owner's newest available image with the first of the names that any image has, or nil. The name of a
// catalog image also matches later releases, which have a digest appended. An empty owner means all accounts. An image
// of another architecture than arch is returned only if there is no other.
func (c *awsClient) newestImage(
	ctx context.Context, owner string, names []string, catalogName, arch string,
) (*gen.Image, error) {
	named := client.Filter("name")
	for _, name := range names {
		named.Values = append(named.Values, client.Literal(name)+"*")
	}
	filters := []*gen.Filter{client.Filter("state", "available"), named}
	found, err := c.images(ctx, &gen.DescribeImagesRequest{Owners: strings.Fields(owner), Filters: filters})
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
			named := ptr.Val(i.Name) == name || name == catalogName && publisher.Family(ptr.Val(i.Name)) == name
			// The first release decides the architecture, because a later image for another one has a digest appended too.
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
