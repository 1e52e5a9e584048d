package inspector

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/inspector/osv"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/bounded"
)

// match is an advisory that affects a version.
type match struct {
	osv.Advisory
	fixed, severity string
	pro             bool // only Ubuntu Pro has the fixed version
}

// cachedMatches limits the bytes of the matches that a server remembers.
const cachedMatches = 32 << 20

// matchCache keeps the matches of each version of a source package, because most instances have the same versions.
type matchCache struct {
	// mu lets one request at a time unpack advisories, which needs much memory for a kernel.
	mu    sync.Mutex
	known bounded.Memo[[]*match]
}

func newMatchCache() *matchCache {
	return &matchCache{known: bounded.Memo[[]*match]{Bytes: cachedMatches}}
}

func (m *matchCache) of(r store.Reader, feed *model.AdvisoryFeed, source, version string) (found []*match, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()

	key := []string{feed.Release, source, version, strconv.FormatInt(feed.Loaded.UnixNano(), 10)}
	if found, ok := m.known.Find(key...); ok {
		return found, nil
	}

	var all []osv.Advisory
	if set := store.AdvisorySets.Get(r, store.Key(feed.Release, source)); set != nil {
		if all, err = osv.Unpack(set.Packed); err != nil {
			return nil, fmt.Errorf("read the advisories of %s in %s: %w", source, feed.Release, err)
		}
	}
	for _, a := range all {
		if in, affected := a.Affects(version); affected {
			found = append(found, &match{Advisory: a, fixed: in.Fixed, severity: a.Severity(), pro: in.Pro})
		}
	}

	m.known.Keep(found, key...)
	return found, nil
}

// signing matches what the name of a signed kernel's source has in addition to that of the kernel's.
var signing = regexp.MustCompile(`-signed(-amd64|-arm64|-i386)?`)

// kernel returns the package of the running kernel, with the source and version that advisories name, or nil.
func (x *subject) kernel() *model.Package {
	want := "linux-image-" + x.inventory.Kernel
	for _, p := range x.inventory.Packages {
		if strings.Replace(p.Name, "-unsigned", "", 1) != want {
			continue
		}
		p.Source, p.Version, p.SourceVersion = signing.ReplaceAllString(p.Source, ""), cmp.Or(x.inventory.KernelVersion, p.Version), ""
		if osv.IsKernel(p.Source) && osv.Covers(p.Source) {
			return &p
		}
	}
	return nil
}

func sourceVersion(p model.Package) string { return cmp.Or(p.SourceVersion, p.Version) }

// bySource groups the packages by their source, and keeps those of its oldest version. Only the running kernel counts.
func (x *subject) bySource() map[string][]model.Package {
	all := map[string][]model.Package{}
	for _, p := range x.inventory.Packages {
		source := cmp.Or(p.Source, p.Name)
		switch others := all[source]; {
		case osv.IsKernel(source):
		case others == nil || sourceVersion(p) == sourceVersion(others[0]):
			all[source] = append(others, p)
		case osv.Compare(sourceVersion(p), sourceVersion(others[0])) < 0:
			all[source] = []model.Package{p}
		}
	}
	if k := x.kernel(); k != nil {
		all[k.Source] = []model.Package{*k}
	}
	return all
}

// scan returns an instance's findings, in no order. An old inventory or feed still shows what it knows.
func (s *service) scan(c *action.Call, x *subject) (all []*finding, err error) {
	if x.reason == excluded {
		return nil, nil
	}
	if settingOf(c) != nil {
		all = openPorts(c, x)
	}
	if x.reason != successful {
		all = append(all, &finding{on: x, kind: inPackage, severity: "UNTRIAGED", title: "Not scanned - " + x.reason})
	}
	if x.feed == nil {
		return all, nil
	}

	for source, packages := range x.bySource() {
		found, err := s.matches.of(c, x.feed, source, sourceVersion(packages[0]))
		if err != nil {
			return nil, err
		}
		for _, m := range found {
			all = append(all, &finding{
				on: x, kind: inPackage, severity: m.severity, title: m.ID + " - " + source, match: m, packages: packages[:min(len(packages), 100)],
			})
		}
	}
	return all, c.Err()
}
