package ec2

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client/useragent"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// imageLookup selects the rows of a DescribeImages request. An image has a row for its own owner and name, and a row for each
// name under which it is published.
type imageLookup struct {
	c        *action.Call
	in       *gen.DescribeImagesRequest
	operator string
	match    func(*imageRow) bool // the request's filters
}

// rows yields the matching rows in the order of their keys.
//
// A request usually lists an image once, preferably under its own name. The exception is a request for owners without a
// name or an ID. Its client may match the names itself, as Terraform's name_regex does, so it gets a row for each publisher's entry.
func (l imageLookup) rows(c *action.Call) iter.Seq[*imageRow] {
	byOwner := len(l.in.Owners) > 0 || l.filtersBy("owner-id") || l.filtersBy("owner-alias")
	once := !byOwner || len(l.in.ImageIds) > 0 || l.filtersBy("image-id") || l.filtersBy("name")
	return func(yield func(*imageRow) bool) {
		for own := range imagesOf(c) {
			if !l.lists(own) {
				continue
			}
			// Only Mica's own clients get these tags. Terraform would report them as drift and try to delete them.
			if useragent.IsMica(c.Identity.Agent) {
				own.derived = derivedTags(c, l.operator, own.Image)
			}
			matched := l.selects(own)
			if matched && !yield(own) {
				return
			}
			for n, e := range publisher.Of(c, l.operator, own.Image) {
				if matched && once {
					break
				}
				rows := publishedRows(own, e, n)
				if at := slices.IndexFunc(rows, l.selects); at >= 0 {
					matched = true
					if !yield(rows[at]) {
						return
					}
				}
			}
		}
	}
}

// derivedTags returns the settings of an image for which EC2's API has no member.
func derivedTags(r store.Reader, operator string, i *model.Image) model.Tags {
	tags := model.Tags{
		model.TagLoginUser:    publisher.User(r, operator, i),
		model.TagRequirements: lifecycle.ImageRequirements(i).String(),
	}
	if set := i.HardwareSet(); model.StoredHardware(set) != "" || i.Platform != "" || i.ISO { // these do not have virtio by default
		tags[model.TagHardware] = set
	}
	if i.BootMode == bootUEFI || i.BootMode == bootPreferUEFI {
		tags[model.TagFirmware] = strings.Join(uefiFirmware(i), " ")
	}

	maps.DeleteFunc(tags, func(_, value string) bool { return value == "" })
	return tags
}

// lists applies the parts of the request that are the same for all rows of an image.
func (l imageLookup) lists(i *imageRow) bool {
	deprecated := i.Account != l.c.Account && !i.Deprecated.IsZero() && i.Deprecated.Before(l.c.Now())
	if (i.State == imageDisabled && !ptr.Val(l.in.IncludeDisabled)) || (deprecated && !ptr.Val(l.in.IncludeDeprecated)) {
		return false
	}
	return (len(l.in.ImageIds) == 0 || slices.Contains(l.in.ImageIds, i.ID)) && executableByAny(l.c, i, l.in.ExecutableUsers)
}

// ownerOperator is the owner alias that selects the images of the operator's account, as "amazon" selects those of AWS.
const ownerOperator = "operator"

func (l imageLookup) selects(i *imageRow) bool {
	if i.publisher == "" {
		byAlias := i.Account == l.operator && slices.Contains(l.in.Owners, ownerOperator)
		return (byAlias || ownedByAny(l.c, i.Account, l.in.Owners)) && l.match(i)
	}
	return (len(l.in.Owners) == 0 || l.asksFor(i.publisher)) && l.match(i)
}

// asksFor reports whether the request's owners include a publisher, by ID or by alias.
func (l imageLookup) asksFor(owner string) bool {
	alias := publisher.OwnerAlias(owner)
	return slices.Contains(l.in.Owners, owner) || (alias != "" && slices.Contains(l.in.Owners, alias))
}

func (l imageLookup) filtersBy(name string) bool {
	return slices.ContainsFunc(l.in.Filters, func(f *gen.Filter) bool { return *f.Name == name })
}

// allows reports whether the request's filters with a name accept a value.
func (l imageLookup) allows(name, value string) bool {
	return !slices.ContainsFunc(l.in.Filters, func(f *gen.Filter) bool { return *f.Name == name && !wire.Matches(f.Values, value) })
}

// publishedRows returns an image's row for each name of its nth entry.
func publishedRows(own *imageRow, e publisher.Entry, n int) (out []*imageRow) {
	for _, name := range e.Names {
		image, row := *own.Image, *own
		image.Name, image.RootDevice = name, cmp.Or(e.RootDevice, image.RootDevice)
		row.Image, row.publisher, row.volumeType, row.suffix = &image, e.Owner, e.VolumeType, fmt.Sprintf("/%04d", n)
		out = append(out, &row)
	}
	return out
}

// explainEmpty returns an error with the operator's command if a request without results asks for a known publisher's image.
// Only a client that would fail without a reason gets the error. Other clients get EC2's empty list.
func (l imageLookup) explainEmpty() error {
	if !publisher.HidesNotFound(l.c.Identity.Agent) || len(l.in.ImageIds) > 0 || l.filtersBy("image-id") || l.in.NextToken != nil {
		return nil
	}
	var commands []string
	owner := ""
	for _, e := range publisher.Entries {
		if !l.asksFor(e.Owner) {
			continue
		}
		owner = cmp.Or(owner, e.Owner)
		for _, arch := range publisher.Architectures {
			names := e.For(&model.Image{Arch: arch, Created: l.c.Now()}).Names
			if l.allows("architecture", arch) && slices.ContainsFunc(names, func(name string) bool { return l.allows("name", name) }) {
				commands = append(commands, e.Command(l.c.Region, arch))
				break
			}
		}
	}
	switch {
	case owner == "":
		return nil
	case commands == nil:
		commands = []string{"`mica image alias IMAGE --owner " + owner + " --name NAME`"}
	}
	return apierr.New("UnsupportedOperation", "No image of this publisher in %s matches the filters. To provide one, ask the operator to run %s.",
		l.c.Region, strings.Join(commands[:min(len(commands), maxSuggestions)], ", or "))
}

// maxSuggestions limits the commands in the message of explainEmpty.
const maxSuggestions = 2

// owner returns the account ID that the row shows.
func (i *imageRow) owner() string { return cmp.Or(i.publisher, i.Account) }

// location returns the row's ImageLocation.
func (i *imageRow) location() string {
	return cmp.Or(publisher.OwnerAlias(i.publisher), i.owner()) + "/" + i.Name
}

// volumeTypes returns the values for the volume type filter, which also accepts the type of the publisher's root volume.
func (i *imageRow) volumeTypes() (out []string) {
	for _, m := range imageMapping(i.Image) {
		out = append(out, *m.Ebs.VolumeType)
	}
	if i.volumeType != "" {
		out = append(out, i.volumeType)
	}
	return out
}
