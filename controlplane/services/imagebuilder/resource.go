package imagebuilder

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// kind is a kind of resource, by its name in ARNs.
type kind string

const (
	components      kind = "component"    // NAME/VERSION/BUILD
	images          kind = "image"        // NAME/VERSION/BUILD
	recipes         kind = "image-recipe" // NAME/VERSION
	infrastructures kind = "infrastructure-configuration"
	distributions   kind = "distribution-configuration"
	pipelines       kind = "image-pipeline"
)

// maxSpec limits the JSON of a request that is stored.
const maxSpec = 128 << 10

var (
	validName    = lazy.Regexp(`^[\w-][\w -]{1,126}[\w-]$`)
	validVersion = regexp.MustCompile(`^\d{1,10}\.\d{1,10}\.\d{1,10}$`)
	errSealed    = errors.New("this server lacks the key that seals Image Builder's resources")
)

func (k kind) prefix(o model.Owned) string { return o.ARNOf("imagebuilder", string(k)+"/") }

func (k kind) of(reference string) bool { return strings.Contains(reference, ":"+string(k)+"/") }

// split returns an ARN up to the end of its name, and the fields of its version and build number.
func split(reference string) (base string, fields []string) {
	parts := strings.SplitN(reference, "/", 3)
	if len(parts) < 3 {
		return reference, nil
	}
	return parts[0] + "/" + parts[1], strings.SplitN(strings.ReplaceAll(parts[2], "/", "."), ".", 5)
}

// versionKey sorts ARNs by their names, and then from the newest version to the oldest.
func versionKey(id string) string {
	key, fields := split(id)
	for _, f := range fields {
		n, _ := strconv.ParseInt(f, 10, 64)
		key += fmt.Sprintf(" %011d", 1e10-n)
	}
	return key
}

// selects reports whether a reference covers an ARN. The reference may have x in its version, and may lack the build number.
func selects(reference, id string) bool {
	base, want := split(reference)
	other, have := split(id)
	return base == other && len(want) >= 3 && len(want) <= len(have) &&
		slices.EqualFunc(want, have[:len(want)], func(w, h string) bool { return w == h || w == "x" })
}

// resolve returns the ARN of the newest resource that a reference selects, or else the reference. Unless it has a build number,
// a reference selects only images that have passed their tests.
func resolve(c *action.Call, reference string) string {
	return cmp.Or(newest(c, reference, func(id string) bool {
		return !images.of(id) || ptr.Val(store.ImageBuilds.Get(c, id)).Status == available
	}), reference)
}

func newest(c *action.Call, reference string, accept func(id string) bool) (found string) {
	base, fields := split(reference)
	if fields == nil || !strings.HasPrefix(base, c.ARN("imagebuilder", "")) {
		return ""
	}
	for r := range store.BuilderResources.Prefix(c, base+"/") {
		if selects(reference, r.ID) && accept(r.ID) && (found == "" || versionKey(r.ID) < versionKey(found)) {
			found = r.ID
		}
	}
	return found
}

// newARN returns the ARN that a new resource would get.
func (k kind) newARN(c *action.Call, name, version string) string {
	id := k.prefix(c.Owner()) + strings.NewReplacer(" ", "-", "_", "-").Replace(strings.ToLower(name))
	if version != "" {
		id += "/" + version
	}
	if k == components || k == images {
		last, _ := strconv.Atoi(path.Base(newest(c, id, func(string) bool { return true })))
		id += "/" + strconv.Itoa(last+1)
	}
	return id
}

// findExact returns a copy of the caller's resource with an ARN.
func findExact(c *action.Call, id string) (*model.BuilderResource, error) {
	switch r := store.BuilderResources.Get(c, id); {
	case r == nil || r.Owned != c.Owner():
		return nil, notFound(id)
	case store.Closed(r.Spec):
		return nil, errSealed
	default:
		return new(*r), nil
	}
}

func (k kind) find(c *action.Call, reference string) (*model.BuilderResource, error) {
	if !k.of(reference) {
		return nil, invalid("'%.300s' is not an ARN that begins with %s.", reference, k.prefix(c.Owner()))
	}
	if r := findBuiltIn(c, reference); r != nil {
		return r, nil
	}
	return findExact(c, resolve(c, reference))
}

// load returns a resource as one of the API's types.
func load[T any](c *action.Call, k kind, reference string) (*T, error) {
	r, err := k.find(c, reference)
	if err != nil {
		return nil, err
	}
	return kit.Alike[T](show(c, r)), nil
}

// show returns the members of all the API's types for a resource.
func show(c store.Reader, r *model.BuilderResource) value.Map {
	m := kit.Unpack[value.Map](r.Spec).With(value.Map{"Arn": r.ID, "Owner": r.Account, "Tags": r.Tags.Clone(), "Platform": "Linux"})
	if b := store.ImageBuilds.Get(c, r.ID); b != nil {
		return m.With(progressOf(c, b))
	} else if pipelines.of(r.ID) {
		return m.With(historyOf(c, r))
	}
	return m
}

func date(t time.Time) *string {
	if t.IsZero() {
		return nil
	}
	return new(t.UTC().Format("2006-01-02T15:04:05.000Z"))
}

// draft returns a new row, after checking its name, its tags and the quota.
func (s *service) draft(c *action.Call, k kind, name string, version *string, tags []wire.Tag) (r *model.BuilderResource, err error) {
	r = &model.BuilderResource{ID: k.newARN(c, name, ptr.Val(version)), Owned: c.Owner()}
	switch {
	case !c.Knows(schema.ImageBuilder):
		return nil, store.ErrUpgrading
	case !validName.MatchString(name):
		return nil, invalid("The name '%s' must have 3 to 128 letters, digits, spaces and _-", apierr.Clip(name))
	case version != nil && !validVersion.MatchString(*version):
		return nil, apierr.New("InvalidVersionNumberException", "The version '%s' must be three numbers, such as 1.0.0.", apierr.Clip(*version))
	case store.BuilderResources.Get(c, r.ID) != nil:
		return nil, apierr.New("ResourceAlreadyExistsException", "%s already exists.", r.ID)
	}

	if k == images {
		version = new(*version + "/" + path.Base(r.ID))
	}
	r.Spec = kit.Pack(value.Map{"Name": name, "Version": version, "DateCreated": date(c.Now())})
	if r.Edit, err = kit.EditBy(c, r.ID); err != nil {
		return nil, err
	}
	r.Tags, err = taggable.Rule.Add(nil, tags)
	return r, cmp.Or(err, kit.CheckQuota(c, s.limits, &quotaResources, store.BuilderResourcesByOwner.Count(c, store.Key(c.Account, c.Region))))
}

// save stores a row with new settings. Its name, version and creation date stay.
func save(c *action.Call, r *model.BuilderResource, settings any) error {
	m := kit.Alike[value.Map](settings).With(kit.Unpack[value.Map](r.Spec).Pick("Name", "Version", "DateCreated"))
	delete(m, "Tags")
	if store.BuilderResources.Get(c, r.ID) != nil {
		m["DateUpdated"] = date(c.Now())
	}

	if r.Spec = value.JSON(m); len(r.Spec) > maxSpec && !images.of(r.ID) {
		return invalid("The request is larger than %d KiB.", maxSpec>>10)
	}
	return store.BuilderResources.Put(c.Tx, r)
}

func (k kind) remove(c *action.Call, id string) error {
	if _, err := findExact(c, id); err != nil || !k.of(id) {
		return cmp.Or(err, notFound(id))
	}
	if user := store.BuilderResourcesByUse.First(c, id); user != nil {
		return apierr.New("ResourceDependencyException", "%s cannot be deleted, because %s uses it.", id, user.ID)
	}
	return store.BuilderResources.Delete(c.Tx, id)
}

var pager = kit.Pager{Max: 25, Invalid: "InvalidParameterValueException", BadToken: "InvalidPaginationTokenException"}

// filterMembers has the member that each filter looks at.
var filterMembers = map[string]string{
	"name": "Name", "description": "Description", "version": "Version", "platform": "Platform", "type": "Type", "status": "Status",
	"osVersion": "OsVersion", "parentImage": "ParentImage", "imageRecipeArn": "ImageRecipeArn",
	"infrastructureConfigurationArn": "InfrastructureConfigurationArn", "distributionConfigurationArn": "DistributionConfigurationArn",
}

// list answers a List request. keep selects ARNs, and may be nil. ListComponents and ListImages show each version once.
func (k kind) list(c *action.Call, request wire.Input, keep func(id string) bool) ([]value.Map, *string, error) {
	in, rows := kit.Alike[api.ListImagesRequest](request), slices.Collect(store.BuilderResources.Prefix(c, k.prefix(c.Owner())))
	if owner := ptr.Or(in.Owner, "Self"); owner == "Amazon" && k == components {
		rows = builtIn(c)
	} else if owner != "Self" {
		rows = nil
	}
	for _, f := range in.Filters {
		if filterMembers[ptr.Val(f.Name)] == "" {
			return nil, nil, invalid("The filter '%s' is not supported.", apierr.Clip(ptr.Val(f.Name)))
		}
	}

	listedAs := func(r *model.BuilderResource) string { return r.ID }
	if keep == nil && (k == components || k == images) {
		listedAs = func(r *model.BuilderResource) string {
			base, _ := split(r.ID)
			if ptr.Val(in.ByName) {
				return base + "/x.x.x"
			}
			return path.Dir(r.ID)
		}
	}
	shown := func(r *model.BuilderResource) value.Map {
		m := show(c, r)
		if id := listedAs(r); id != r.ID {
			m["Arn"], m["Version"] = id, path.Base(id)
		}
		return m
	}

	l := kit.Sorted(string(k), rows, func(r *model.BuilderResource) string { return versionKey(r.ID) })
	l.Rows = slices.Values(slices.CompactFunc(slices.Collect(l.Rows), func(a, b *model.BuilderResource) bool { return listedAs(a) == listedAs(b) }))
	l.Match = func(r *model.BuilderResource) bool {
		return (keep == nil || keep(r.ID)) && !slices.ContainsFunc(in.Filters, func(f *api.Filter) bool {
			return !slices.Contains(f.Values, shown(r).Text(filterMembers[*f.Name]))
		})
	}
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, l)
	return kit.Map(rows, shown), next, err
}

// under selects the ARNs that a reference covers, or all for nil.
func under(reference *string) func(string) bool {
	return func(id string) bool { return reference == nil || selects(*reference, id) }
}

func as[T any](list []value.Map) []*T { return *kit.Alike[[]*T](list) }
