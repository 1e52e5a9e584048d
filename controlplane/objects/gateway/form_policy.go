package gateway

import (
	"encoding/base64"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

// formPolicy is the signed document that says what a form may upload.
type formPolicy struct {
	expires    time.Time
	conditions []formCondition
	sizes      sizeRange
}

// sizeRange has inclusive bounds in bytes.
type sizeRange struct{ least, most int64 }

// formCondition restricts a field, whose name is in lower case. A missing field counts as empty.
type formCondition struct {
	field, value string
	isPrefix     bool
}

var (
	// policyEscapes turns the two escapes that S3 adds to JSON into standard ones.
	policyEscapes = strings.NewReplacer(`\\`, `\\`, `\$`, `$`, `\v`, `\u000b`)
	// unconditionalFields need no condition.
	unconditionalFields = []string{"policy", "x-amz-signature", "awsaccesskeyid", "signature"}
)

func invalidPolicy(format string, args ...any) error {
	return apierr.New("InvalidPolicyDocument", "The form's policy is not valid: "+format, args...)
}

func deniedByPolicy(format string, args ...any) error {
	return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Invalid according to Policy: "+format, args...)
}

func parseFormPolicy(encoded string) (*formPolicy, error) {
	text, err := base64.StdEncoding.DecodeString(encoded)
	var doc map[string]any // a struct would accept names in any case
	if err != nil || bounded.UnmarshalJSON(policyEscapes.Replace(string(text)), &doc) != nil {
		return nil, invalidPolicy("it must be a JSON object in base64.")
	}
	expiration, _ := doc["expiration"].(string)
	conditions, ok := doc["conditions"].([]any)
	if !ok || len(doc) != 2 {
		return nil, invalidPolicy(`it must have exactly the members "expiration" and "conditions".`)
	}

	p := &formPolicy{sizes: sizeRange{most: objects.MaxRequest}}
	if p.expires, err = time.Parse(time.RFC3339, expiration); err != nil {
		return nil, invalidPolicy("the expiration must be a time such as 2030-01-31T12:00:00Z.")
	}
	for i, condition := range conditions {
		if !p.add(wordsOf(condition)) {
			return nil, invalidPolicy(`condition %d must be {"FIELD": VALUE}, ["eq" or "starts-with", "$FIELD", VALUE] or ["content-length-range", MIN, MAX].`, i+1)
		}
	}
	return p, nil
}

// wordsOf returns a condition as an operator and its arguments, or nil if it is malformed.
func wordsOf(condition any) (words []string) {
	list, _ := condition.([]any)
	if object, _ := condition.(map[string]any); len(object) == 1 {
		for field, value := range object {
			list = []any{"eq", "$" + field, value}
		}
	}
	for _, item := range list {
		switch item := item.(type) {
		case string:
			words = append(words, item)
		case float64:
			words = append(words, strconv.FormatFloat(item, 'f', -1, 64))
		default:
			return nil
		}
	}
	return words
}

// add reports whether a condition is valid.
func (p *formPolicy) add(words []string) bool {
	if len(words) != 3 {
		return false
	}
	switch operator := strings.ToLower(words[0]); operator {
	case "eq", "starts-with":
		field, ok := strings.CutPrefix(strings.ToLower(words[1]), "$")
		p.conditions = append(p.conditions, formCondition{field, words[2], operator == "starts-with"})
		return ok
	case "content-length-range":
		least, errLeast := strconv.ParseInt(words[1], 10, 64)
		most, errMost := strconv.ParseInt(words[2], 10, 64)
		p.sizes = sizeRange{max(p.sizes.least, least), min(p.sizes.most, most)}
		return errLeast == nil && errMost == nil && least >= 0 && least <= most
	}
	return false
}

// check returns an error unless the fields meet all conditions, and each field has a condition.
func (p *formPolicy) check(fields map[string]string, now time.Time) error {
	if now.After(p.expires) {
		return deniedByPolicy("Policy expired.")
	}
	covered := map[string]bool{}
	for _, c := range p.conditions {
		if !c.allows(fields[c.field]) {
			return deniedByPolicy("The field %q is missing or does not meet its condition.", apierr.Clip(c.field))
		}
		covered[c.field] = true
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if !covered[name] && !slices.Contains(unconditionalFields, name) && !strings.HasPrefix(name, "x-ignore-") {
			return deniedByPolicy("The field %q has no condition.", apierr.Clip(name))
		}
	}
	return nil
}

func (c formCondition) allows(value string) bool {
	if !c.isPrefix {
		return value == c.value
	}
	if c.field != "content-type" {
		return strings.HasPrefix(value, c.value)
	}
	// Browsers use the last type of a list, so "image/png,text/html" must not pass as an image.
	return !slices.ContainsFunc(strings.Split(value, ","), func(kind string) bool { return !strings.HasPrefix(strings.TrimSpace(kind), c.value) })
}
