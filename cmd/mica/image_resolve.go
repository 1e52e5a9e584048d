package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// launchImage is an AMI to launch an instance from.
type launchImage struct {
	ID         string      `xml:"imageId"`
	Name       string      `xml:"name"`
	Arch       string      `xml:"architecture"`
	BootMode   string      `xml:"bootMode"`
	Platform   string      `xml:"platform"`
	RootDevice string      `xml:"rootDeviceName"`
	Disks      []imageDisk `xml:"blockDeviceMapping>item"`
	Tags       tagSet      `xml:"tagSet>item"`
}

// listedImage is the part of DescribeImages' response that the commands use.
type listedImage struct {
	launchImage
	Owner   string `xml:"imageOwnerId"`
	State   string `xml:"imageState"`
	Public  bool   `xml:"isPublic"`
	Created string `xml:"creationDate"` // sorts as text
}

func (c *awsClient) describeImages(ctx context.Context, params ...string) ([]*listedImage, error) {
	var out struct {
		Images []*listedImage `xml:"imagesSet>item"`
	}
	err := c.ec2(ctx, "DescribeImages", &out, params...)
	return out.Images, err
}

// resolveImage returns the image that a user named by its ID, its name or its name in the catalog.
//
// It prefers the caller's images, and then the operator's. Otherwise it gets the image from the catalog. Any account can give
// a public image any name, so the image of another account is used only if the catalog does not have the name.
//
// arch may be empty. Otherwise an image of that architecture is preferred, and the catalog supplies one if the name is its own.
func resolveImage(cmd *cobra.Command, c *awsClient, name, arch string) (*launchImage, error) {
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
	var foreign *listedImage // has the name, but another architecture
	for _, owner := range []string{"self", "operator"} {
		found, err := c.newestImage(ctx, owner, names, catalogName, arch)
		if err != nil || found != nil && (arch == "" || found.Arch == arch) {
			return launchable(found), err
		}
		foreign = cmp.Or(foreign, found)
	}
	if foreign != nil && unlisted != nil { // the launch says that the architectures differ
		return launchable(foreign), nil
	}
	if unread != nil {
		return nil, fmt.Errorf("no image is named %q, and the catalog cannot be read: %w", name, unread)
	}
	if unlisted == nil && isLocalOperator(cmd, c) {
		id, err := getImageHere(cmd, entry, c.region, arch)
		if err != nil {
			return nil, err
		}
		return c.imageByID(ctx, id)
	}
	id, err := c.importFromCatalog(cmd, name, arch)
	if err == nil {
		return c.imageByID(ctx, id)
	}
	if unlisted != nil && isRefusal(err) {
		if found, _ := c.newestImage(ctx, "", names, "", arch); found != nil { // otherwise the refusal is the better explanation
			if !apierr.Is(err, "InvalidParameterValue") { // the server's catalog may have the name
				return nil, fmt.Errorf("only account %s has an image named %q; if you trust that account, use the ID %s (the catalog was not searched: %w)",
					found.Owner, name, found.ID, err)
			}
			fmt.Fprintf(cmd.ErrOrStderr(), "using %s (%s), which account %s shares\n", found.Name, found.ID, found.Owner)
			return launchable(found), nil
		}
	}
	return nil, fmt.Errorf("no image is named %q, and getting it from the catalog failed: %w", name, err)
}

func launchable(i *listedImage) *launchImage {
	if i == nil {
		return nil
	}
	return &i.launchImage
}

func (c *awsClient) imageByID(ctx context.Context, id string) (*launchImage, error) {
	found, err := c.describeImages(ctx, "ImageId.1", id)
	switch {
	case err != nil:
		return nil, err
	case len(found) == 0:
		return nil, fmt.Errorf("the image %s has been deleted", id)
	case found[0].State != "available":
		return nil, fmt.Errorf("the image %s is %s, but only an available image can be launched", id, found[0].State)
	}
	return launchable(found[0]), nil
}

// newestImage returns an owner's newest available image with the first of the names that any image has, or nil. The name of a
// catalog image also matches later releases, which have a digest appended. An empty owner means all accounts. An image
// of another architecture than arch is returned only if there is no other.
func (c *awsClient) newestImage(ctx context.Context, owner string, names []string, catalogName, arch string) (*listedImage, error) {
	params := []string{"Owner.1", owner, "Filter.1.Name", "state", "Filter.1.Value.1", "available", "Filter.2.Name", "name"}
	for n, name := range names {
		params = append(params, fmt.Sprint("Filter.2.Value.", n+1), literalFilter(name)+"*")
	}
	found, err := c.describeImages(ctx, params...)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(found, func(a, b *listedImage) int { return strings.Compare(a.Created, b.Created) })
	suitable := slices.DeleteFunc(slices.Clone(found), func(i *listedImage) bool { return i.Arch != arch })
	return cmp.Or(newestNamed(suitable, names, catalogName), newestNamed(found, names, catalogName)), nil
}

// newestNamed is newestImage among images that are sorted by age.
func newestNamed(found []*listedImage, names []string, catalogName string) *listedImage {
	for _, name := range names {
		var newest *listedImage
		for _, i := range found {
			named := i.Name == name || name == catalogName && publisher.Family(i.Name) == name
			// The first release decides the architecture, because a later image for another one has a digest appended too.
			if named && i.Tags.get("mica:snapshot-of") == "" && (newest == nil || i.Arch == newest.Arch) {
				newest = i
			}
		}
		if newest != nil {
			return newest
		}
	}
	return nil
}
