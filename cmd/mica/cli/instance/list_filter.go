package instance

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
)

var instanceStates = []string{"pending", "running", "stopping", "stopped", "shutting-down", "terminated"}

// listFilter has the filters of `mica ls`. They are applied here, so that they mean the same for one account and for all.
type listFilter struct {
	name, instanceType, host string
	states, tags             []string
	terminated               bool
}

func (f *listFilter) addTo(c *cobra.Command) {
	c.Flags().BoolVarP(&f.terminated, "all", "a", false, "include recently terminated instances")
	c.Flags().StringVar(&f.name, "name", "", "list only names that match this `pattern`, such as 'web-*'")
	c.Flags().StringSliceVar(&f.states, "state", nil, "list only these `states`, such as running")
	c.Flags().StringArrayVar(&f.tags, "tag", nil, "list only instances with this `tag`, as KEY or KEY=PATTERN; can be repeated")
	c.Flags().StringVar(&f.instanceType, "type", "", "list only this instance `type`, which can be a pattern")
	c.Flags().StringVar(&f.host, "host", "", "list only the guests of this `host`; for the operator")
	cli.CompleteFlag(c, "state", cli.Choices(instanceStates...))
}

// check refuses an empty filter, because `mica rm $(mica ls -q --name "$unset")` must not get every instance.
func (f *listFilter) check(cmd *cobra.Command) error {
	for flag, empty := range map[string]bool{
		"name": f.name == "", "type": f.instanceType == "", "host": f.host == "", "state": len(f.states) == 0, "tag": len(f.tags) == 0,
	} {
		if empty && cmd.Flags().Changed(flag) {
			return fmt.Errorf("--%s is empty", flag)
		}
	}

	for _, state := range f.states {
		if !slices.Contains(instanceStates, state) {
			return fmt.Errorf("--state: %q is not one of %s", state, strings.Join(instanceStates, ", "))
		}
	}
	return nil
}

// narrows reports whether the user has chosen any filter.
func (f *listFilter) narrows() bool {
	return f.name+f.instanceType+f.host != "" || len(f.states)+len(f.tags) > 0
}

// apply removes the rows that do not match. host must be a host's name.
func (f *listFilter) apply(rows []listedInstance) []listedInstance {
	keep := func(wanted func(listedInstance) bool) {
		rows = slices.DeleteFunc(rows, func(i listedInstance) bool { return !wanted(i) })
	}

	if len(f.states) > 0 {
		keep(func(i listedInstance) bool { return slices.Contains(f.states, i.State) })
	} else if !f.terminated {
		keep(func(i listedInstance) bool { return i.State != "terminated" })
	}
	if f.host != "" {
		keep(func(i listedInstance) bool { return i.Host == f.host })
	}
	if f.name != "" {
		matches := glob(f.name)
		keep(func(i listedInstance) bool { return matches(i.Name) })
	}
	if f.instanceType != "" {
		matches := glob(f.instanceType)
		keep(func(i listedInstance) bool { return matches(i.Type) })
	}

	for _, tag := range f.tags {
		key, pattern, hasPattern := strings.Cut(tag, "=")
		matches := glob(cli.Either(hasPattern, pattern, "*"))
		keep(func(i listedInstance) bool {
			value, found := i.tags[key]
			return found && matches(value)
		})
	}
	return rows
}

// glob returns a test for a pattern with EC2's wildcards * and ?.
func glob(pattern string) func(string) bool {
	expression := strings.NewReplacer(`\*`, ".*", `\?`, ".").Replace(regexp.QuoteMeta(strings.ToValidUTF8(pattern, "?")))
	return regexp.MustCompile("(?s)^" + expression + "$").MatchString
}

// findHost returns the name of the host with a name or an ID.
func findHost(cmd *cobra.Command, name string) (string, error) {
	hosts, err := cli.Get[[]model.Host](cmd, "/v1/hosts")
	if err != nil {
		return "", fmt.Errorf("--host: %w", err)
	}
	h, err := cli.Pick(hosts, name, "host", "mica host list", func(h model.Host) []string { return []string{h.ID, h.Name} })
	return h.Name, err
}

// instancesOfAllAccounts asks the operator's API, which also covers all regions.
func instancesOfAllAccounts(cmd *cobra.Command) (rows []listedInstance, _ error) {
	all, err := cli.Get[[]operator.ListedInstance](cmd, "/v1/instances?details")
	if err != nil {
		return nil, err
	}

	for _, i := range all {
		if i.Type == "" {
			return nil, errors.New("the leader runs an older version that does not support --all-accounts; finish the upgrade")
		}
		row := listedInstance{
			Name: i.Name, ID: i.ID, State: i.State, Type: i.Type, Image: i.ImageID,
			PublicIP: i.PublicIP, PrivateIP: i.PrivateIP, IPv6: i.IPv6,
			Zone: i.Zone, Host: i.HostName, Launched: i.Launched,
			Account: i.AccountName, AccountID: i.Account, tags: i.Tags,
		}
		rows = append(rows, row)
	}
	return rows, nil
}
