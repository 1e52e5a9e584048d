// Package publisher decides which owners, AMI names and public parameters an image answers to besides its own.
//
// Only images of the operator's account are published. An image gets a publisher's entry if it has the name of a catalog
// image, or if the operator has created an alias. Entries are derived on each request, so they also cover images that an
// earlier release imported.
package publisher

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/catalog"
)

// Architectures are the architectures for which publishers have images.
var Architectures = []string{"x86_64", "arm64"}

var digestSuffix = regexp.MustCompile(`-[0-9a-f]{8}$`)

// Family returns an image's name without the digest that `mica image get` appends for later releases.
func Family(name string) string { return digestSuffix.ReplaceAllString(name, "") }

// Covers reports whether an alias applies to an image name.
func Covers(a *model.ImageAlias, name string) bool { return a.Image == name || a.Image == Family(name) }

// Of returns an image's entries with their placeholders filled in. Those from aliases come first.
func Of(r store.Reader, operator string, i *model.Image) (out []Entry) {
	if i.Account != operator {
		return nil
	}
	for a := range store.ImageAliases.List(r) {
		if Covers(a, i.Name) && a.Key() != "" {
			out = append(out, OfAlias(a).For(i))
		}
	}
	if e, ok := ByName(i.Name); ok && !slices.ContainsFunc(out, func(other Entry) bool { return other.Key == e.Key }) {
		out = append(out, e.For(i))
	}
	return out
}

// ByName returns the entry that the operator's images with a name have without an alias.
func ByName(name string) (Entry, bool) {
	e, ok := Find(Family(name))
	return e, ok && !e.StandIn
}

// OfAlias returns the entry that an alias describes.
func OfAlias(a *model.ImageAlias) Entry {
	e, ok := Find(a.As)
	if !ok {
		e = Entry{Owner: a.Owner, Parameters: a.Parameters}
	}
	if a.Name != "" {
		e.Names = []string{a.Name}
	}
	e.RootDevice = cmp.Or(a.RootDevice, e.RootDevice)
	return e
}

// For returns the entry with its placeholders filled in for an image.
func (e Entry) For(i *model.Image) Entry {
	e.Names, e.Parameters = fill(e.Names, i), fill(e.Parameters, i)
	return e
}

func fill(patterns []string, i *model.Image) []string {
	debarch, uname := i.Arch, i.Arch
	switch i.Arch {
	case "x86_64":
		debarch = "amd64"
	case "arm64":
		uname = "aarch64"
	}
	replacer := strings.NewReplacer("{arch}", i.Arch, "{debarch}", debarch, "{uname}", uname, "{date}", i.Created.UTC().Format("20060102"))
	out := make([]string, len(patterns))
	for n, pattern := range patterns {
		out[n] = replacer.Replace(pattern)
	}
	return out
}

// ReleaseParameters returns the publisher's parameters for an image named debian-RELEASE or ubuntu-RELEASE, even if no entry
// has that release.
func ReleaseParameters(i *model.Image) []string {
	switch system, release, _ := strings.Cut(Family(i.Name), "-"); {
	case release == "":
	case system == "debian":
		return fill(debianParameters(release), i)
	case system == "ubuntu":
		return fill(ubuntuParameters(release), i)
	}
	return nil
}

// RootDevice returns the root device name for an image that the operator imports, or "" for the default.
func RootDevice(r store.Reader, name string) string {
	var inherited string
	for a := range store.ImageAliases.List(r) {
		switch {
		case !Covers(a, name):
		case a.RootDevice != "":
			return a.RootDevice
		default:
			inherited = cmp.Or(inherited, OfAlias(a).RootDevice)
		}
	}
	if e, ok := ByName(name); ok {
		return e.RootDevice
	}
	return inherited
}

// Command returns the command with which the operator provides an image for the entry.
func (e Entry) Command(region, arch string) string {
	if _, ok := catalogUsers()[imageName(e.Key)]; ok {
		return "`mica image get " + e.Key + " --region " + region + " --arch " + arch + "`"
	}
	return "`mica image alias IMAGE --as " + e.Key + "` with an " + arch + " image"
}

// HidesNotFound reports whether the client with a User-Agent drops the message of a not-found error, and fails on an empty
// list of images. Such a client can show the operator's command only if it gets an error with another code.
func HidesNotFound(userAgent string) bool {
	return strings.Contains(userAgent, "terraform-provider-aws")
}

// catalogUsers maps the image names of the built-in catalog, and the names of its systems, to their login users.
var catalogUsers = sync.OnceValue(func() map[string]string {
	images, _ := catalog.Load() // a test of package catalog validates the built-in file
	users := map[string]string{}
	for _, i := range slices.Backward(images) {
		system, _, _ := strings.Cut(i.Name, "/")
		users[system], users[imageName(i.Name)] = i.User, i.User
	}
	return users
})

// CatalogUser returns the login user of the catalog's system that an image name begins with, or "".
func CatalogUser(name string) string {
	system, _, _ := strings.Cut(name, "-")
	return cmp.Or(catalogUsers()[Family(name)], catalogUsers()[system])
}

// maxAncestors limits how many source images User follows.
const maxAncestors = 8

// User returns an image's login user, or "" if it is unknown. An image that was copied, or created from an instance that still
// exists, has the user of its source.
func User(r store.Reader, operator string, i *model.Image) string {
	for n := 0; i != nil && n < maxAncestors; n++ {
		if user := ownUser(r, operator, i); user != "" {
			return user
		}
		source := i.OfImage
		if instance := store.Instances.Get(r, i.OfInstance); instance != nil {
			source = instance.ImageID
		}
		i = store.Images.Get(r, source)
	}
	return ""
}

// ValidUser reports whether a login user is safe to pass to ssh, and to show in a shell command.
var ValidUser = regexp.MustCompile(`^[a-zA-Z0-9_][a-zA-Z0-9_.-]{0,31}$`).MatchString

// ownUser prefers the image's tag, and then the image's own system to a system that it stands in for: Debian has no ec2-user.
func ownUser(r store.Reader, operator string, i *model.Image) string {
	if user := i.Tags[model.TagLoginUser]; ValidUser(user) {
		return user
	}
	var inherited string
	for a := range store.ImageAliases.List(r) {
		switch {
		case i.Account != operator || !Covers(a, i.Name):
		case a.User != "":
			return a.User
		default:
			inherited = cmp.Or(inherited, OfAlias(a).User, CatalogUser(imageName(a.As)))
		}
	}
	return cmp.Or(CatalogUser(i.Name), inherited)
}
