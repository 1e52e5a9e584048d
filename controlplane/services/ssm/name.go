package ssm

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// The limits on names (Systems Manager user guide, "Parameter name requirements and
// constraints").
const (
	maxName   = 1011
	maxLevels = 15
)

var nameForm = regexp.MustCompile(`^[a-zA-Z0-9_.\-/]+$`)

// wellFormed reports whether a name has only the allowed characters, and no empty level.
func wellFormed(name string) bool {
	return nameForm.MatchString(name) && !strings.Contains(name, "//") && !strings.HasSuffix(name, "/")
}

// malformed returns AWS's error for a name that no parameter can have.
func malformed() error {
	return invalid(`Parameter name: can't be prefixed with "ssm" (case-insensitive). If formed as a path, it must begin with a slash and can ` +
		"consist of sub-paths divided by slash symbol; each sub-path can be formed as a mix of letters, numbers and the following 3 symbols .-_")
}

// checkName returns an error unless a new parameter can have a name.
func checkName(name string) error {
	bare := strings.TrimPrefix(name, "/")
	switch {
	case len(name) > maxName:
		return invalid("The parameter name is %d characters long. The maximum is %d.", len(name), maxName)
	case !wellFormed(name) || strings.HasPrefix(strings.ToLower(bare), "ssm"):
		return malformed()
	case strings.HasPrefix(strings.ToLower(bare), "aws"):
		return apierr.New("AccessDeniedException", "No access to reserved parameter name: %s.", apierr.Clip(bare))
	case strings.Contains(name, "/") && name[0] != '/':
		return invalid("Parameter name must be a fully qualified name: %q contains a slash, so it must begin with a slash.", apierr.Clip(name))
	case strings.Count(name, "/") > maxLevels:
		return apierr.New("HierarchyLevelLimitExceededException",
			"The parameter name has %d levels. The maximum is %d.", strings.Count(name, "/"), maxLevels)
	}
	return nil
}

// parameterARN returns the ARN of a parameter. A public parameter has no account.
func parameterARN(account, region, name string) string {
	return arn.Of("ssm", region, account, "parameter/"+strings.TrimPrefix(name, "/"))
}

// split separates a parameter reference into a name and a version or label. It converts an ARN to a name. The ARN of
// another account's parameter has no name here.
func split(c *action.Call, reference string) (name, selector string) {
	reference = strings.Trim(reference, " ")
	if rest, ok := strings.CutPrefix(reference, parameterARN(c.Account, c.Region, "")); ok {
		name, selector, _ = strings.Cut(rest, ":")
		if find(c, name) == nil { // an ARN does not tell whether the name begins with a slash
			name = "/" + name
		}
		return name, selector
	}
	if arn.Is(reference) {
		return "", ""
	}
	name, selector, _ = strings.Cut(reference, ":")
	return name, selector
}

// find returns the caller's parameter of a name, or nil. The leading slash is optional in a name with one level.
func find(c *action.Call, name string) *model.Parameter {
	if p := findExact(c, name); p != nil || !topLevel(name) {
		return p
	}
	return twin(c, name)
}

func findExact(c *action.Call, name string) *model.Parameter {
	return store.Parameters.Get(c, store.Key(c.Account, c.Region, name))
}

func topLevel(name string) bool { return !strings.Contains(strings.TrimPrefix(name, "/"), "/") }

// sameName reports whether two names are spellings of one parameter's name.
func sameName(a, b string) bool {
	return a == b || (topLevel(a) && strings.TrimPrefix(a, "/") == strings.TrimPrefix(b, "/"))
}

// missing returns the error for a reference that names no parameter. name is the name in the reference.
func missing(reference, name string) error {
	if !arn.Is(reference) && (!wellFormed(name) || (!topLevel(name) && name[0] != '/')) {
		return malformed()
	}
	return notFound(reference)
}

// lookUp returns the caller's parameter by its name or ARN, and the version or label that the reference ends in.
func lookUp(c *action.Call, reference string) (p *model.Parameter, selector string, err error) {
	name, selector := split(c, reference)
	if p = find(c, name); p == nil {
		return nil, "", missing(reference, name)
	}
	return p, selector, nil
}

func versionID(p *model.Parameter, number int) string {
	return store.Key(p.ID, fmt.Sprintf("%010d", number))
}

func notFound(reference string) error {
	return apierr.New("ParameterNotFound", "Parameter %s not found.", apierr.Clip(reference))
}

// version returns a parameter's version by number or label. Without a selector, it returns the newest version.
func version(c *action.Call, p *model.Parameter, selector string) (*model.ParameterVersion, error) {
	number := p.Newest
	if selector != "" {
		n, err := strconv.Atoi(selector)
		if err != nil {
			if v := labelled(c, p, selector); v != nil {
				return v, nil
			}
			return nil, apierr.New("ParameterVersionNotFound", "Systems Manager could not find version label %s of %s. Verify the label and try again.", apierr.Clip(selector), p.Name)
		}
		number = n
	}
	v := store.ParameterVersions.Get(c, versionID(p, number))
	if v == nil {
		return nil, apierr.New("ParameterVersionNotFound", "Systems Manager could not find version %s of %s. Verify the version and try again.", apierr.Clip(selector), p.Name)
	}
	return v, nil
}

// twin returns the parameter whose name differs from a name only in the leading slash, or nil. The two have one ARN,
// so PutParameter does not create such a pair, but older releases did.
func twin(c *action.Call, name string) *model.Parameter {
	if bare, ok := strings.CutPrefix(name, "/"); ok {
		return findExact(c, bare)
	}
	return findExact(c, "/"+name)
}
