package course

import (
	"fmt"
	"net/http"
	"strings"
	"text/tabwriter"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// unmet tells a student what is still missing, in complete sentences.
type unmet string

func (u unmet) Error() string { return string(u) }

func missing(format string, args ...any) error { return unmet(fmt.Sprintf(format, args...)) }

// student is the caller of one check or host view. Its methods find resources only in the caller's account and region,
// and require the permissions that describing those resources would need.
type student struct {
	*action.Call
	*service
	answer  string
	reports map[string]*hostReport // by instance ID, so that a view asks each host once
}

// may returns an error unless the caller has permissions that apply to all resources, such as ec2:DescribeVpcs.
func (s *student) may(actions ...string) error {
	for _, name := range actions {
		if err := s.mayOn(name, "*"); err != nil {
			return err
		}
	}
	return nil
}

func (s *student) mayOn(name, resource string) error {
	err := s.env.Require(s.Call, wire.Resource{ARN: resource, Action: name})
	if apierr.Is(err, "UnauthorizedOperation") {
		return apierr.WithStatus(http.StatusForbidden, "AccessDeniedException", "You need the permission %s for this step.", name)
	}
	return err
}

// named reports whether a resource is in the caller's region and has a Name tag, ignoring case and surrounding spaces.
func (s *student) named(owner model.Owned, tags model.Tags, name string) bool {
	return owner == s.Owner() && strings.EqualFold(strings.TrimSpace(tags["Name"]), name)
}

// instance returns the newest running instance with a name.
func (s *student) instance(name string) (*model.Instance, error) {
	if err := s.may("ec2:DescribeInstances"); err != nil {
		return nil, err
	}
	var newest *model.Instance
	why := missing("You have no instance named %s in %s.", name, s.Region)
	for i := range store.InstancesByAccount.All(s, s.Account) {
		if !s.named(i.Owned, i.Tags, name) {
			continue
		}
		switch state := lifecycle.State(s, i); {
		case state == model.StateTerminated:
		case state != model.StateRunning:
			why = missing("The instance %s is %s. It must be running.", name, state.Name)
		case newest == nil || i.Created.After(newest.Created):
			newest = i
		}
	}
	if newest == nil {
		return nil, why
	}
	return newest, nil
}

// anyPasses returns nil if one of the rows passes, because students leave failed attempts behind. Otherwise it returns the
// last row's error, or none if there are no rows.
func anyPasses[R any](rows []R, none error, check func(R) error) error {
	err := none
	for _, row := range rows {
		if err = check(row); err == nil {
			break
		}
	}
	return err
}

// columns aligns lines whose cells are separated by tabs.
func columns(lines []string) string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, strings.Join(lines, "\n"))
	_ = w.Flush() // writing to a Builder cannot fail
	return b.String()
}
